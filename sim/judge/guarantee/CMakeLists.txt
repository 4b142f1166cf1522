brokerscope_library(sim/judge/guarantee
    SOURCES allowances.cpp allowances_loss.cpp allowances_repeats.cpp allowances_transactions.cpp
            circumstances.cpp client_terms.cpp closing_commits.cpp promises.cpp
            promises_to_programs.cpp renumbering.cpp run_record.cpp terms.cpp
    DEPENDS sim/judge/check sim/events sim/scenario core/protocol core/trace
    LIBRARIES fmt::fmt)
