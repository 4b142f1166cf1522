brokerscope_library(sim/tell/explain
    SOURCES explanation.cpp explanation_text.cpp failed_sends.cpp group_story.cpp kafka_logs.cpp
            kafka_metrics.cpp phrases.cpp phrases_en.cpp phrases_zh.cpp preventions.cpp reasons.cpp
            record_story.cpp remedies.cpp surroundings.cpp vacuous_faults.cpp wording.cpp
    DEPENDS sim/tell/report sim/judge/guarantee sim/judge/trace sim/events sim/scenario core/base
    LIBRARIES fmt::fmt)
