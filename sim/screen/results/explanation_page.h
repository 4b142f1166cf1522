#pragma once
// The whole explanation of a finding: its timeline, the reruns, and Kafka's logs and metrics. Each
// time is a link to its event.

#include "sim/language/speech.h"
#include "sim/screen/page/page.h"
#include "sim/session/recording.h"

namespace brokerscope::sim::ui {

/// Reruns the scenario, which takes seconds; safe on any thread. `check` is as in `Question`, and
/// `variants` are tried as fixes. If there is no such check, the page says so.
Block explanation_page(const Recording& run, const std::string& check,
                       const std::vector<scenario::Scenario>& variants, const std::string& language,
                       const std::function<bool()>& go_on);

/// What `brokerscope run` prints. Without `shows_results`, it only says when that appears.
Block report_page(const Recording& run, bool shows_results, const Speech& say);

/// The other variants of the library's scenario that has the same ID.
std::vector<scenario::Scenario> library_variants(const scenario::Scenario& story);

}  // namespace brokerscope::sim::ui
