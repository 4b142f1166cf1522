brokerscope_library(sim/screen/files
    SOURCES opening.cpp saving.cpp
    DEPENDS core/base sim/scenario/input sim/scenario sim/judge/trace sim/session
    LIBRARIES fmt::fmt)
