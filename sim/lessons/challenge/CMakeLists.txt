brokerscope_library(sim/lessons/challenge
    SOURCES acts_done.cpp answer_actions.cpp challenge.cpp exploration.cpp lab_attempt.cpp
            old_lab_timelines.cpp placements.cpp
    DEPENDS sim/lessons/model sim/screen/actions sim/session sim/run sim/judge/view sim/scenario
            core/base sim/platform sim/search/fault_search
    LIBRARIES fmt::fmt)
