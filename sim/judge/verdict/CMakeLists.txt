brokerscope_library(sim/judge/verdict
    SOURCES check_rows.cpp real_clients.cpp report.cpp scope_filter.cpp
    DEPENDS sim/judge/metrics sim/judge/invariant sim/judge/guarantee sim/judge/check sim/events
            sim/scenario
    LIBRARIES fmt::fmt)
