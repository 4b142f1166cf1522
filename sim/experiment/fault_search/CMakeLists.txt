brokerscope_library(sim/experiment/fault_search
    SOURCES cluster_health.cpp failure_limit.cpp fault_kinds.cpp fault_plans.cpp fault_search.cpp
            fault_sweep.cpp protocol_steps.cpp search_space.cpp
    DEPENDS core/base core/trace sim/scenario sim/events sim/judge/verdict sim/run sim/experiment/sweep
            sim/platform
    LIBRARIES fmt::fmt)
