brokerscope_library(sim/experiment/remedy
    SOURCES attempt.cpp changes.cpp cost.cpp fixes.cpp remedies.cpp remedy_table.cpp
    DEPENDS core/base core/config sim/experiment/rerun sim/scenario
    LIBRARIES fmt::fmt)
