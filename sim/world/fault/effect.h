#pragma once
// What one firing of a fault leaves in force until it ends.

#include "sim/scenario/fault_spec.h"
#include "sim/world/node/world.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace brokerscope::sim {

/// Whose messages a change of the network concerns; for the ledger.
struct Coverage {
    enum class Kind : std::uint8_t {
        nothing,
        between,  ///< each of sides[0] with each of sides[1], both ways
        one_way,  ///< from sides[0] to sides[1]
        around,   ///< whatever comes from or goes to sides[0]
        apart     ///< between different sides
    };
    Kind kind = Kind::nothing;
    std::vector<std::vector<core::trace::Name>> sides;

    bool covers(core::trace::Name from, core::trace::Name to) const;
};

/// What a fault makes of a machine's clock, processor or disk.
struct Alteration {
    enum class Of : std::uint8_t { processor, disk, disk_silence, wall_clock, clock };
    NodeId node;
    Of of = Of::processor;
    std::int64_t value = 1;
    std::size_t disk = 0;  ///< which, of those that concern one (DiskId::number)
    bool matters = false;  ///< a process on that machine can notice it
};

struct FaultEffect {
    std::int32_t fault = 0;
    core::trace::EventId fired;
    bool active = true;
    bool ever = false;        ///< outlives the end of the story
    bool timed = false;       ///< its end is on the agenda
    bool told_touch = false;  ///< fault.touched was emitted for its coverage

    std::optional<scenario::UntilEvent> until;
    std::int64_t until_matches = 0;

    std::vector<NetworkChange> changes;
    Coverage coverage;
    /// Messages to come that fit `filter` are treated as `on_message` says.
    std::optional<scenario::MessageFilter> filter;
    scenario::Action on_message;
    std::vector<core::trace::MessageId> held;
    /// The sender and receiver of each message that it has affected.
    std::set<std::pair<core::trace::Name, core::trace::Name>> links;
    std::vector<NodeId> down;
    std::vector<NodeId> paused;
    std::vector<DiskId> full;
    std::vector<NodeId> doomed;  ///< they die at an operation to come
    /// They die as soon as they have changed their disks so often, by the end of that input.
    std::map<NodeId, std::uint64_t> last_changes;
    std::vector<Alteration> altered;
    bool meets_process = false;  ///< of an altered machine: fault.touched was emitted
    std::vector<std::pair<DiskId, std::shared_ptr<DiskFailure>>> failing;
    bool told_failure = false;  ///< fault.touched was emitted for one of `failing`

    /// Whom it hits, not counting whom it keeps apart.
    std::vector<NodeId> nodes() const;
    bool lasts() const { return !changes.empty() || filter || !held.empty() || !nodes().empty(); }
};

}  // namespace brokerscope::sim
