#pragma once
// The sandbox as a page: it passes presses and time to sim/screen/sandbox/controls, and serves its
// requests.

#include "sim/pages/page.h"

#include <memory>

namespace brokerscope::sim::web {

/// `place` is `{sandbox: SCRIPT, at, live}`; an empty script is the default cluster, running.
Result<std::unique_ptr<Page>> open_sandbox(const Json& place, const Context& context);
/// Null: this text is not a saved sandbox.
std::unique_ptr<Page> open_saved_sandbox(std::string_view file, const Context& context);

}  // namespace brokerscope::sim::web
