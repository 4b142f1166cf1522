#pragma once
// Stage 2 of an explanation: the one record, or the one wait, that stands for a harm.

#include "sim/experiment/explain/chronicle.h"
#include "sim/experiment/rerun/causes.h"

namespace brokerscope::sim::narrative {

/// A finished run. All of it outlives the object.
struct Evidence {
    TraceReader& reader;
    const CausalGraph& graph;
    const scenario::Scenario& scenario;
    std::vector<Moment> changes = state_changes(reader);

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
};

/// Prefers a record that also has the harm with only the needed faults, and not without them.
Example choose_example(const Evidence& run, const cause::Harm& harm, const cause::Outcome& original,
                       const cause::Causes& causes);

}  // namespace brokerscope::sim::narrative
