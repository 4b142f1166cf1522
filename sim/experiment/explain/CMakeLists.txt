brokerscope_library(sim/experiment/explain
    SOURCES callback_changes.cpp catalog.cpp experiments.cpp experiments_attribution.cpp
            experiments_changes.cpp experiments_weighing.cpp explanation.cpp explanation_text.cpp
            findings.cpp headline.cpp kafka_client_logs.cpp kafka_facts.cpp kafka_logs.cpp
            kafka_metrics.cpp slicer.cpp slicer_commits.cpp slicer_consumer.cpp slicer_group.cpp
            slicer_log.cpp slicer_order.cpp slicer_producer.cpp slicer_transactions.cpp
            slicer_world.cpp steps.cpp subject.cpp survey.cpp trail.cpp vacuous_faults.cpp waits.cpp
            waits_before_skip.cpp words.cpp
    DEPENDS core/base core/trace sim/events sim/experiment/remedy sim/experiment/rerun
            sim/judge/guarantee sim/judge/trace sim/scenario sim/tell/report
    LIBRARIES fmt::fmt)
