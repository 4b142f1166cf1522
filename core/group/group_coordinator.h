#pragma once
// A broker's part as coordinator of groups (GroupCoordinatorService.java): one shard for each
// partition of `__consumer_offsets` that it leads, and the way from a group's id to its shard.

#include "core/coordinator/coordinator_shards.h"
#include "core/group/group_shard.h"
#include "core/protocol/coordinator_partition.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <string_view>

namespace brokerscope::core {

class GroupCoordinator {
public:
    /// `partition_count` tells how many partitions the offsets topic has.
    GroupCoordinator(GroupContext context, std::function<std::int32_t()> partition_count)
        : context_(std::move(context)), shards_(offsets_topic, std::move(partition_count)) {}

    /// A partition's role changed, or its high watermark moved; those of other topics are ignored.
    void on_role(Partition& partition);
    void on_watermark(Partition& partition);
    /// No group has an offset in it any more. A shard that is still being read keeps its own until
    /// they grow old, as Kafka's does (GroupCoordinatorService.onPartitionsDeleted).
    void on_topic_deleted(std::string_view topic);
    /// The process ends: nothing is answered any more.
    void stop() { shards_.clear(); }

    /// Where the records of `group` are.
    std::int32_t partition_of(std::string_view group) const;

    /// Each answers once, now or later. `caller` tells what the request itself does not.
    void join(const JoinGroupRequest& request, const Caller& caller,
              Reply<JoinGroupResponse> reply);
    void sync(const SyncGroupRequest& request, Reply<SyncGroupResponse> reply);
    void heartbeat(const HeartbeatRequest& request, Reply<HeartbeatResponse> reply);
    void leave(const LeaveGroupRequest& request, Reply<LeaveGroupResponse> reply);
    void heartbeat(const ConsumerGroupHeartbeatRequest& request, const Caller& caller,
                   Reply<ConsumerGroupHeartbeatResponse> reply);
    void commit(const OffsetCommitRequest& request, const Caller& caller,
                Reply<OffsetCommitResponse> reply);
    /// Pre: the leader has verified the transaction.
    void commit_in(const CommitTransaction& transaction, const OffsetCommitRequest& request,
                   const Caller& caller, const Reply<OffsetCommitResponse>& reply);
    /// Appends a marker to a partition of `__consumer_offsets`.
    void end_transaction(std::int32_t partition, const TxnMarker& marker,
                         std::int16_t transaction_version, const CoordinatorLog::OnStored& reply);
    void fetch(const OffsetFetchRequest::OffsetFetchRequestGroup& request, bool require_stable,
               Reply<OffsetFetchResponse::OffsetFetchResponseGroup> reply);
    void forget_offsets(const OffsetDeleteRequest& request, Reply<OffsetDeleteResponse> reply);
    void remove(const std::string& group, Reply<DeleteGroupsResponse::DeletableGroupResult> reply);
    /// As `ClassicGroup::expire`; 0 if the group has another coordinator.
    std::int32_t expire(std::string_view group, std::string_view who);
    /// All groups that we coordinate; an error if some are still being read.
    ListGroupsResponse list(const ListGroupsRequest& request) const;
    DescribeGroupsResponse::DescribedGroup describe(const std::string& group,
                                                    std::int16_t version) const;
    ConsumerGroupDescribeResponse::DescribedGroup describe_consumers(
        const std::string& group) const;

    /// Errors: those of a coordinator, and GROUP_ID_NOT_FOUND if the group has another type.
    std::expected<ShareGroups*, ErrorCode> share_groups_for(std::string_view group) const;

private:
    /// The group without a name can have offsets, but no members, so this rejects it.
    std::expected<GroupShard*, ErrorCode> shard_of(std::string_view group) const;

    GroupContext context_;
    CoordinatorShards<GroupShard> shards_;
};

}  // namespace brokerscope::core
