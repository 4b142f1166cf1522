brokerscope_library(sim/teach/actions
    SOURCES acts.cpp acts_on_network.cpp acts_on_nodes.cpp other_settings.cpp
    DEPENDS sim/session sim/judge/view sim/scenario
    LIBRARIES fmt::fmt)
