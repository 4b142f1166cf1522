#pragma once
// A user's actions in another variant of the scenario.

#include "sim/session/recording.h"

#include <functional>
#include <memory>

namespace brokerscope::sim {

/// Runs `other` with the actions that a user took in `acted`. Null if one of
/// them is not valid there, or if `go_on` said no.
std::shared_ptr<const Recording> with_actions_of(const Recording& acted, scenario::Scenario other,
                                                 const std::function<bool()>& go_on = {});

}  // namespace brokerscope::sim
