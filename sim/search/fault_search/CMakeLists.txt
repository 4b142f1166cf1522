brokerscope_library(sim/search/fault_search
    SOURCES aimed_plans.cpp cluster_health.cpp failure_limit.cpp fault_actions.cpp fault_kinds.cpp
            fault_plans.cpp fault_search.cpp fault_sweep.cpp possible_errors.cpp protocol_steps.cpp
            search_space.cpp step_survey.cpp storm.cpp storm_style.cpp
    DEPENDS core/base core/trace sim/scenario sim/events sim/judge/guarantee sim/judge/verdict sim/run
            sim/search/sweep sim/platform
    LIBRARIES fmt::fmt)
