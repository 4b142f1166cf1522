brokerscope_library(sim/lesson/lint
    SOURCES rules.cpp sight.cpp spoilers.cpp wording.cpp
    DEPENDS sim/lesson/publish sim/lesson/play sim/lesson/challenge sim/lesson/model sim/tell/scene sim/judge/view
            sim/tell/report sim/scenario
    LIBRARIES fmt::fmt)
