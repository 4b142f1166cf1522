#pragma once
// What a consumer with a group.id has beside its partitions: the coordinator, committed offsets
// and, if it subscribes instead of being assigned, its membership.
//
//   Consumer ──▶ GroupClient ──▶ GroupMembership ──▶ OwnedPartitions ──▶ application
//                      │                 │
//                      ├──▶ AutoCommit ──┴──▶ OffsetCommits ──▶ CoordinatorClient ──▶ broker

#include "core/consumer/auto_commit.h"
#include "core/consumer/membership.h"
#include "core/consumer/offset_commits.h"
#include "core/consumer/owned_partitions.h"

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::core {

/// What the group does to the partitions of its consumer.
struct GroupHooks {
    /// The next records to read of all partitions that have a valid position.
    std::function<Offsets()> consumed;
    /// Read exactly these from now on.
    std::function<void(const std::set<TopicPartition>&)> own;
    /// Read nothing more of these: they are about to go.
    std::function<void(const PartitionList&)> hold;
    std::function<void(ErrorCode)> on_error;
    /// Something changed: `advance` may go on.
    std::function<void()> on_change;
};

class GroupClient {
public:
    struct Options {
        std::string client_id;
        VersionCaps caps;
        ClientProfile profile = ClientProfile::java;
        OwnershipCallbacks callbacks;
        /// As Java's KIP-848 consumer has (AsyncKafkaConsumer.java).
        bool has_network_thread = false;
    };
    /// `brokers`, `metadata` and `config` outlive this. Pre: the config has a group.
    GroupClient(Env& env, NetworkClient& brokers, ClusterMetadata& metadata,
                const ConsumerConfig& config, Options options, GroupHooks hooks);

    void subscribe(std::set<std::string> topics);
    bool is_subscribed() const { return subscribed_; }
    /// Pre: `is_subscribed()`.
    std::expected<MemberIdentity, ErrorCode> identity() const { return member_->identity(); }
    /// Inside its callback about partitions that go: it polls in vain.
    bool is_application_in_callback() const { return owned_.is_giving_up(); }

    /// The application polls: goes on as far as that takes the group.
    void on_poll();
    /// It got records, or is told that there are some: it is its turn.
    void on_polled();
    /// A commit by the application.
    void commit(Offsets offsets, CommitMode mode, OnCommitted on_answer);
    /// Whatever can go on goes on.
    void advance();
    /// Tells what became of commits.
    void tell() { commits_.tell(waits_); }

    OffsetCommits& commits() { return commits_; }
    AutoCommit& auto_commit() { return auto_commit_; }
    CoordinatorClient& coordinator() { return coordinator_; }
    /// Its assignment is in force and nothing calls for another.
    bool is_settled() const { return !subscribed_ || member_->is_settled(); }

    /// Commits, gives everything up, leaves, and calls `done`; all within `timeout`.
    void leave(Duration timeout, std::function<void()> done);
    void close();

private:
    void end_leaving();

    Env& env_;
    GroupHooks hooks_;
    CoordinatorClient coordinator_;
    OffsetCommits commits_;
    AutoCommit auto_commit_;
    OwnedPartitions owned_;
    std::unique_ptr<GroupMembership> member_;
    bool has_network_thread_;
    bool subscribed_ = false;
    bool waits_ = true;  ///< the application, in `poll`
    bool advancing_ = false;
    bool closed_ = false;
    std::function<void()> left_;
    Timer leave_timer_;
};

}  // namespace brokerscope::core
