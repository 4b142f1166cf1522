#pragma once
// Consumer groups, services and databases at one moment, as plain values: part of the ClusterView.

#include "core/trace/events.h"
#include "sim/judge/view/share_view.h"

#include <optional>
#include <span>
#include <vector>

namespace brokerscope::sim {

namespace trace = core::trace;

enum class GroupState : std::uint8_t { empty, rebalancing, stable };
std::string_view name_of(GroupState state);

struct MemberView {
    trace::Name member;    ///< as the coordinator calls it
    trace::Name client;    ///< the node
    trace::Name instance;  ///< group.instance.id; empty without one
    core::Instant since;
    friend bool operator==(const MemberView&, const MemberView&) = default;
};

/// One partition as a group has it. Lag is the leader's high watermark less `committed`.
struct GroupPartitionView {
    trace::Partition partition;
    trace::Name assigned;                   ///< whose process has it in this generation; or empty
    trace::Name held_by;                    ///< the client that believes so; empty: nobody
    std::optional<core::Offset> committed;  ///< nothing: no commit yet, which is not 0
    core::Instant committed_at;
    SharePartitionView share = {};  ///< its start offset is also in `committed`
    friend bool operator==(const GroupPartitionView&, const GroupPartitionView&) = default;
};

struct GroupView {
    trace::Name group;
    GroupState state = GroupState::empty;
    std::int32_t generation = 0;
    trace::Name protocol;     ///< the assignor
    trace::Name coordinator;  ///< the broker that last said something of it
    std::int32_t rebalances = 0;
    std::int32_t rejected = 0;                   ///< commits refused
    std::vector<MemberView> members;             ///< as they joined
    std::vector<GroupPartitionView> partitions;  ///< by partition
    const GroupPartitionView* partition(trace::Partition id) const;
    friend bool operator==(const GroupView&, const GroupView&) = default;
};

/// A service that is called directly.
struct ServiceView {
    trace::Name node;
    std::int64_t open = 0;     ///< calls made and not answered
    std::int64_t done = 0;     ///< effects
    std::int64_t refused = 0;  ///< the queue was full
    friend bool operator==(const ServiceView&, const ServiceView&) = default;
};

/// A table of an application's own database.
struct TableView {
    trace::Name node;
    trace::Name table;
    std::int64_t written = 0;
    std::int64_t undone = 0;
    friend bool operator==(const TableView&, const TableView&) = default;
};

class GroupsView {
public:
    void apply(const trace::Event& event);

    std::span<const GroupView> groups() const { return groups_; }
    std::span<const ServiceView> services() const { return services_; }
    std::span<const TableView> tables() const { return tables_; }
    const GroupView* group(trace::Name name) const;

private:
    friend struct GroupsFold;
    struct Call {
        trace::Name caller;
        trace::Name service;
        friend bool operator==(const Call&, const Call&) = default;
    };
    std::vector<GroupView> groups_;
    std::vector<ServiceView> services_;
    std::vector<TableView> tables_;
    std::vector<Call> calls_;  ///< without an answer, as they were made
};

}  // namespace brokerscope::sim
