brokerscope_test(core/protocol
    SOURCES consumer_protocol_test.cpp coordinator_partition_test.cpp
            damaged_message_test.cpp group_captures_test.cpp group_records_test.cpp message_test.cpp
            message_vectors_test.cpp metadata_records_test.cpp
    DEPENDS core/protocol)
