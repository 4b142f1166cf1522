brokerscope_library(sim/screen/page
    SOURCES page.cpp
    DEPENDS core/base core/trace
    LIBRARIES fmt::fmt)
