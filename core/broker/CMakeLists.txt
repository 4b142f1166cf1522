brokerscope_library(core/broker
    SOURCES admin_handler.cpp broker.cpp broker_lifecycle.cpp config_queries.cpp controller_channel.cpp
            coordinator_finder.cpp delete_records_handler.cpp describe_handler.cpp directory_assigner.cpp
            fetch_handler.cpp fetch_sessions.cpp group_handler.cpp isr_proposer.cpp log_cleaner.cpp
            marker_handler.cpp marker_sender.cpp metadata_queries.cpp offset_topic_ids.cpp offsets_handler.cpp
            produce_handler.cpp producer_ids.cpp quota_manager.cpp quota_rate.cpp replica_fetcher.cpp
            replica_manager.cpp replica_selector.cpp request_gate.cpp request_queue.cpp share_fetch_handler.cpp
            share_group_handler.cpp share_leader.cpp share_service.cpp share_sessions.cpp
            transaction_handler.cpp transaction_verifier.cpp
    DEPENDS core/raft core/metadata core/group core/transaction core/replica core/client core/authorizer
            core/log core/protocol core/config core/env core/trace core/base core/share
    LIBRARIES fmt::fmt)
