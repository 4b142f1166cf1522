brokerscope_library(sim/app/web
    SOURCES catalog.cpp document_commands.cpp laboratory.cpp lesson_json.cpp lesson_page.cpp picture_json.cpp
            problems_json.cpp reports.cpp
            run_files.cpp run_page.cpp run_screen.cpp run_screen_actions.cpp sandbox_page.cpp slides.cpp
    DEPENDS sim/teach/sandbox/screen sim/teach/sandbox/model sim/teach/lesson/play
            sim/teach/lesson/challenge sim/teach/lesson/model sim/experiment/audit sim/teach/playback
            sim/session/inspect sim/teach/actions sim/session sim/run sim/tell/scene sim/tell/stage
            sim/experiment/explain sim/tell/report sim/judge/trace sim/scenario/config_files sim/scenario
            core/base sim/tell/export sim/teach/problems sim/teach/document sim/teach/viewer sim/teach/search
    LIBRARIES fmt::fmt)
