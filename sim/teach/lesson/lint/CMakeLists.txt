brokerscope_library(sim/teach/lesson/lint
    SOURCES fair_comparison.cpp lab_rules.cpp mentions.cpp rules.cpp sight.cpp spoilers.cpp track_rules.cpp wording.cpp
    DEPENDS sim/tell/stage sim/teach/playback sim/teach/lesson/publish sim/teach/lesson/play sim/teach/lesson/challenge sim/teach/lesson/model sim/tell/scene sim/judge/view
            sim/tell/report sim/scenario
    LIBRARIES fmt::fmt)
