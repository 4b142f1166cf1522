brokerscope_test(sim/audit SOURCES audit_test.cpp setup_test.cpp DEPENDS sim/audit)
