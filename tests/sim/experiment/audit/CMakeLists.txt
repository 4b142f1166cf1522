brokerscope_test(sim/experiment/audit SOURCES audit_test.cpp setup_test.cpp DEPENDS sim/experiment/audit)
