#pragma once
// What went wrong in a run: each problem with its cause, its steps and the fix that a rerun has
// tested. A run without problems shows its summary.

#include "sim/language/speech.h"
#include "sim/screen/page/page.h"
#include "sim/screen/problems/problems.h"

namespace brokerscope::sim::ui {

/// What only the front end knows, because it does the work that takes time.
struct ProblemsState {
    trace::EventId now = trace::no_event;  ///< at the cursor
    /// It is listing the problems, diagnosing the open one, or running its fix.
    bool is_busy = false;
    int reruns = 0;  ///< of the diagnosis so far
    bool was_canceled = false;
    /// The run has no action or change, so the scenario's summary describes it.
    bool is_original = true;
    std::string applied = {};  ///< the result of the fix that this run has
};

/// `problems` is null while they are being listed, and if they may not be shown.
Block problems_page(const Recording& run, const Problems* problems, const ProblemsState& state,
                    const Speech& say);

}  // namespace brokerscope::sim::ui
