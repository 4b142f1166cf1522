#pragma once
// Have all readers of a run read what there is? Told by events: each change of a partition is
// judged once, by the next question, and nothing else is looked at.
//
// What counts is how far a group is, or a consumer without one, not what its members believe.

#include "core/trace/events.h"
#include "sim/events/reader_progress.h"
#include "sim/events/replication.h"
#include "sim/scenario/scenario.h"

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace brokerscope::sim {

class Readers {
public:
    /// A consumer of the scenario, by its place in `scenario.clients`.
    using ClientIndex = std::size_t;

    /// All outlives it. `replication` has had each event that comes here.
    Readers(const scenario::Scenario& scenario, core::trace::NameTable& names,
            const Replication& replication);

    void on_event(const core::trace::Event& event);

    /// The consumer, or its group, has read to their ends the partitions that it reads.
    bool has_read_all(ClientIndex consumer);
    /// Its group has committed all that it has read.
    bool has_committed_all(ClientIndex consumer);
    /// Each partition that its group has ever had belongs to a member.
    bool has_owners(ClientIndex consumer);

private:
    struct Progress {
        ReaderProgress reader;
        bool was_read = false;     ///< by somebody, or it was committed
        bool has_polled = false;   ///< somebody got records of it
        bool has_changed = false;  ///< since it was judged
        /// Where it was before it skipped markers, which an application need not commit.
        std::optional<core::Offset> before_skip = std::nullopt;
        ShareStart share = {};
    };
    /// A group, or a consumer without one.
    struct Scope {
        bool is_group = false;
        bool was_met = false;  ///< somebody of it has done something
        bool reads_committed = false;
        std::map<core::trace::Partition, Progress> partitions;
        std::vector<core::trace::Partition> changed;
        core::trace::EventId coordinated_since{};
        // What is still open, by the last judgement.
        std::set<core::trace::Partition> unread;
        std::set<core::trace::Partition> uncommitted;
        std::set<core::trace::Partition> ownerless;
    };
    struct Consumer {
        std::size_t scope = 0;
        /// With `assign`, it reads on its own and shares only the committed offsets with its group.
        std::size_t reading_scope = 0;
        std::set<core::trace::Name> subscribed;
        std::set<core::trace::Partition> assigned;
        bool commits_resets =
            true;  ///< librdkafka commits only the offsets of records that it returns
    };

    /// Calls `apply(progress, member)` for each scope of the consumer on `node`. `member` is empty
    /// in a scope that is not a group.
    void update(core::trace::Name node, core::trace::Partition partition, const auto& apply);
    static Progress& change(Scope& scope, core::trace::Partition partition);
    void leave(core::trace::Name node);
    /// The scope, with all changes judged.
    Scope& judge(std::size_t index);
    void judge(Scope& scope, core::trace::Partition partition, const Progress& progress) const;

    void on(const core::trace::Event& event, const core::trace::RecordPolled& fact);
    void on(const core::trace::Event& event, const core::trace::PositionReset& fact);
    void on(const core::trace::Event& event, const core::trace::PartitionAcquired& fact);
    void on(const core::trace::Event& event, const core::trace::PartitionRevoked& fact);
    void on(const core::trace::Event& event, const core::trace::NodeStopped&) { leave(event.node); }
    void on(const core::trace::Event& event, const core::trace::NodeCrashed&) { leave(event.node); }
    void on(const core::trace::Event& event, const core::trace::CoordinatorStarted&);
    void on(const core::trace::Event& event, const core::trace::OffsetsCommitted& fact);
    void on(const core::trace::Event& event, const core::trace::HwAdvanced& fact);
    void on(const core::trace::Event& event, const core::trace::LsoChanged& fact);
    void on(const core::trace::Event& event, const core::trace::TxnSkipped& fact);
    void on(const core::trace::Event& event, const core::trace::LeaderStarted& fact);
    void on(const core::trace::Event& event, const core::trace::TopicDeleted& fact);

    void on(const core::trace::Event& event, const core::trace::ShareLoaded& fact);
    void on(const core::trace::Event& event, const core::trace::ShareAdvanced& fact);
    /// A share group has read a partition when its start offset is at the end.
    ShareStart* share_start(core::trace::Name group, core::trace::Partition partition);

    const Replication& replication_;
    std::vector<Scope> scopes_;
    std::map<ClientIndex, Consumer> consumers_;
    std::map<core::trace::Name, ClientIndex> consumer_of_node_;
    std::map<core::trace::Name, std::size_t> scope_of_group_;
    std::map<core::trace::Name, std::set<std::size_t>> readers_of_;  ///< scopes, by topic
    std::set<core::trace::Partition> moved_;    ///< their ends, since the last question
    std::set<core::trace::Partition> deleted_;  ///< with their topics, and not made anew
    /// Last stable offsets that are below their high watermarks.
    std::map<core::trace::Partition, core::Offset> held_at_;
    Coordinators coordinators_;
};

}  // namespace brokerscope::sim
