brokerscope_library(sim/teach/viewer
    SOURCES record_finder.cpp run_scores.cpp viewer.cpp viewer_pictures.cpp
    DEPENDS core/base sim/experiment/rerun sim/judge/account sim/judge/view sim/run sim/scenario
            sim/session sim/session/inspect sim/teach/actions sim/teach/document
            sim/teach/playback sim/tell/scene
            sim/tell/stage
    LIBRARIES fmt::fmt)
