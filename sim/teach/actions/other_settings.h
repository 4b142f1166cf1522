#pragma once
// The same run from its beginning with one thing otherwise: one more broker, another `acks`. What
// can be chosen for a thing of the picture, and the run that comes of it.
//
// Only what makes another run is offered: never the value that it has, and never one that the
// scenario would be refused with.

#include "sim/session/recording.h"

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

struct OtherSetting {
    std::string id;  ///< unique in its list: `shop.acks=1`
    scenario::Text title;
    std::vector<std::string> sets;  ///< `PATH=VALUE`
};

/// For an entity as `acts_on` has it; "": for all.
std::vector<OtherSetting> other_settings(std::string_view entity, const Recording& recording);

/// The recording's scenario, acts and seed under `sets`. Null if they are refused or `go_on` says
/// no.
std::shared_ptr<const Recording> with_settings(const Recording& recording,
                                               const std::vector<std::string>& sets,
                                               const std::function<bool()>& go_on = {});

/// Runs `other` with the actions that a user took in `acted`, at the same times. Null if one of
/// them is not valid there, or if `go_on` said no.
std::shared_ptr<const Recording> with_actions_of(const Recording& acted, scenario::Scenario other,
                                                 const std::function<bool()>& go_on = {});

}  // namespace brokerscope::sim
