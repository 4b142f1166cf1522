#pragma once
// Why a fault had no effect: what its trigger waited for, or that it found nothing to act on.

#include "sim/explain/explanation.h"
#include "sim/explain/text/words.h"

namespace brokerscope::sim::narrative {

/// One sentence for each such fault.
std::vector<Sentence> explain_vacuous_faults(const Explainable& what, const Words& words);

}  // namespace brokerscope::sim::narrative
