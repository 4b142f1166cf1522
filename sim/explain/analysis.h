#pragma once
// The four stages of an explanation, as plain values. Each stage reads only those before it, and
// none of them sees the text that is made from their results.

#include "sim/explain/explanation.h"
#include "sim/explain/history/history.h"
#include "sim/explain/remedy/fixes.h"

#include <memory>

namespace brokerscope::sim::narrative {

/// A rerun of the original without one fault or client.
struct Removal {
    cause::Faults faults = {};
    std::optional<cause::Setting> setting = {};
    cause::Options options = {};
    const cause::Outcome* outcome = nullptr;  ///< null: it could not be run
};

struct Analysis {
    cause::Harm harm;
    /// Owns the outcomes below. Null without reruns.
    std::unique_ptr<cause::Lab> lab = {};
    bool has_causes = false;  ///< stage 1 has run
    cause::Causes causes = {};
    Example example = {};
    History history = {};
    /// Those of `causes.settings` that the history or a remedy points to, and that the original run
    /// needs too. The others may only shift the timing.
    std::vector<cause::Setting> settings = {};
    std::vector<Removal> removals = {};
    cause::Fixes fixes = {};
    /// Without reruns: the changes that they would have tried, in that order.
    cause::Changes untested = {};
};

/// All arguments outlive the result. With `is_brief`, it skips the reruns that only the full
/// explanation shows.
Analysis analyze(const Explainable& what, const Evidence& run,
                 const cause::ScenarioSettings& settings, const cause::Reruns& reruns,
                 const cause::Rerun& original, const cause::Harm& harm, bool is_brief);

}  // namespace brokerscope::sim::narrative
