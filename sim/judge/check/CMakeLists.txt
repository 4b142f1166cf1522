brokerscope_library(sim/judge/check
    SOURCES checks.cpp client_history.cpp client_history_calls.cpp client_history_logs.cpp
            client_history_share.cpp client_history_transactions.cpp completion.cpp cycle_checks.cpp
            duplicate_checks.cpp inversions.cpp log_lineage.cpp loop_checks.cpp loss_checks.cpp order_checks.cpp
            processed_records.cpp read_checks.cpp record_counts.cpp row_checks.cpp shared_work.cpp
            transaction_checks.cpp transaction_fates.cpp transaction_history.cpp
    DEPENDS sim/events sim/scenario core/trace core/base
    LIBRARIES fmt::fmt)
