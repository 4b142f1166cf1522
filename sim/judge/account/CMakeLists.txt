brokerscope_library(sim/judge/account
    SOURCES account.cpp accounting.cpp intended_records.cpp last_effects.cpp reader_ends.cpp
            send_ends.cpp
    DEPENDS core/base sim/events sim/judge/check sim/judge/guarantee sim/scenario
    LIBRARIES fmt::fmt)
