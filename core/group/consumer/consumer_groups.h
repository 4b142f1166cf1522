#pragma once
// The groups of the protocol of KIP-848 that one partition of `__consumer_offsets` keeps: what they
// decide (consumer_group.h) is written, applied when it is in the log, and told and answered when
// it is committed.

#include "core/group/consumer/consumer_group.h"
#include "core/group/group_context.h"
#include "core/group/group_log.h"

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace brokerscope::core {

class ConsumerGroups {
public:
    /// Takes over a group that is stored as a classic one from now on.
    using OnDowngrade = std::function<void(ClassicGroup, const ConsumerGroup::Downgrade&)>;

    /// All outlive it. `on_downgrade` is needed once a group has classic members.
    ConsumerGroups(GroupContext& context, GroupLog& log, OnDowngrade on_downgrade = {})
        : context_(context), log_(log), on_downgrade_(std::move(on_downgrade)) {}

    /// The group of a key. Pre: it is one of a consumer group.
    static const std::string& group_of(const GroupRecordKey& key);

    /// A record that is in the log without any input of ours: read from it, or one that forgets.
    /// Pre: its key is one of a consumer group.
    void load(const GroupRecord& record);
    /// All was read: sessions begin.
    void begin();

    std::int32_t count() const { return static_cast<std::int32_t>(groups_.size()); }
    const ConsumerGroup* find(std::string_view id) const;
    using Groups = std::map<std::string, ConsumerGroup, std::less<>>;
    const Groups& all() const { return groups_; }

    /// `classic` is the classic group of this name, if there is one. It has been upgraded if `find`
    /// returns a group afterward.
    void heartbeat(const ConsumerGroupHeartbeatRequest& request, const Caller& caller,
                   std::string new_member_id, Reply<ConsumerGroupHeartbeatResponse> reply,
                   const ClassicGroup* classic = nullptr);

    // Requests of the classic protocol. Pre: the group exists.
    void join(const JoinQuestion& question, const Reply<JoinGroupResponse>& reply);
    SyncGroupResponse sync(const SyncGroupRequest& request);
    ErrorCode heartbeat(const HeartbeatRequest& request);
    void leave(const LeaveGroupRequest& request, const Reply<LeaveGroupResponse>& reply);

    /// When a group needs an input next.
    Instant due() const;
    void on_time();
    /// As `ClassicGroup::expire`.
    std::int32_t expire(std::string_view group, std::string_view who);

    /// What was written below `hw` is committed, and true.
    void commit_up_to(Offset hw);

private:
    struct Told {
        Offset end;
        std::vector<trace::Payload> events;
    };

    /// The error is the client's, and nothing has changed. After a downgrade, `group` is gone.
    ErrorCode store(ConsumerGroup& group, ConsumerGroup::Turn& turn, GroupLog::OnStored on_stored);

    GroupContext& context_;
    GroupLog& log_;
    OnDowngrade on_downgrade_;
    Groups groups_;
    std::deque<Told> untold_;
};

}  // namespace brokerscope::core
