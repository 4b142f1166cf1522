brokerscope_test(sim/app/bench SOURCES phold_test.cpp DEPENDS sim/app/bench)
