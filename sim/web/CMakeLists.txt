brokerscope_library(sim/web
    SOURCES catalog.cpp laboratory.cpp lesson_json.cpp lesson_page.cpp picture_json.cpp reports.cpp
            run_files.cpp run_page.cpp sandbox_page.cpp script_json.cpp viewer.cpp
            viewer_actions.cpp
    DEPENDS sim/sandbox/screen sim/sandbox/model sim/lesson/play sim/lesson/challenge
            sim/lesson/model sim/audit sim/playback sim/inspect sim/actions sim/session sim/run
            sim/tell/scene sim/tell/explain sim/tell/report sim/judge/trace sim/config_files
            sim/scenario core/base
    LIBRARIES fmt::fmt)
