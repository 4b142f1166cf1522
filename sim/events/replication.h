#pragma once
// How far partitions are committed, and whether their replicas still have something to copy: what
// the world must know to tell that it has come to rest.
//
// It believes what brokers tell. The judge keeps a model of the logs of its own on purpose
// (`Invariants`): a second opinion, which compares what the replicas hold.

#include "core/trace/events.h"
#include "sim/events/deleted_logs.h"

#include <map>
#include <set>
#include <utility>
#include <vector>

namespace brokerscope::sim {

class Replication {
public:
    /// `names` outlives it.
    explicit Replication(const core::trace::NameTable& names) : names_(names) {}

    void on_event(const core::trace::Event& event);

    /// How far a partition is committed, by the word of its leaders; 0 if none ever led.
    core::Offset committed(core::trace::Partition partition) const;
    /// Every partition has a running leader, all its running replicas end where it ends, and all of
    /// it is committed.
    bool is_complete();
    /// Every running replica is in the epoch of its partition's last election. It visits them all.
    bool elections_have_arrived() const;

private:
    struct Replica {
        core::trace::Name node;
        core::Offset log_end;
        core::Offset hw;
        core::LeaderEpoch epoch = core::no_leader_epoch;
        bool leads = false;
        bool runs = false;
    };
    struct State {
        std::vector<Replica> replicas;
        core::LeaderEpoch epoch = core::no_leader_epoch;  ///< the highest that anybody led in
        core::LeaderEpoch elected_epoch = core::no_leader_epoch;
        core::Offset committed;
        bool is_deleted = false;
        bool is_internal = false;
        std::vector<core::trace::Name> moving_to;  ///< the target of a reassignment in progress
        std::set<core::trace::Name> removed;       ///< by reassignments; their logs do not count
        bool is_open = false;      ///< by the last look: something is still to be copied
        bool has_changed = false;  ///< since the last look
    };

    /// The state of a partition, which is about to change.
    State& change(core::trace::Partition partition);
    static Replica& replica(State& state, core::trace::Name node);
    void note(State& state);
    bool is_open(const State& state) const;
    core::trace::Name broker(std::int32_t id) const;
    static bool is_leader(const State& state, const Replica& replica);
    template <class Change>
    void for_each_on(core::trace::Name node, const Change& change);

    void on(const core::trace::Event& event, const core::trace::NodeStarted&);
    void on(const core::trace::Event& event, const core::trace::NodeStopped&);
    void on(const core::trace::Event& event, const core::trace::NodeCrashed&);
    void on(const core::trace::Event& event, const core::trace::LeaderElected& fact);
    void on(const core::trace::Event& event, const core::trace::LeaderStarted& fact);
    void on(const core::trace::Event& event, const core::trace::FollowerStarted& fact);
    void on(const core::trace::Event& event, const core::trace::BatchAppended& fact);
    void on(const core::trace::Event& event, const core::trace::HwAdvanced& fact);
    void on(const core::trace::Event& event, const core::trace::HwLowered& fact);
    void on(const core::trace::Event& event, const core::trace::LogTruncated& fact);
    void on(const core::trace::Event& event, const core::trace::LogRecovered& fact);
    void on(const core::trace::Event& event, const core::trace::ReplicaOffline& fact);
    void on(const core::trace::Event& event, const core::trace::TopicDeleted& fact);
    void on(const core::trace::Event& event, const core::trace::ReassignmentStarted& fact);
    void on(const core::trace::Event& event, const core::trace::ReassignmentEnded& fact);

    const core::trace::NameTable& names_;
    std::map<core::trace::Partition, State> states_;
    std::vector<State*> changed_;
    std::size_t open_ = 0;
    DeletedLogs deleted_logs_;
    std::set<core::trace::Name> running_;
};

}  // namespace brokerscope::sim
