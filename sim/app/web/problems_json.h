#pragma once
// The Problems panel of a run, as gui/web/problems.ts shows it.

#include "sim/app/web/page.h"
#include "sim/teach/problems/problems.h"

namespace brokerscope::sim::web {

Json problems_json(const Problems& problems, std::string_view language);

}  // namespace brokerscope::sim::web
