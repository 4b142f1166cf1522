brokerscope_library(sim/judge/cause
    SOURCES attempt.cpp blocked_sends.cpp change_table.cpp changes.cpp cluster_changes.cpp
            draft.cpp excerpt.cpp cluster_obstacles.cpp fault_tests.cpp harm.cpp lab.cpp
            obstacles.cpp request_obstacles.cpp
            needed_faults.cpp preventions.cpp set_syntax.cpp settings_in_force.cpp situation.cpp
            situation_connections.cpp situation_faults.cpp situation_replication.cpp
            stalls.cpp timeline.cpp transaction_changes.cpp waits.cpp
    DEPENDS sim/judge/verdict sim/judge/trace sim/scenario core/trace sim/events core/config
            sim/judge/guarantee
    LIBRARIES fmt::fmt)
