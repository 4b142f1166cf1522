brokerscope_library(core/controller
    SOURCES broker_registrar.cpp broker_sessions.cpp committed_metadata.cpp config_control.cpp
            controller.cpp controller_quorum.cpp controller_requests.cpp directory_control.cpp
            metadata_events.cpp periodic_task.cpp placement.cpp reassignments.cpp
            replication_control.cpp topic_creation.cpp topic_deletion.cpp
    DEPENDS core/raft core/metadata core/protocol core/config core/env core/trace core/base
    LIBRARIES fmt::fmt)
