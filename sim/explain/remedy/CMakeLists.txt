brokerscope_library(sim/explain/remedy
    SOURCES attempt.cpp changes.cpp cost.cpp fixes.cpp remedies.cpp remedy_table.cpp
    DEPENDS core/base core/config sim/explain/rerun sim/scenario
    LIBRARIES fmt::fmt)
