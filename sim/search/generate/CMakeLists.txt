brokerscope_library(sim/search/generate
    SOURCES aim.cpp ordinary_faults.cpp ordinary_incidents.cpp ordinary_placement.cpp ordinary_quorum.cpp
            ordinary_scenario.cpp ordinary_share_groups.cpp ordinary_transactions.cpp
    DEPENDS core/base
    LIBRARIES fmt::fmt)
