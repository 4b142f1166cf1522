#pragma once
// What a seed draws for its storm: kinds of fault, their rates and their durations.
//
// Each storm leaves out most kinds ("swarm testing", Groce et al. 2012). With all of them at once,
// the cluster would only be down, and nothing can go wrong with records that it never accepts.

#include "sim/search/fault_search/aimed_plans.h"
#include "sim/search/generate/dice.h"

namespace brokerscope::sim {

struct StormStyle {
    /// The faults of one kind.
    struct Stream {
        std::size_t kind = 0;
        core::Duration usual;  ///< how long they last
        core::Duration mean_gap;

        FaultDetails draw_details(Dice& dice) const;
    };

    std::vector<Stream> streams;
    /// After so many faults, the storm waits for an acknowledgment, or for the cluster to recover.
    std::int64_t faults_per_stall = 0, faults_per_outage = 0;
    /// The mean gap between a stream's faults at random times, in its own mean gaps.
    std::int64_t calm = 1;
    /// Most storms let the clients start first.
    bool waits_for_traffic = true;
};

StormStyle draw_storm_style(const AimedPlans& plans, core::Duration length, Dice& dice);

}  // namespace brokerscope::sim
