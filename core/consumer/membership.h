#pragma once
// A consumer's place in its group, whichever protocol the group speaks (group.protocol): classic
// (classic_membership.h), where members make out among themselves who reads what, or consumer
// (consumer_membership.h, KIP-848), where the coordinator tells each what to have.

#include "core/consumer/offset_commits.h"
#include "core/consumer/owned_partitions.h"

#include <expected>
#include <functional>
#include <set>
#include <string>

namespace brokerscope::core {

/// What a member needs done beside speaking to its coordinator.
struct MemberHooks {
    /// Commits what the application has consumed, if that is configured, and calls back. `going`
    /// are about to be given up: nothing more of them is to be handed out.
    std::function<void(const PartitionList& going, OnCommitted)> commit_before_rebalance;
    /// An assignment comes into force.
    std::function<void()> on_joined;
    /// What Kafka's `poll` throws. The next poll tries again.
    std::function<void(ErrorCode)> on_error;
    /// Something changed: `advance` may go on.
    std::function<void()> on_change;
};

class GroupMembership {
public:
    virtual ~GroupMembership() = default;

    /// Takes part with these topics from now on. Pre: some.
    virtual void subscribe(std::set<std::string> topics) = 0;
    /// Gives its partitions up, says goodbye and calls `done` once that is answered.
    virtual void leave(std::function<void()> done) = 0;

    /// The application is inside `poll`, and waits there.
    virtual void on_application_waits() = 0;
    /// It came back with records: until the next poll it works on them.
    virtual void on_application_busy() = 0;
    /// It has just handed over a commit.
    virtual void on_application_commits() {}
    /// Goes on as far as it can.
    virtual void advance() = 0;

    /// For commits: who we are in the present generation, or why there is none.
    virtual std::expected<MemberIdentity, ErrorCode> identity() const = 0;
    /// See CommitRights::refused.
    virtual ErrorCode on_commit_refused(ErrorCode error, const MemberIdentity& sent) = 0;
    /// Its assignment is in force, and nothing calls for another.
    virtual bool is_settled() const = 0;
    /// Nothing happens any more.
    virtual void close() = 0;
};

}  // namespace brokerscope::core
