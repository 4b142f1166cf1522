#pragma once
// When each record came to its end. Most ends show only in the final logs, but a picture must show
// them from the moment when they happened, and no earlier.
//
// `no_event` means that only the end of the run shows it. In a run that is still going on, such a
// record has no end yet.

#include "sim/events/record_id.h"
#include "sim/judge/account/listing.h"
#include "sim/judge/check/effect_sources.h"

namespace brokerscope::sim {

inline RecordId id_of(const ClientHistory& history, RecordSlot record) {
    if (!record) return {};
    return {history.clients()[record.client].name, trace::RecordNumber{record.n}};
}

class DecidingEvents {
public:
    /// `listing` outlives it.
    explicit DecidingEvents(const Listing& listing);

    struct Place {
        PartitionIndex partition = 0;
        core::Offset offset{-1};
    };
    /// Of its first copy, or else of its last write. Pre: the record got into a batch.
    Place place_of(RecordSlot record) const;
    /// The last write of the record at that place; null if there is none.
    const LeaderWrite* write_at(RecordSlot record, Place place) const;

    trace::EventId readable(RecordSlot record) const;
    trace::EventId written_again(RecordSlot record) const;
    /// Of a case of `dup-log` or `order-log`.
    trace::EventId written(PartitionIndex partition, const CheckResult::Case& one) const;
    trace::EventId withdrawn(RecordSlot record) const;

    struct Decision {
        trace::EventId event = trace::no_event;
        trace::Name node = {};  ///< the consumer that had the record or went past it
        bool is_found = false;  ///< `lost-effect` or `lost-delivery` counts it
    };
    /// For every end without a delivery.
    Decision undelivered(RecordSlot record, RecordEnd end, const ReaderEnds* worker) const;
    /// The same for a record that has a row in its application's database, and was never sent.
    trace::EventId of_row(RecordId record, std::string_view topic, RecordEnd end) const;

private:
    struct Skip {
        PartitionIndex partition = 0;
        const CheckResult::Case* found = nullptr;
    };
    void note_failures();
    void note_skips();
    void note_removals();
    trace::EventId lost(RecordSlot record) const;
    trace::EventId failed(RecordSlot record) const;
    trace::EventId process_ended(trace::Name node, trace::EventId since) const;
    trace::EventId removed(RecordSlot record, RecordEnd end) const;
    Decision skipped(const Scope& scope, RecordEnd end, Skip skip) const;
    trace::EventId passed_after(const Scope& scope, Skip skip, trace::EventId written) const;
    bool has_share_state(const ScopeState::PartitionProgress& progress, Skip skip,
                         trace::EventId written) const;
    trace::EventId dropped_by_all(const ScopeState::PartitionProgress& progress,
                                  core::Offset offset, trace::EventId written,
                                  trace::EventId last_poll) const;

    const Listing& listing_;
    const RunRecord& run_;
    const ClientHistory& history_;
    const Evidence& evidence_;
    std::map<RecordSlot, trace::EventId> failures_, dropped_requests_, aborts_, expirations_;
    std::map<RecordSlot, trace::EventId> duplicates_;  ///< by origin
    /// By reader, scope and origin.
    std::map<std::tuple<std::string_view, std::string_view, RecordSlot>, Skip> skips_;
};

}  // namespace brokerscope::sim
