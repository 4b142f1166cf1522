brokerscope_library(sim/screen/viewer
    SOURCES record_finder.cpp run_scores.cpp viewer.cpp viewer_pictures.cpp
    DEPENDS core/base sim/explain/rerun sim/judge/account sim/judge/view sim/run sim/scenario
            sim/session sim/session/inspect sim/screen/actions sim/screen/document
            sim/screen/playback sim/picture/scene
            sim/picture/stage
    LIBRARIES fmt::fmt)
