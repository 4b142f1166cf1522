#pragma once
// Whether replicas had to converge by the end of a run.

#include "sim/events/impairments.h"
#include "sim/judge/invariant/invariants.h"
#include "sim/scenario/scenario.h"

namespace brokerscope::sim {

/// Checks Q-conv when the audit starts, unless the run did not settle or a server is impaired.
void judge_convergence(const scenario::Scenario& scenario, const Impairments& impairments,
                       const trace::NameTable& names, trace::EventId audit, core::Instant time,
                       Invariants& invariants);

}  // namespace brokerscope::sim
