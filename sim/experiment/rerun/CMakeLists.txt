brokerscope_library(sim/experiment/rerun
    SOURCES blocked_sends.cpp cluster_obstacles.cpp excerpt.cpp fault_tests.cpp harm.cpp lab.cpp
            needed_faults.cpp obstacles.cpp request_obstacles.cpp settings_in_force.cpp
            situation.cpp situation_connections.cpp situation_faults.cpp situation_replication.cpp
            stalls.cpp timeline.cpp trial.cpp waits.cpp
    DEPENDS core/config core/trace sim/events sim/judge/guarantee sim/judge/trace sim/judge/verdict
            sim/run sim/scenario sim/session
    LIBRARIES fmt::fmt)
