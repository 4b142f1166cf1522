#include "sim/teach/actions/other_variant.h"

#include "sim/scenario/load.h"
#include "sim/scenario/writer.h"

#include <utility>

namespace brokerscope::sim {

namespace {

/// An action is pinned to the number of an input in its own run. Another run numbers its inputs
/// differently, so there only the time can count.
void unpin(scenario::Scenario& scenario) {
    for (scenario::Fault& fault : scenario.faults)
        if (auto* at = std::get_if<scenario::AtInstant>(&fault.trigger)) at->step.reset();
}

}  // namespace

std::shared_ptr<const Recording> with_actions_of(const Recording& acted, scenario::Scenario other,
                                                 const std::function<bool()>& go_on) {
    other.faults.insert(other.faults.end(), acted.edits().begin(), acted.edits().end());
    // Loading checks that the nodes which the actions name exist here too.
    auto checked = scenario::load(scenario::to_yaml(other), "the same run",
                                  {.variant = {}, .sets = {}, .seed = other.seed});
    if (!checked) return nullptr;
    unpin(*checked);
    checked->variant = other.variant;
    checked->variants = other.variants;
    return Recording::make(std::move(*checked), {}, go_on);
}

}  // namespace brokerscope::sim
