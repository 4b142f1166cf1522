brokerscope_library(core/consumer
    SOURCES auto_commit.cpp classic_heartbeats.cpp classic_membership.cpp classic_requests.cpp consumer.cpp
            consumer_fetching.cpp consumer_heartbeats.cpp consumer_in_group.cpp consumer_membership.cpp
            consumer_positions.cpp fetched_batches.cpp group_client.cpp offset_commits.cpp owned_partitions.cpp
            rebalance_commit.cpp share_consumer.cpp share_membership.cpp share_requests.cpp
    DEPENDS core/client core/config core/env core/assignor core/protocol core/record core/base)
