brokerscope_library(sim/search COLD
    SOURCES crew.cpp ordinary_faults.cpp ordinary_scenario.cpp seeds.cpp shrink.cpp smaller.cpp
            sweep.cpp symptoms.cpp tally.cpp tally_json.cpp tally_text.cpp
    DEPENDS core/base sim/scenario sim/session sim/judge/check
    LIBRARIES fmt::fmt)
