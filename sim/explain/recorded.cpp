#include "sim/explain/recorded.h"

#include "sim/run/guests/acts_from_outside.h"

namespace brokerscope::sim {

std::expected<Explanation, std::string> explain(const Recording& recording,
                                                const Question& question,
                                                const std::optional<cause::Reruns>& reruns,
                                                const std::vector<scenario::Scenario>& variants) {
    TraceReader reader(recording.store());
    const scenario::Scenario whole = with_acts(recording.scenario());
    return explain({.reader = reader,
                    .graph = recording.graph(),
                    .report = recording.report(),
                    .scenario = whole,
                    .variants = variants,
                    .reruns = reruns ? &*reruns : nullptr,
                    .program = recording.program()},
                   question);
}

}  // namespace brokerscope::sim
