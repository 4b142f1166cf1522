#pragma once
// `explain` and `audit` for the web app.

#include "sim/pages/page.h"
#include "sim/session/recording.h"

#include <vector>

namespace brokerscope::sim::web {

/// The request may name a `check` or a `record`. `variants` are the scenario's other forms.
Reply explain_run(const Recording& recording, const std::vector<scenario::Scenario>& variants,
                  const Json& request, const Context& context);

/// The request has `files`, each with a `name` and a `text`. Without `isFull`, only the
/// fault model `one-broker` is searched.
Reply audit_files(const Json& request, const Context& context);

}  // namespace brokerscope::sim::web
