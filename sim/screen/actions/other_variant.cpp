#include "sim/screen/actions/other_variant.h"

#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace brokerscope::sim {

std::shared_ptr<const Recording> with_actions_of(const Recording& acted, scenario::Scenario other,
                                                 const std::function<bool()>& go_on) {
    std::ranges::move(acted.portable_edits(), std::back_inserter(other.faults));
    // Loading checks that the nodes which the actions name exist here too.
    auto checked = scenario::load(scenario::to_yaml(other), "the same run",
                                  {.variant = {}, .sets = {}, .seed = other.seed});
    if (!checked) return nullptr;
    checked->variant = other.variant;
    checked->variants = other.variants;
    return Recording::make(std::move(*checked), {}, go_on);
}

}  // namespace brokerscope::sim
