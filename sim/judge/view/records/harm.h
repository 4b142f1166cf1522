#pragma once
// Harm to one record, from the event on which it happened. The account lists it (record_list.h).

#include "core/base/time.h"
#include "core/trace/field_types.h"
#include "sim/events/record_id.h"
#include "sim/scenario/check_table.h"

#include <array>
#include <span>

#include <cstdint>

namespace brokerscope::sim {

struct Harm {
    enum class Kind : std::uint8_t {
        lost,             ///< acked, and not in the log of the partition's latest leader
        skipped,          ///< its readers went past it, and nobody processed it
        written_twice,    ///< a second copy in the log
        processed_twice,  ///< a second side effect of the same name
        written_late,     ///< in the log after a record that its producer sent later
        processed_late,   ///< processed after a record that should have followed it

        // These are counted, but not marked on a card.
        bypassed,   ///< its reader chose to start after it
        removed,    ///< by retention, compaction or a deletion, before its reader got there
        failed,     ///< not delivered, and its application knows
        dropped,    ///< not delivered, and its application ignored or forgot it
        withdrawn,  ///< processed, although it was aborted or rolled back
        outdated,   ///< the last effect for its key, after that of a newer record
        finding,    ///< `count` violations of `check`, which none of the above stands for
    };
    Kind kind = Kind::lost;
    RecordId record;
    RecordId origin = {};  ///< the business record, of which `record` can be a copy
    core::trace::Partition partition;
    /// Where the record was, or where the duplicate is; -1: it never reached a log.
    core::Offset offset{-1};
    core::LeaderEpoch epoch = core::no_leader_epoch;  ///< of the batch at `offset`
    /// The first copy of a duplicate, or the record that overtook a late one.
    RecordId other;
    core::Offset other_offset{-1};
    /// The broker that wrote the record, or the consumer that had it.
    core::trace::Name node;
    core::Instant time;
    core::trace::EventId since;
    Check check = {};
    std::int64_t count = 1;

    bool holds_at(core::trace::EventId event) const { return since <= event; }
    bool is_loss() const { return kind == Kind::lost || kind == Kind::skipped; }
    bool is_duplicate() const {
        return kind == Kind::written_twice || kind == Kind::processed_twice;
    }
    bool is_reordering() const {
        return kind == Kind::written_late || kind == Kind::processed_late;
    }
    bool is_on_a_card() const { return kind <= Kind::processed_late; }
    bool is_in_log() const {
        return kind == Kind::lost || kind == Kind::written_twice || kind == Kind::written_late;
    }
};

/// Numbers of business records. One that is harmed twice in the same way counts once.
struct HarmCounts {
    std::int64_t lost = 0;
    std::int64_t duplicated = 0;
    /// Written or processed after a record that should have followed it.
    std::int64_t out_of_order = 0;
    std::int64_t bypassed = 0, removed = 0, failed = 0, dropped = 0, withdrawn = 0, outdated = 0;
    /// By check, as the report counts them.
    std::array<std::int64_t, check_table.size()> findings = {};

    bool any() const { return lost + duplicated + out_of_order > 0; }
    friend bool operator==(const HarmCounts&, const HarmCounts&) = default;
};

/// Of the harm that holds after `event`. `harms` are in the order in which they happened.
HarmCounts count_harm(std::span<const Harm> harms, core::trace::EventId event);

}  // namespace brokerscope::sim
