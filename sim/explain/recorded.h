#pragma once
// `explain` for a run that has ended, as everything that shows an answer asks for it.

#include "sim/explain/explanation.h"
#include "sim/session/recording.h"

namespace brokerscope::sim {

/// `reruns` and `variants` are as in `Explainable`.
std::expected<Explanation, std::string> explain(
    const Recording& recording, const Question& question,
    const std::optional<cause::Reruns>& reruns = {},
    const std::vector<scenario::Scenario>& variants = {});

}  // namespace brokerscope::sim
