brokerscope_library(sim/screen/problems
    SOURCES diagnosis.cpp postmortem.cpp problem_words.cpp problems.cpp
    DEPENDS core/base sim/explain sim/explain/rerun sim/judge/trace sim/run
            sim/scenario sim/session sim/tell/report sim/picture/scene sim/picture/stage
            sim/picture/export sim/search/sweep
    LIBRARIES fmt::fmt)
