#pragma once
// The events that a history is chosen from: the life of a record, and the state changes of a run.

#include "sim/judge/trace/causes/causal_graph.h"

#include <functional>
#include <span>
#include <vector>

namespace brokerscope::sim::narrative {

/// An event, with the fields by which it is looked up. Those that it lacks are empty.
struct Moment {
    Place place = no_place;
    trace::Event event;
    trace::Partition partition = {};
    trace::Name group = {};
    trace::Name client = {};  ///< whom it is about; by default, where it happened
    core::ErrorCode error = core::ErrorCode::none;
    core::Offset offset{-1};  ///< in a life: of that record

    core::Instant time() const { return event.time; }
    template <class... Facts>
    bool is() const {
        return (std::holds_alternative<Facts>(event.payload) || ...);
    }
    template <class Fact>
    const Fact* as() const {
        return std::get_if<Fact>(&event.payload);
    }
    template <class Fact>
    const Fact& get() const {
        return std::get<Fact>(event.payload);
    }
    bool is_write() const;  ///< by a leader
};
/// In trace order.
using Moments = std::span<const Moment>;
using MomentTest = std::function<bool(const Moment&)>;

Moment moment_at(TraceReader& reader, Place place);

/// Those from `from` to `until`, both included.
Moments between(Moments all, Place from, Place until = no_place);
/// These return null if there is none.
const Moment* first_where(Moments all, const MomentTest& test);
const Moment* last_where(Moments all, const MomentTest& test);
template <class... Facts>
const Moment* first(Moments all, const MomentTest& test = {}) {
    return first_where(
        all, [&](const Moment& one) { return one.is<Facts...>() && (!test || test(one)); });
}
template <class... Facts>
const Moment* last(Moments all, const MomentTest& test = {}) {
    return last_where(
        all, [&](const Moment& one) { return one.is<Facts...>() && (!test || test(one)); });
}

/// `TraceIndex::life_of`, with the record's offset in each event that shows one.
std::vector<Moment> life_of(TraceReader& reader, const TraceIndex& index, RecordId record);

/// Faults, crashes, elections, rebalances, commits, transactions and errors, up to the final read.
std::vector<Moment> state_changes(TraceReader& reader);

}  // namespace brokerscope::sim::narrative
