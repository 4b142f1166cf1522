brokerscope_library(sim/screen/problems
    SOURCES diagnosis.cpp problem_words.cpp problems.cpp
    DEPENDS core/base sim/explain sim/explain/rerun sim/judge/trace sim/run
            sim/scenario sim/session sim/tell/report sim/picture/scene sim/picture/stage
    LIBRARIES fmt::fmt)
