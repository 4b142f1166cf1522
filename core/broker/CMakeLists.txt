brokerscope_library(core/broker
    SOURCES broker.cpp broker_lifecycle.cpp controller_channel.cpp quota_manager.cpp quota_rate.cpp
            request_gate.cpp request_queue.cpp handlers/admin_handler.cpp handlers/config_queries.cpp
            handlers/coordinator_finder.cpp handlers/delete_records_handler.cpp handlers/describe_handler.cpp
            handlers/fetch_handler.cpp handlers/fetch_sessions.cpp handlers/group_handler.cpp
            handlers/metadata_queries.cpp handlers/offset_topic_ids.cpp handlers/offsets_handler.cpp
            handlers/produce_handler.cpp replicas/directory_assigner.cpp replicas/isr_proposer.cpp
            replicas/log_cleaner.cpp replicas/replica_fetcher.cpp replicas/replica_manager.cpp
            replicas/replica_selector.cpp share/share_fetch_handler.cpp share/share_group_handler.cpp
            share/share_leader.cpp share/share_service.cpp share/share_sessions.cpp
            transactions/marker_handler.cpp transactions/marker_sender.cpp transactions/producer_ids.cpp
            transactions/transaction_handler.cpp transactions/transaction_verifier.cpp
    DEPENDS core/raft core/metadata core/group core/transaction core/replica core/client core/authorizer
            core/log core/protocol core/config core/env core/trace core/base core/share
    LIBRARIES fmt::fmt)
