brokerscope_library(sim/screen/sandbox/model
    SOURCES assignment.cpp break_it.cpp deployment.cpp inquiry.cpp live_account.cpp playthrough.cpp sandbox.cpp
            saved_sandbox.cpp scenario_text.cpp script_json.cpp start_settings.cpp
    DEPENDS sim/screen/document sim/screen/playback
            sim/screen/problems sim/screen/viewer sim/search/fault_search sim/session sim/run
            sim/judge/account sim/judge/view sim/scenario core/trace core/base
    LIBRARIES fmt::fmt)
