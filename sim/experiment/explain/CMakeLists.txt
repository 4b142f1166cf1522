brokerscope_library(sim/experiment/explain
    SOURCES analysis.cpp chronicle.cpp example.cpp explanation.cpp explanation_json.cpp explanation_text.cpp
            fault_words.cpp harm_text.cpp history.cpp history_events.cpp history_reads.cpp history_shares.cpp
            history_waits.cpp history_writes.cpp kafka_client_logs.cpp kafka_facts.cpp kafka_logs.cpp
            kafka_metrics.cpp kafka_view.cpp narrator_causes.cpp narrator_reruns.cpp problem_list.cpp
            program_explanation.cpp question.cpp vacuous_faults.cpp words.cpp wrapped_text.cpp
    DEPENDS core/base core/config core/trace sim/events sim/experiment/remedy sim/experiment/rerun
            sim/judge/guarantee sim/judge/trace sim/judge/view sim/scenario sim/tell/report sim/tell/scene
    LIBRARIES fmt::fmt)
