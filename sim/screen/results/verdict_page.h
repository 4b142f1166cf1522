#pragma once
// What was expected of a run and what was found: a row for each check, count and metric that the
// scenario names, each invariant that broke, and each fault that had no effect.

#include "sim/language/speech.h"
#include "sim/screen/page/page.h"
#include "sim/session/recording.h"

#include <optional>

namespace brokerscope::sim::ui {

struct VerdictRow {
    std::string name;
    std::string expected;
    std::string found;
    bool holds = true;
    std::string result;  ///< if it is more than passed or failed
    std::string reason;  ///< why it was not judged, or is not guaranteed
    std::string witness;
    std::vector<std::string> records;  ///< that were harmed, such as `shop/3`
    std::string check;                 ///< to explain; empty: the most important one
    trace::EventId event = trace::no_event;
};

/// The failures come first. None for a truncated trace.
std::vector<VerdictRow> verdict_rows(const Recording& run, const Speech& say);

/// `current` is the selected row, whose reason is shown in full.
Block verdict_page(const Recording& run, std::optional<std::size_t> current, const Speech& say);

/// While the verdict would give away the end of the run.
Block withheld_verdict_page(const Speech& say);

}  // namespace brokerscope::sim::ui
