#pragma once
// The Problems panel of a run, as gui/web/problems.ts shows it.

#include "sim/pages/page.h"
#include "sim/screen/problems/problems.h"

namespace brokerscope::sim::web {

Json problems_json(const Problems& problems, std::string_view language);

}  // namespace brokerscope::sim::web
