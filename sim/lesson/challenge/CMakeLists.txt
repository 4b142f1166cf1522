brokerscope_library(sim/lesson/challenge
    SOURCES acts_done.cpp challenge.cpp exploration.cpp placements.cpp
    DEPENDS sim/search sim/lesson/model sim/actions sim/session sim/run sim/judge/view sim/scenario
            core/base
    LIBRARIES fmt::fmt)
