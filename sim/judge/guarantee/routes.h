#pragma once
// What the settings guarantee along the whole way of a record: from its producer, through topics
// and processors, to a side effect or to a log that nobody reads.

#include "sim/judge/guarantee/terms.h"

#include <vector>

namespace brokerscope::sim {

/// A requirement that the settings do not meet.
struct SettingsGap {
    Check check;  ///< that it leaves open
    std::string_view because;
    std::string subject;
    /// It only lets old records take effect again. That leaves a key outdated only if another
    /// member has taken over.
    bool needs_second_member = false;
};

/// Those that the scenario names, and the default if some route falls under it. Without `none`.
std::vector<scenario::ExpectedGuarantee> guarantees_in_force(const Terms& terms);
/// The gaps on the routes that this guarantee is asked of, the most basic one first.
std::vector<SettingsGap> gaps_of(const Terms& terms, const scenario::ExpectedGuarantee& guarantee);
/// The same for a check with a scope, as in `expect`.
std::vector<SettingsGap> gaps_of(const Terms& terms, Check check, std::string_view scope);
/// Given if there is no gap.
Promise promise_of(const std::vector<SettingsGap>& gaps);

/// Keeps the gaps that the scenario's `fault_models` can open, and that its `expect` does not
/// accept.
std::vector<SettingsGap> open_in_search(const Terms& terms, std::vector<SettingsGap> gaps);
/// The check whose expectation accepts what a gap allows.
Check accepted_by(const SettingsGap& gap);

}  // namespace brokerscope::sim
