brokerscope_library(sim/pages
    SOURCES catalog.cpp document_commands.cpp laboratory.cpp lesson_page.cpp picture_json.cpp
            inspection_tabs.cpp page_json.cpp
            run_files.cpp run_page.cpp run_screen.cpp run_screen_actions.cpp sandbox_page.cpp slides.cpp
    DEPENDS sim/screen/sandbox/controls sim/screen/sandbox/model sim/lessons/play
            sim/lessons/challenge sim/lessons/model sim/screen/playback
            sim/session/inspect sim/screen/actions sim/session sim/run sim/picture/scene sim/picture/stage
            sim/tell/report sim/judge/trace sim/scenario/config_files sim/scenario
            core/base sim/picture/export sim/screen/problems sim/screen/document sim/screen/viewer sim/screen/search
            sim/screen/page sim/screen/inspector sim/screen/files sim/screen/results
            sim/screen/course sim/screen/lesson sim/screen/audit
    LIBRARIES fmt::fmt)
