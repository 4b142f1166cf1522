brokerscope_test(core/raft
    SOURCES raft_property_test.cpp raft_test.cpp
    DEPENDS core/raft)
