brokerscope_test(core/producer
    SOURCES cluster_metadata_test.cpp idempotence_test.cpp key_partitioner_test.cpp partition_chooser_test.cpp producer_test.cpp
    DEPENDS core/producer sim/world/node)
