#pragma once
// The reassignments, racks and follower reads of a random scenario. Internal to this folder.
//
// It has its own dice, so a seed without these gives the same scenario as it would without this.

#include "sim/search/generate/cast.h"
#include "sim/search/generate/flow_entries.h"

#include <cstdint>
#include <string>

namespace brokerscope::sim {

class OrdinaryPlacement {
public:
    /// `cast` outlives it.
    OrdinaryPlacement(std::uint64_t seed, const Cast& cast)
        : dice_(seed, "placement"), cast_(cast) {}

    /// The value of `brokers`. With racks, adds the replica selector to `config`.
    std::string write_brokers(FlowEntries& config);
    void add_to_consumer(FlowEntries& config);
    /// Adds reassignments to the section `faults`.
    std::string write_faults(std::string faults);

private:
    std::string write_move(std::int64_t time, const std::string& partition,
                           const Cast::Topic& topic);

    Dice dice_;
    const Cast& cast_;
    bool has_racks_ = false;
};

}  // namespace brokerscope::sim
