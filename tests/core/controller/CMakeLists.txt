brokerscope_test(core/controller
    SOURCES alter_partition_test.cpp broker_sessions_test.cpp client_quotas_test.cpp
        config_control_test.cpp controller_quorum_test.cpp controller_recovery_test.cpp
        controller_test.cpp directory_control_test.cpp partition_change_test.cpp
        reassignments_test.cpp registration_test.cpp replication_control_test.cpp
        topic_creation_test.cpp topic_deletion_test.cpp
    DEPENDS core/broker core/metadata core/raft core/controller sim/world/node)
