#pragma once
// Explains a scenario or a trace file, with reruns on all cores.

#include "sim/cli/command.h"
#include "sim/explain/explanation.h"
#include "sim/session/recording.h"

#include <expected>
#include <memory>

namespace brokerscope::sim::cli {

struct ExplainedRun {
    std::shared_ptr<const Recording> recording;
    Explanation explanation;
    bool is_from_trace = false;
};

/// Prints an error and returns the exit code if the input or the question is bad.
std::expected<ExplainedRun, Exit> explain_choice(const Common& common, const ScenarioChoice& choice,
                                                 const Question& question);

}  // namespace brokerscope::sim::cli
