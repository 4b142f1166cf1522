brokerscope_test(sim/explain/rerun
    SOURCES minimize_test.cpp reruns_test.cpp stalls_test.cpp
    DEPENDS sim/session sim/explain sim/explain/rerun sim/scenario)
