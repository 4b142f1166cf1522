brokerscope_test(sim/pages
    SOURCES laboratory_test.cpp
    DEPENDS sim/pages core/base
    LIBRARIES fmt::fmt)
