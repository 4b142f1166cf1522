brokerscope_library(sim/teach/lesson/challenge
    SOURCES acts_done.cpp answer_actions.cpp challenge.cpp exploration.cpp lab_attempt.cpp
            old_lab_timelines.cpp placements.cpp
    DEPENDS sim/teach/lesson/model sim/teach/actions sim/session sim/run sim/judge/view sim/scenario
            core/base sim/platform sim/experiment/fault_search
    LIBRARIES fmt::fmt)
