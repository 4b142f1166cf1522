brokerscope_library(sim/judge/check
    SOURCES figure_text.cpp figure_words.cpp checks.cpp circumstances.cpp client_history.cpp compared_figures.cpp distribution.cpp duplicate_checks.cpp invariants.cpp inversions.cpp model_findings.cpp
            loss_checks.cpp metric_values.cpp metrics.cpp order_checks.cpp promise_words.cpp promises.cpp promises_to_programs.cpp
            read_checks.cpp renumbering.cpp row_checks.cpp side_by_side.cpp side_by_side_text.cpp traced_log.cpp traffic.cpp
            report.cpp report_json.cpp report_text.cpp
            explanation.cpp failed_sends.cpp group_owners.cpp group_story.cpp explanation_text.cpp record_story.cpp surroundings.cpp reasons.cpp
            preventions.cpp kafka_logs.cpp kafka_metrics.cpp phrases.cpp phrases_en.cpp phrases_zh.cpp remedies.cpp vacuous_faults.cpp wording.cpp
    DEPENDS sim/scenario sim/events sim/judge/trace core/trace core/base
    LIBRARIES fmt::fmt)
