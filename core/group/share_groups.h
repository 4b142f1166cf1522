#pragma once
// The share groups of one partition of `__consumer_offsets` (GroupMetadataManager.java). Members
// can have the same partition, so a new assignment takes effect without a revocation.

#include "core/group/group_context.h"
#include "core/group/group_log.h"
#include "core/group/share_group.h"

namespace brokerscope::core {

class ShareGroups {
public:
    /// Gets the partitions whose state the caller must now initialize, with this state epoch.
    using OnNewPartitions = std::function<void(const SharePartitionSet&, std::int32_t)>;

    /// Both outlive it.
    ShareGroups(GroupContext& context, GroupLog& log)
        : context_(context), log_(log), timer_(context.env.clock(), [this] { on_time(); }) {}

    /// Applies a record from the log. False if it is not one of a share group.
    bool load(const GroupRecord& record);
    /// Loading has ended, so sessions start.
    void begin();

    const ShareGroup* find(std::string_view id) const;
    const std::map<std::string, ShareGroup, std::less<>>& all() const { return groups_; }

    // Pre: no group of another type has this ID.
    void heartbeat(const ShareGroupHeartbeatRequest& request, const Caller& caller,
                   const Reply<ShareGroupHeartbeatResponse>& reply, const OnNewPartitions& on_new);
    /// Creates the group if necessary.
    void change_partitions(const std::string& id,
                           const std::function<void(ShareGroup::Partitions&)>& change,
                           const GroupLog::OnStored& on_stored);
    /// Pre: the group exists.
    void remove(const std::string& id, const GroupLog::OnStored& on_stored);
    /// As `ClassicGroup::expire`.
    std::int32_t expire(std::string_view id, std::string_view who);

private:
    ShareGroup& find_or_add(const std::string& id);
    ShareSettings settings_of(const ShareGroup& group) const;
    ErrorCode check(const ShareGroupHeartbeatRequest& request) const;
    ErrorCode update_member(ShareGroup& group, const ShareGroupHeartbeatRequest& request,
                            const Caller& caller);
    ErrorCode update_target(ShareGroup& group);
    ErrorCode reconcile(ShareGroup& group, const ShareGroupHeartbeatRequest& request,
                        ShareGroupHeartbeatResponse& response);
    ErrorCode find_new_partitions(ShareGroup& group, const OnNewPartitions& on_new);
    ErrorCode remove_member(const ShareGroup& group, const std::string& member,
                            trace::Departure departure);
    /// Appends and applies the records, and emits `event` when they are committed.
    ErrorCode store(const std::vector<GroupRecord>& records,
                    const std::optional<trace::Payload>& event = {});
    void finish(ErrorCode error, const GroupLog::OnStored& on_stored);
    void set_deadline(ShareGroup::Member& member, Duration after);
    void on_time();

    GroupContext& context_;
    GroupLog& log_;
    std::map<std::string, ShareGroup, std::less<>> groups_;
    Timer timer_;
};

}  // namespace brokerscope::core
