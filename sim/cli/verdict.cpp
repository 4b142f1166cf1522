#include "sim/cli/verdict.h"

#include <string>

namespace brokerscope::sim::cli {

int exit_code(const Report& report) {
    switch (report.verdict) {
        case RunVerdict::as_expected: return exit_ok;
        case RunVerdict::incomplete:
        case RunVerdict::not_as_expected:
        case RunVerdict::inconclusive:
        case RunVerdict::vacuous: return exit_not_as_expected;
        case RunVerdict::invariant_broken: return exit_broken;
    }
    UNREACHABLE("a verdict without an exit code");
}

void tell(const Common& common, const Report& report, std::string_view before,
          const ReportNotes& notes) {
    if (common.json) return;
    if (!common.quiet)
        print(std::string(before) +
              to_text(report, common.language, common.colour, common.verbose, notes));
    else if (exit_code(report) != exit_ok)
        complain(to_line(report, common.language));
}

}  // namespace brokerscope::sim::cli
