brokerscope_library(core/group
    SOURCES classic_group.cpp classic_group_join.cpp classic_group_requests.cpp consumer_group.cpp
            consumer_group_classic.cpp consumer_group_migration.cpp consumer_group_state.cpp
            consumer_group_target.cpp consumer_groups.cpp group_coordinator.cpp group_log.cpp group_shard.cpp
            group_shard_consumers.cpp group_shard_members.cpp group_shard_offsets.cpp
            group_shard_transactions.cpp member_assignment.cpp offset_store.cpp pending_offsets.cpp
            share_group.cpp share_groups.cpp topic_pattern.cpp
    DEPENDS core/coordinator core/config core/env core/trace core/assignor
            core/protocol core/record core/base
    LIBRARIES re2)
