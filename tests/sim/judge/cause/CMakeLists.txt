brokerscope_test(sim/judge/cause
    SOURCES faults_test.cpp preventions_test.cpp stalls_test.cpp
    DEPENDS sim/session sim/judge/cause sim/scenario)
