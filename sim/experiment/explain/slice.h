#pragma once
// The slice of a trace that leads to one harm: what happened to a few records, their partition and
// one consumer group, as sentences.
//
// Each kind of event has one rule that turns it into a step. Where the event changes what can
// happen to the record, the rule also states a fact. No rule knows a cause or a check: a harm only
// selects the facts by their aspects.

#include "sim/experiment/explain/explanation.h"
#include "sim/experiment/explain/trail.h"
#include "sim/experiment/explain/words.h"
#include "sim/experiment/rerun/stalls.h"

#include <set>

namespace brokerscope::sim::narrative {

/// The ways in which a record can be harmed, as bits.
namespace aspect {
inline constexpr unsigned unwritten = 1;  ///< it was not acknowledged
inline constexpr unsigned erased = 2;     ///< it was written or acknowledged, and is not in the log
inline constexpr unsigned rewritten = 4;  ///< it was written more than once
inline constexpr unsigned reread = 8;     ///< a consumer went back to it
inline constexpr unsigned skipped = 16;   ///< a consumer went past it
inline constexpr unsigned reordered = 32;   ///< another record overtook it
inline constexpr unsigned delayed = 64;     ///< it waited
inline constexpr unsigned unpaired = 128;   ///< it and its database row do not both exist
inline constexpr unsigned undecided = 256;  ///< its transaction ended wrongly, late or never
inline constexpr unsigned all = 511;
}  // namespace aspect

/// What a slice is about.
struct Focus {
    /// For a reordering: the record that came first, then the one that should have.
    std::vector<RecordId> records;
    std::optional<Placement> found_at;      ///< see `follow_records`
    std::set<trace::Partition> partitions;  ///< besides those of the records
    std::set<trace::Name> nodes;            ///< besides those that handle the records
    /// `named`: `consumer`. `unfinished`: those that never finished the first record.
    enum class Consumers : std::uint8_t { none, named, unfinished, all };
    Consumers consumers = Consumers::none;
    std::string consumer;  ///< a group, or a consumer without one
    unsigned aspects = 0;
    Place from = no_place;  ///< where the slice starts, unless a record or needed fault is earlier
    Place until = no_place;
    std::set<std::int32_t> needed_faults;
    /// The harm also occurs without these, so nothing that they did is a reason for it.
    std::set<std::int32_t> irrelevant_faults;
    /// The event at which an invariant was violated, and what was found.
    std::optional<std::pair<Place, std::string>> violation;
    std::set<trace::EventId> decisive;  ///< events to include in any case
    Place failed_at = no_place;         ///< nothing after a failed send is a reason for it
};

/// Something that decided the fate of a record.
struct Fact {
    static constexpr std::int32_t weight_max = 4;  ///< no summary makes sense without it
    Place place = 0;
    std::int32_t weight = 1;  ///< 1: background; 2: a step toward the harm; 3: the deciding step
    Statement statement;
    std::vector<trace::EventId> events;
    std::optional<std::int32_t> awaited_fault = std::nullopt;  ///< behind one of the main waits
    std::vector<std::int32_t> roots = {};                      ///< of a wait: all faults behind it
    std::optional<Message> message = std::nullopt;
    bool is_side_wait = false;  ///< short, or within a longer one: no part of a summary
    bool is_covered = false;    ///< a wait that added no time
};

struct Slice {
    Trail trail;
    std::vector<Sentence> steps;
    std::vector<Fact> facts;  ///< in trace order
    std::set<trace::Partition> partitions;
    std::set<trace::Name> nodes;  ///< whose events belong to the slice
    Place from = 0, until = 0;
    /// The first record's send failed, and no request can have written it.
    bool failed_for_certain = false;
    /// The life of the first transaction in the slice that timed out, as a wait of its producer.
    std::optional<cause::Stall> timed_out = std::nullopt;
};

Slice make_slice(TraceReader& reader, const Words& words, const Focus& focus);

}  // namespace brokerscope::sim::narrative
