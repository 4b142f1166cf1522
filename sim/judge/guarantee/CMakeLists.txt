brokerscope_library(sim/judge/guarantee
    SOURCES circumstances.cpp promises.cpp promises_to_programs.cpp renumbering.cpp
    DEPENDS sim/judge/check sim/scenario core/trace
    LIBRARIES fmt::fmt)
