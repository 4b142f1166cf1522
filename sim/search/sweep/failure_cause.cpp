#include "sim/search/sweep/failure_cause.h"

#include "core/base/printable.h"
#include "sim/explain/recorded.h"

namespace brokerscope::sim {

FailureCause cause_of_failure(const scenario::Scenario& scenario, std::string_view language) {
    const auto told =
        explain(*Recording::make(scenario), {.language = std::string(language), .is_brief = true});
    if (!told || told->check.empty()) return {};
    const PlainAnswer& answer = told->answer;
    // Without a mechanism, the answer only guesses at a fault, which differs from run to run.
    if (answer.mechanism.empty()) return {told->measure, core::printable(answer.headline)};
    return {told->measure + ' ' + answer.mechanism, core::printable(answer.headline),
            core::printable(answer.cause)};
}

}  // namespace brokerscope::sim
