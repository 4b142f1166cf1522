brokerscope_library(sim/judge/account
    SOURCES account.cpp accounting.cpp deciding_events.cpp effect_plans.cpp effects.cpp
            intended_records.cpp last_effects.cpp listed_harms.cpp listing.cpp lost_effects.cpp
            reader_ends.cpp record_list.cpp record_set.cpp sections.cpp send_ends.cpp
    DEPENDS core/base sim/events sim/judge/check sim/judge/guarantee sim/judge/view sim/scenario
    LIBRARIES fmt::fmt)
