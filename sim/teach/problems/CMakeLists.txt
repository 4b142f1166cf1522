brokerscope_library(sim/teach/problems
    SOURCES diagnosis.cpp problem_words.cpp problems.cpp
    DEPENDS core/base sim/experiment/explain sim/experiment/rerun sim/judge/trace sim/run
            sim/scenario sim/session sim/tell/report sim/tell/scene sim/tell/stage
    LIBRARIES fmt::fmt)
