brokerscope_library(sim/screen/actions
    SOURCES acts.cpp acts_on_network.cpp acts_on_nodes.cpp aim.cpp other_variant.cpp
    DEPENDS sim/session sim/judge/view sim/scenario sim/picture/stage
    LIBRARIES fmt::fmt)
