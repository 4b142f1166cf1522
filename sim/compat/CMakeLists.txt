brokerscope_library(sim/compat
    SOURCES compatibility.cpp
    DEPENDS sim/experiment/explain
    LIBRARIES fmt::fmt)
