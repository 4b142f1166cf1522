brokerscope_library(sim/screen/sandbox/model
    SOURCES assignment.cpp break_it.cpp deployment.cpp playthrough.cpp record_ledger.cpp record_ledger_scores.cpp
            record_story.cpp
            remedy.cpp sandbox.cpp saved_sandbox.cpp scenario_text.cpp script_json.cpp
    DEPENDS sim/explain/remedy sim/search/fault_search sim/explain sim/explain/rerun
            sim/session sim/run sim/judge/account sim/judge/view sim/scenario core/trace core/base
    LIBRARIES fmt::fmt)
