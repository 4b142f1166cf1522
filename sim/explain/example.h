#pragma once
// Stage 2 of an explanation: the one record, or the one wait, that stands for a harm.

#include "sim/explain/history/chronicle.h"
#include "sim/explain/rerun/causes.h"
#include "sim/explain/text/words.h"
#include "sim/judge/view/view_timeline.h"

namespace brokerscope::sim::narrative {

/// A finished run. All of it outlives the object.
struct Evidence {
    TraceReader& reader;
    const CausalGraph& graph;
    const scenario::Scenario& scenario;
    std::vector<Moment> changes = state_changes(reader);
    mutable std::optional<ViewTimeline> views = std::nullopt;  ///< made for the first role

    std::vector<Moment> life(RecordId record) const {
        return life_of(reader, graph.index(), record);
    }
    std::string text(trace::Name name) const { return std::string(reader.names().text(name)); }
    /// Empty if the run never used it.
    trace::Name name(std::string_view text) const;
    trace::Partition partition(std::string_view text) const;
    const scenario::Client* client(trace::Name node) const {
        return scenario.client(reader.names().text(node));
    }
    /// Did the process at which this happened exit at the same instant?
    bool ends_process(const Moment& moment) const;
    /// What a fault did, with the nodes that had the roles that it names.
    std::string action_text(const Moment& firing, const Words& words,
                            Words::Form form = Words::Form::noun) const;
    /// The last event before the final read.
    Place end() const;
};

struct Example {
    cause::Symptoms symptoms = 0;        ///< that it may have
    CheckRow::Seen seen = {};            ///< as the report describes it
    std::vector<RecordId> records = {};  ///< one, a pair, or none
    trace::Partition partition = {};
    std::string reader = {};      ///< the group, or the consumer without one
    trace::Name client = {};      ///< the producer, or the application that stopped
    Place witness = no_place;     ///< the event that shows the harm
    Place waits_from = no_place;  ///< if it is a wait, which lasts until `witness`
    bool spans_groups = false;    ///< the harm is to an effect that several readers share
    bool is_write_cycle = false;
};

/// Prefers a record that also has the harm with only the needed faults, and not without them.
Example choose_example(const Evidence& run, const cause::Harm& harm, const cause::Outcome& original,
                       const cause::Causes& causes);

}  // namespace brokerscope::sim::narrative
