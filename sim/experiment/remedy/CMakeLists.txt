brokerscope_library(sim/experiment/remedy
    SOURCES attempt.cpp change_table.cpp changes.cpp cluster_changes.cpp draft.cpp preventions.cpp
            set_syntax.cpp transaction_changes.cpp
    DEPENDS core/base core/config sim/experiment/rerun sim/judge/guarantee sim/scenario
    LIBRARIES fmt::fmt)
