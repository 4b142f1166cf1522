brokerscope_test(sim/experiment/rerun
    SOURCES minimize_test.cpp reruns_test.cpp stalls_test.cpp
    DEPENDS sim/session sim/experiment/explain sim/experiment/rerun sim/scenario)
