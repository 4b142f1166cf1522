brokerscope_library(sim/lessons/lint
    SOURCES fair_comparison.cpp lab_rules.cpp mentions.cpp rules.cpp sight.cpp spoilers.cpp track_rules.cpp wording.cpp
    DEPENDS sim/picture/stage sim/screen/playback sim/lessons/publish sim/lessons/play sim/lessons/challenge sim/lessons/model sim/picture/scene sim/judge/view
            sim/tell/report sim/scenario
    LIBRARIES fmt::fmt)
