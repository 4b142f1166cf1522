brokerscope_test(sim/app/web
    SOURCES laboratory_test.cpp
    DEPENDS sim/app/web core/base
    LIBRARIES fmt::fmt)
