#pragma once
// The controls that change the cluster, by their IDs.

#include "sim/screen/sandbox/controls/view_state.h"

#include <array>
#include <optional>
#include <string_view>

namespace brokerscope::sim::sandbox {

/// What a control such as `acks:all` or `brokers:+` asks for now. Nothing: it is another control.
std::optional<Command> command_of(std::string_view control, const Deployment& deployment,
                                  const ViewState& state);
Command command_of(Tool tool, std::string_view node);

/// The topic and the group that are chosen, or the last ones if those are gone.
std::size_t shown_topic(const Deployment& deployment, const ViewState& state);
std::size_t chosen_group(const Topic& topic, const ViewState& state);

}  // namespace brokerscope::sim::sandbox
