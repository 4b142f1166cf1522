#pragma once
// `audit` for the web app.

#include "sim/pages/page.h"

namespace brokerscope::sim::web {

/// The request has `files`, each with a `name` and a `text`. Without `isFull`, only the
/// fault model `one-broker` is searched.
Reply audit_files(const Json& request, const Context& context);

}  // namespace brokerscope::sim::web
