brokerscope_library(sim/judge/invariant
    SOURCES blocked_flushes.cpp exemptions.cpp group_owners.cpp invariants.cpp model_findings.cpp
            moved_replicas.cpp partition_rules.cpp quorum_history.cpp response_order.cpp share_locks.cpp
            shortened_logs.cpp traced_log.cpp transaction_decisions.cpp transaction_invariants.cpp
    DEPENDS sim/judge/guarantee sim/judge/check sim/events core/protocol core/trace core/base
    LIBRARIES fmt::fmt)
