brokerscope_library(sim/explain/rerun
    SOURCES blocked_sends.cpp causes.cpp delivery.cpp harm.cpp harm_measure.cpp lab.cpp minimize.cpp
            outcome_listener.cpp setting.cpp settings_in_force.cpp stale_lookups.cpp stalls.cpp trial.cpp
    DEPENDS core/base core/config core/trace sim/judge/guarantee sim/judge/trace sim/judge/verdict
            sim/run sim/scenario sim/session
    LIBRARIES fmt::fmt)
