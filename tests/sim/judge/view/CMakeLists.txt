brokerscope_test(sim/judge/view
    SOURCES view_test.cpp
    DEPENDS sim/app/bench sim/judge/view sim/judge/trace core/trace core/base)
