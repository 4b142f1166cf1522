brokerscope_library(sim/teach/search
    SOURCES run_search.cpp
    DEPENDS core/base sim/experiment/fault_search sim/experiment/sweep sim/run sim/scenario
            sim/session
    LIBRARIES fmt::fmt)
