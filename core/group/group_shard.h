#pragma once
// The groups and offsets that one partition of `__consumer_offsets` keeps, on the broker that leads
// it (GroupCoordinatorShard.java and the shard's life in CoordinatorRuntime.java).
//
//      we lead ──▶ loading: the log is read, a step an input ──▶ active ──▶ another leads: gone
//
// Every change of an offset or of an assignment is a record first: applied when it is in the log,
// answered when it is committed. What was not committed when we lose the partition was never told
// to anybody, and whoever leads next reads what is left of it.
//
// Answers come by the given callbacks: once each, at once or later, never after `resign`.

#include "core/coordinator/coordinator_loader.h"
#include "core/group/classic/classic_group.h"
#include "core/group/consumer/consumer_groups.h"
#include "core/group/group_context.h"
#include "core/group/group_log.h"
#include "core/group/offset_store.h"
#include "core/group/pending_offsets.h"
#include "core/group/share_groups.h"
#include "core/protocol/groups/delete_groups.h"
#include "core/protocol/groups/describe_groups.h"
#include "core/protocol/groups/heartbeat.h"
#include "core/protocol/groups/list_groups.h"
#include "core/protocol/groups/offset_commit.h"
#include "core/protocol/groups/offset_delete.h"
#include "core/protocol/groups/offset_fetch.h"
#include "core/record/record.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace brokerscope::core {

class GroupShard {
public:
    /// Begins to read the partition's log. Pre: this broker leads `partition`, which outlives it.
    GroupShard(GroupContext& context, Partition& partition);

    bool is_loading() const { return loader_.is_loading(); }
    /// The partition's high watermark has moved.
    void check();
    /// The partition is not ours any more: whoever waits is told NOT_COORDINATOR.
    void resign();

    // Requests. Pre: not loading.

    void join(const JoinGroupRequest& request, const Caller& caller,
              Reply<JoinGroupResponse> reply);
    void sync(const SyncGroupRequest& request, Reply<SyncGroupResponse> reply);
    void heartbeat(const HeartbeatRequest& request, Reply<HeartbeatResponse> reply);
    void leave(const LeaveGroupRequest& request, Reply<LeaveGroupResponse> reply);

    /// Of members of the protocol of KIP-848.
    void heartbeat(const ConsumerGroupHeartbeatRequest& request, const Caller& caller,
                   Reply<ConsumerGroupHeartbeatResponse> reply);

    void commit(const OffsetCommitRequest& request, const Caller& caller,
                Reply<OffsetCommitResponse> reply);
    /// TxnOffsetCommit: the offsets take effect with the transaction's commit marker.
    void commit_in(const CommitTransaction& transaction, const OffsetCommitRequest& request,
                   const Caller& caller, const Reply<OffsetCommitResponse>& reply);
    void end_transaction(const TxnMarker& marker, std::int16_t transaction_version,
                         const CoordinatorLog::OnStored& reply);
    void fetch(const OffsetFetchRequest::OffsetFetchRequestGroup& request, bool require_stable,
               Reply<OffsetFetchResponse::OffsetFetchResponseGroup> reply);
    void forget_offsets(const OffsetDeleteRequest& request, Reply<OffsetDeleteResponse> reply);
    /// As `ClassicGroup::expire`.
    std::int32_t expire(std::string_view group, std::string_view who);
    /// The offsets of all groups in a topic that was deleted.
    void forget_topic(std::string_view topic);

    void list(const ListGroupsRequest& request, ListGroupsResponse& response) const;
    DescribeGroupsResponse::DescribedGroup describe(const std::string& group,
                                                    std::int16_t version) const;
    ConsumerGroupDescribeResponse::DescribedGroup describe_consumers(
        const std::string& group) const;
    void remove(const std::string& group, Reply<DeleteGroupsResponse::DeletableGroupResult> reply);

    /// Null if a group of another type has this ID.
    ShareGroups* share_groups_for(std::string_view group) {
        return groups_.contains(group) || consumer_groups_.find(group) != nullptr ? nullptr
                                                                                  : &share_groups_;
    }

private:
    /// A name may come back after its group was deleted; what was asked for the old one is not for
    /// the new one.
    struct Known {
        ClassicGroup group;
        std::uint64_t life = 0;
    };
    using Groups = std::map<std::string, Known, std::less<>>;

    // Life.
    void load(const BatchView& batch);
    /// `transaction` is the producer of a transactional batch.
    void load(const RecordView& record, ProducerId transaction);
    void begin();
    void on_time();
    void arm(Instant due);
    void finish();

    // Groups.
    GroupTurn turn() const;
    std::string new_member_id(const JoinGroupRequest& request, const std::string& client_id);
    bool replace_consumers(const std::string& group);
    ErrorCode replace_classic(const std::string& group);
    void on_downgrade(ClassicGroup group, const ConsumerGroup::Downgrade& how);
    /// For a member of a KIP-848 group that does not choose its own.
    std::string random_member_id();
    Known& create(const std::string& group);
    void store_creation(Known& known);
    void settle(Known& known, GroupTurn& turn);
    void store(Known& known, GroupWrite write);
    void on_written(const std::string& group, std::uint64_t life, const GroupWrite& write,
                    ErrorCode error);

    // Offsets.
    std::expected<Known*, ErrorCode> check_commit(const OffsetCommitRequest& request,
                                                  std::int16_t version);
    std::expected<Known*, ErrorCode> check_commit_in_transaction(
        const OffsetCommitRequest& request);
    void store_offsets(const OffsetCommitRequest& request, const Caller& caller,
                       const CommitTransaction* transaction,
                       const Reply<OffsetCommitResponse>& reply);
    /// A record about an offset is in the log at `at`. Without a value, it is a tombstone.
    void apply_offset(const OffsetCommitKey& key, std::optional<OffsetCommitValue> value, Offset at,
                      const Committer& by, ProducerId transaction = no_producer_id);
    void apply_marker(const TxnMarker& marker, Offset at);
    /// Adds tombstones for the group's offsets that only open transactions have.
    void forget_pending(const std::string& group, std::optional<std::string_view> topic,
                        std::vector<GroupRecord>& forgotten) const;
    using CommitTopic = OffsetCommitRequest::OffsetCommitRequestTopic;
    using CommitPartition = CommitTopic::OffsetCommitRequestPartition;
    void trace_rejected(const OffsetCommitRequest& request, const CommitTopic& topic,
                        const CommitPartition& partition, const Caller& caller,
                        ErrorCode error) const;
    void commit_up_to_watermark();
    /// Appends tombstones in as many batches as they need.
    ErrorCode forget(std::span<const GroupRecord> records);
    void expire_offsets();
    bool expire_offsets(const ClassicGroup& group, std::vector<GroupRecord>& forgotten) const;
    bool expire_offsets(const ConsumerGroup& group, std::vector<GroupRecord>& forgotten) const;

    GroupContext& context_;
    GroupLog log_;
    Groups groups_;
    ConsumerGroups consumer_groups_;
    ShareGroups share_groups_{context_, log_};
    OffsetStore offsets_;
    PendingOffsets pending_;
    RandomStream& member_ids_;
    std::map<Ticket, Reply<JoinGroupResponse>> joining_;
    std::map<Ticket, Reply<SyncGroupResponse>> syncing_;
    std::uint64_t next_ticket_ = 1;
    std::uint64_t next_life_ = 1;

    Bytes scratch_;
    CoordinatorLoader loader_;
    Timer group_timer_;
    Timer expiry_timer_;
};

}  // namespace brokerscope::core
