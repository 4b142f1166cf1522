brokerscope_library(sim/explain
    SOURCES analysis.cpp example.cpp explanation.cpp problem_list.cpp program_explanation.cpp question.cpp
            recorded.cpp vacuous_faults.cpp history/chronicle.cpp history/history.cpp history/history_events.cpp
            history/history_reads.cpp history/history_shares.cpp history/history_waits.cpp
            history/history_writes.cpp kafka_logs/kafka_client_logs.cpp kafka_logs/kafka_facts.cpp
            kafka_logs/kafka_logs.cpp kafka_logs/kafka_metrics.cpp kafka_logs/kafka_view.cpp
            text/explanation_json.cpp text/explanation_text.cpp text/fault_words.cpp text/harm_text.cpp
            text/narrator_causes.cpp text/narrator_fix.cpp text/narrator_reruns.cpp text/narrator_steps.cpp
            text/words.cpp text/wrapped_text.cpp
    DEPENDS core/base core/config core/trace sim/events sim/explain/remedy sim/explain/rerun
            sim/judge/guarantee sim/judge/trace sim/judge/view sim/scenario sim/tell/report sim/picture/scene
            sim/run sim/session
    LIBRARIES fmt::fmt)
