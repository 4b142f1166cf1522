brokerscope_library(sim/judge/check
    SOURCES checks.cpp client_history.cpp duplicate_checks.cpp inversions.cpp loss_checks.cpp
            order_checks.cpp read_checks.cpp row_checks.cpp
    DEPENDS sim/events sim/scenario core/trace core/base
    LIBRARIES fmt::fmt)
