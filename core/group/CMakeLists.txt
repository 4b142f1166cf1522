brokerscope_library(core/group
    SOURCES group_coordinator.cpp group_log.cpp group_shard.cpp group_shard_consumers.cpp
            group_shard_members.cpp group_shard_offsets.cpp group_shard_transactions.cpp offset_store.cpp
            pending_offsets.cpp share_group.cpp share_groups.cpp classic/classic_group.cpp
            classic/classic_group_join.cpp classic/classic_group_requests.cpp consumer/consumer_group.cpp
            consumer/consumer_group_classic.cpp consumer/consumer_group_migration.cpp
            consumer/consumer_group_state.cpp consumer/consumer_group_target.cpp consumer/consumer_groups.cpp
            consumer/member_assignment.cpp consumer/topic_pattern.cpp
    DEPENDS core/coordinator core/config core/env core/trace core/assignor
            core/protocol core/record core/base
    LIBRARIES re2)
