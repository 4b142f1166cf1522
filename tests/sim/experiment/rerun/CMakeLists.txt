brokerscope_test(sim/experiment/rerun
    SOURCES faults_test.cpp preventions_test.cpp stalls_test.cpp
    DEPENDS sim/session sim/experiment/rerun sim/experiment/remedy sim/scenario)
