brokerscope_test(core/protocol
    SOURCES consumer_protocol_test.cpp coordinator_partition_test.cpp
            damaged_message_test.cpp group_captures_test.cpp group_records_test.cpp message_test.cpp
            message_vectors_test.cpp metadata_records_test.cpp
    DEPENDS core/protocol)
# g++ 12 takes the unset half of an optional list for a read of it.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    target_compile_options(test_core_protocol PRIVATE -Wno-maybe-uninitialized)
endif()
