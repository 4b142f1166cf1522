brokerscope_test(core/share
    SOURCES share_partition_test.cpp
    DEPENDS core/share core/assignor)
