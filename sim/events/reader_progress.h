#pragma once
// How far a reader is in a partition, told by events: a consumer, or a whole group.
//
// A partition belongs to one member of a group at a time. What a member had that is gone goes on
// from the last commit; what it still does there afterwards does not count for the group.

#include "core/base/assert.h"
#include "core/base/types.h"
#include "core/trace/field_types.h"
#include "core/trace/share_events.h"

#include <algorithm>
#include <map>
#include <optional>

namespace brokerscope::sim {

/// `member` is empty for a consumer without a group, everywhere.
struct ReaderProgress {
    core::Offset position{-1};    ///< where it would read next; -1: it has none
    core::Offset committed{-1};   ///< by a group; -1: no commit yet
    core::trace::Name owner;      ///< the member that reads it; empty: nobody
    std::int32_t generation = 0;  ///< in which the owner got it
    struct Claim {
        core::trace::Name member;
        std::int32_t generation = 0;
        core::Offset position;
    };
    /// The owner of a later generation, while another member acts on an outdated assignment.
    std::optional<Claim> displaced = std::nullopt;

    void poll(core::trace::Name member, core::Offset next) {
        // Who was assigned its partitions by hand claims them by reading.
        if (owner == core::trace::Name{}) owner = member;
        if (owner == member) position = next;
        if (displaced && displaced->member == member) displaced->position = next;
    }
    void reset(core::trace::Name member, core::Offset to) {
        if (displaced && displaced->member == member) displaced->position = to;
        if (owner == member)
            position = to;
        else if (owner == core::trace::Name{})
            position = std::max(position, to);
    }
    void acquire(core::trace::Name member) { owner = member; }
    void acquire(core::trace::Name member, std::int32_t in_generation) {
        if (displaced && (displaced->member == member || displaced->generation <= in_generation))
            displaced.reset();
        if (!displaced && owner != core::trace::Name{} && owner != member &&
            in_generation < generation)
            displaced = Claim{owner, generation, position};
        owner = member;
        generation = in_generation;
    }
    /// False: it was not its own. Pre: there is a group.
    bool give_up(core::trace::Name member) {
        ASSERT(member != core::trace::Name{});
        if (displaced && displaced->member == member) displaced.reset();
        if (owner != member) return false;
        const Claim next = displaced.value_or(Claim{.position = committed});
        displaced.reset();
        owner = next.member;
        generation = next.generation;
        position = next.position;
        return true;
    }
    /// `member` is empty where a new coordinator tells again, one after the other, what it has
    /// found in its log. False: that is no news.
    bool commit(core::trace::Name member, core::Offset offset) {
        if (member == core::trace::Name{} && offset < committed) return false;
        committed = offset;
        if (owner == core::trace::Name{}) position = offset;
        return true;
    }
};

/// Whose word about commits counts: a coordinator that was replaced while it stood still tells
/// later what its successor has long known.
class Coordinators {
public:
    void start(core::trace::Name broker, core::trace::EventId event) { since_[broker] = event; }
    /// `latest` is the group's own: since when its coordinator is one, by its last commit.
    bool is_current(core::trace::Name broker, core::trace::EventId& latest) const {
        const auto known = since_.find(broker);
        const auto since = known == since_.end() ? core::trace::EventId{} : known->second;
        if (since < latest) return false;
        latest = since;
        return true;
    }

private:
    std::map<core::trace::Name, core::trace::EventId> since_;  ///< brokers, any groups
};

/// A share group's start offset in a partition, according to its latest leader.
struct ShareStart {
    core::Offset offset{-1};  ///< -1: no leader has loaded it
    core::trace::Name leader;
    core::LeaderEpoch epoch = core::no_leader_epoch;

    friend bool operator==(const ShareStart&, const ShareStart&) = default;
    bool is_known() const { return offset >= core::Offset{0}; }
    /// False if `node` is a former leader.
    bool load(core::trace::Name node, const core::trace::ShareLoaded& fact) {
        if (fact.epoch < epoch) return false;
        *this = {fact.start_offset, node, fact.epoch};
        return true;
    }
    void advance(core::trace::Name node, const core::trace::ShareAdvanced& fact) {
        if (node == leader) offset = fact.start_offset;
    }
};

}  // namespace brokerscope::sim
