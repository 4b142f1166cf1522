brokerscope_test(sim/cli/bench SOURCES phold_test.cpp DEPENDS sim/cli/bench)
