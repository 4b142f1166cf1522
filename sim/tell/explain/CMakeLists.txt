brokerscope_library(sim/tell/explain
    SOURCES catalog.cpp compatibility.cpp experiments.cpp experiments_attribution.cpp
            experiments_changes.cpp
            experiments_weighing.cpp explanation.cpp
            explanation_text.cpp headline.cpp kafka_client_logs.cpp kafka_facts.cpp kafka_logs.cpp
            findings.cpp kafka_metrics.cpp slicer.cpp slicer_commits.cpp
            slicer_consumer.cpp slicer_group.cpp
            slicer_order.cpp
            slicer_log.cpp slicer_producer.cpp slicer_transactions.cpp slicer_world.cpp steps.cpp
            subject.cpp survey.cpp trail.cpp vacuous_faults.cpp waits.cpp
            waits_before_skip.cpp words.cpp
    DEPENDS sim/tell/report sim/judge/cause sim/judge/guarantee sim/judge/trace sim/events
            sim/scenario core/trace core/base
    LIBRARIES fmt::fmt)
