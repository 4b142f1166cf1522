#pragma once
// What a run's settings guarantee and what they do not, with the setting that decides it, a
// scenario in which such a guarantee breaks, and what the settings cost.

#include "sim/language/speech.h"
#include "sim/screen/page/page.h"
#include "sim/session/recording.h"

namespace brokerscope::sim::ui {

/// Without `shows_results`, it omits the run's metrics, which would give away its end.
Block guarantees_page(const Recording& run, bool shows_results, const Speech& say);

/// `10 ms`, `1.5 s`, `250 µs`: in the greatest unit that needs no more than three digits.
std::string rounded_duration(core::Duration duration);

}  // namespace brokerscope::sim::ui
