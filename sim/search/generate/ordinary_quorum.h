#pragma once
// The controller quorum of a random scenario, and the faults aimed at it. Internal to this folder.
//
// It has its own dice, so a seed without a quorum gives the same scenario as it would without this.

#include "sim/search/generate/cast.h"
#include "sim/search/generate/flow_entries.h"

#include <cstdint>
#include <string>

namespace brokerscope::sim {

class OrdinaryQuorum {
public:
    /// `cast` outlives it.
    OrdinaryQuorum(std::uint64_t seed, const Cast& cast) : dice_(seed, "quorum"), cast_(cast) {}

    /// The line `controllers`, or nothing for a single one. Adds the quorum's settings to `config`.
    std::string write_cluster(FlowEntries& config);
    /// Aims the `faults` on the single controller at the active one, and adds faults on the quorum.
    std::string write_faults(std::string faults);

private:
    std::string write_incident(std::int64_t time);

    Dice dice_;
    const Cast& cast_;
    std::int64_t voters_ = 1;
};

}  // namespace brokerscope::sim
