#pragma once
// How a kind of fault becomes an explicit fault at one step.

#include "sim/search/fault_search/failure_limit.h"
#include "sim/search/fault_search/fault_kinds.h"
#include "sim/search/fault_search/protocol_steps.h"

#include <optional>
#include <string>

namespace brokerscope::sim {

/// The details of a fault that its kind leaves open.
struct FaultDetails {
    core::Duration duration;
    std::size_t pick = 0;           ///< chooses among equal targets
    bool keeps_some_pages = false;  ///< in a power loss
};

/// What is known about a run when a step occurs.
struct StepContext {
    const scenario::Scenario& scenario;
    const core::trace::NameTable& names;
    const FailureLimit& limit;
};

/// The fault's keys without its trigger, such as `do: {crash: broker-1}, for: 13s`. Nothing if the
/// kind does not apply at this step or would exceed its model's limit.
std::optional<std::string> action_at(const StepOccurrence& occurrence, const FaultKind& kind,
                                     const FaultDetails& details, const StepContext& context);

/// The values of `pick` that give a fault, each another one.
std::vector<std::size_t> picks_at(const StepOccurrence& occurrence, const FaultKind& kind,
                                  const StepContext& context);

}  // namespace brokerscope::sim
