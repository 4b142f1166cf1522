#pragma once
// What the viewer shows of a sandbox: one topic with the clients that are deployed now.

#include "sim/picture/stage/options.h"
#include "sim/screen/sandbox/controls/view_state.h"
#include "sim/screen/sandbox/model/sandbox.h"

namespace brokerscope::sim::sandbox {

/// `options` are those of the viewer.
stage::Options staged(stage::Options options, const Sandbox& sandbox, const ViewState& state,
                      std::string_view language);

/// Null: none is shown, or it has not happened yet.
const Harm* shown_harm(const ViewState& state, const Sandbox& sandbox);

}  // namespace brokerscope::sim::sandbox
