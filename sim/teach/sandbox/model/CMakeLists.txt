brokerscope_library(sim/teach/sandbox/model
    SOURCES assignment.cpp break_it.cpp deployment.cpp playthrough.cpp remedy.cpp sandbox.cpp scenario_text.cpp
            traffic.cpp
    DEPENDS sim/experiment/remedy
            sim/experiment/fault_search sim/run sim/judge/view sim/scenario core/trace core/base
    LIBRARIES fmt::fmt)
