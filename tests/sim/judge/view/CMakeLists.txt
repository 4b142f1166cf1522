brokerscope_test(sim/judge/view
    SOURCES view_test.cpp
    DEPENDS synthetic_run sim/judge/view sim/judge/trace core/trace core/base)
