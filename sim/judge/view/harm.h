#pragma once
// Harm to one record while a run goes on. The verdict counts harm only when the run has ended; a
// picture needs it from the moment when it happens.

#include "core/base/time.h"
#include "core/trace/field_types.h"
#include "sim/events/record_id.h"

#include <cstdint>

namespace brokerscope::sim {

struct Harm {
    enum class Kind : std::uint8_t {
        lost,             ///< acked, and not in the log of the partition's latest leader
        skipped,          ///< its offset is committed, and nobody processed it
        written_twice,    ///< a second copy in the log
        processed_twice,  ///< a second side effect, by the same group
        written_late,     ///< in the log after a record that its producer sent later
        processed_late,   ///< processed after a later record with the same key
    };
    Kind kind = Kind::lost;
    RecordId record;
    core::trace::Partition partition;
    /// Where the record was, or where the duplicate is; -1: it never reached a log.
    core::Offset offset{-1};
    core::LeaderEpoch epoch = core::no_leader_epoch;  ///< of the batch at `offset`
    /// The first copy of a duplicate, or the record that overtook a late one.
    RecordId other;
    core::Offset other_offset{-1};
    /// The broker that wrote the record, or the consumer that had it.
    core::trace::Name node;
    /// The leader that lacks it, or the consumer that processed it first.
    core::trace::Name other_node;
    core::Instant time;
    core::trace::EventId since;
    /// Harm can be undone: a leader with the record returns, or a duplicate is truncated.
    core::trace::EventId until = core::trace::no_event;

    bool lasts() const { return until == core::trace::no_event; }
    bool holds_at(core::trace::EventId event) const { return since <= event && event < until; }
    bool is_loss() const { return kind == Kind::lost || kind == Kind::skipped; }
    bool is_duplicate() const {
        return kind == Kind::written_twice || kind == Kind::processed_twice;
    }
    bool is_reordering() const { return !is_loss() && !is_duplicate(); }
    bool is_in_log() const {
        return kind == Kind::lost || kind == Kind::written_twice || kind == Kind::written_late;
    }
};

}  // namespace brokerscope::sim
