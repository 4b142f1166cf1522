brokerscope_library(sim/judge/guarantee
    SOURCES allowances.cpp allowances_loss.cpp allowances_repeats.cpp allowances_transactions.cpp
            circumstances.cpp client_terms.cpp closing_commits.cpp exceptions.cpp
            group_detectors.cpp incident_index.cpp log_detectors.cpp promises.cpp
            promises_to_programs.cpp record_paths.cpp renumbering.cpp requirements.cpp routes.cpp
            run_record.cpp terms.cpp
    DEPENDS core/base core/protocol core/trace sim/events sim/judge/check sim/scenario
    LIBRARIES fmt::fmt)
