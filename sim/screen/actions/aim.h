#pragma once
// What the tools above the stage do in a recording, at the cursor.

#include "sim/picture/stage/options.h"
#include "sim/screen/actions/acts.h"
#include "sim/session/recording.h"

namespace brokerscope::sim {

/// Why an action with this word (`lose`) is refused on an entity; empty: it is not.
using ActionRule = std::function<scenario::Text(std::string_view act, std::string_view entity)>;

/// The rule for the recording of real clients, which would have reacted to an action.
scenario::Text refuse_in_the_past(std::string_view act, std::string_view entity);

struct Aim {
    /// `acts_on`, under the rule.
    std::vector<Act> acts(std::string_view entity) const;
    /// The entity whose actions a click on `entity` offers.
    std::string target(const std::string& entity) const;
    /// What the tool does to `entity`, as an act with one choice. Nothing: it is not a target.
    std::optional<Act> act(stage::Tool tool, std::string_view entity) const;
    /// With the nodes that its tool can be used on now.
    stage::Options with_targets(stage::Options options) const;

    const Recording& recording;
    const ClusterView& view;
    ActionRule rule = {};
};

/// The buttons of a challenge that allows the actions with these words.
std::vector<stage::Tool> tools_for(std::span<const std::string> allowed);

}  // namespace brokerscope::sim
