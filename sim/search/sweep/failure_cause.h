#pragma once
// Why a run failed, in a form that runs with the same cause have in common.

#include "sim/scenario/scenario.h"

#include <string>
#include <string_view>

namespace brokerscope::sim {

struct FailureCause {
    /// The harm and its decisive mechanism: `lost-acked leader-alone`. Empty: it is not known.
    std::string id = {};
    /// The first two sentences of the plain answer. They are about this one run.
    std::string headline = {}, reason = {};
    friend bool operator==(const FailureCause&, const FailureCause&) = default;
};

/// Runs the scenario with a trace, and explains its worst harm from that trace alone. That costs a
/// few runs, whereas `explain` reruns a scenario dozens of times.
FailureCause cause_of_failure(const scenario::Scenario& scenario, std::string_view language);

}  // namespace brokerscope::sim
