#pragma once
// How a command that ran something tells how it came out.

#include "sim/cli/command.h"
#include "sim/tell/report/report_text.h"

#include <string_view>

namespace brokerscope::sim::cli {

int exit_code(const Report& report);
/// With `quiet` only what is not as it should be, a line each; with `json` all is told at the end.
void tell(const Common& common, const Report& report, std::string_view before,
          const ReportNotes& notes = {});

}  // namespace brokerscope::sim::cli
