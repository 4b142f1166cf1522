brokerscope_test(sim/web
    SOURCES laboratory_test.cpp
    DEPENDS sim/web core/base
    LIBRARIES fmt::fmt)
