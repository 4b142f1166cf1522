brokerscope_library(sim/judge/verdict
    SOURCES acceptances.cpp accepting_lines.cpp check_rows.cpp counted_report.cpp guarantee_rows.cpp
            idle_readers.cpp real_clients.cpp record_rules.cpp report.cpp scope_filter.cpp
    DEPENDS core/base sim/events sim/judge/account sim/judge/check sim/judge/guarantee
            sim/judge/invariant sim/judge/metrics sim/scenario
    LIBRARIES fmt::fmt)
