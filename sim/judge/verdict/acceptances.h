#pragma once
// Which records an expectation accepts: those that it counts, and no others, so that one accepted
// loss cannot hide another.

#include "sim/judge/verdict/report.h"
#include "sim/judge/verdict/scope_filter.h"

#include <functional>

namespace brokerscope::sim {

class Acceptances {
public:
    /// All arguments outlive it. Pre: `report` has its checks, its counts and its account.
    Acceptances(const scenario::Scenario& scenario, const RunFacts& facts, const Report& report)
        : scenario_(scenario), facts_(facts), report_(report) {}

    /// Removes from `records`, which are some of those of `flaw`, the ones that the scenario's
    /// expectations for `key` accept. Returns whether there were any.
    bool remove_accepted(std::string_view key, const EffectEntry& effect,
                         const EffectEntry::Flaw& flaw, CountedRecords& records) const;
    /// Would an expectation for `key`, without a scope, accept all of `records`?
    bool could_accept(std::string_view key, const EffectEntry& effect,
                      const EffectEntry::Flaw& flaw, CountedRecords records) const;

    /// Does an expectation that holds count violations of this kind?
    bool accepts(Check check, const CheckResult::Kind& kind) const;
    /// Is it about a reader or a topic through which records get to the effect?
    bool is_on_the_way(const CheckResult::Kind& kind, const EffectEntry& effect) const;

private:
    using Selects = std::function<bool(const CheckResult::Kind&)>;
    bool remove_counted(Check check, const Selects& selects, const EffectEntry& effect,
                        const EffectEntry::Flaw& flaw, CountedRecords& records) const;
    bool remove_by_count(std::string_view key, CountedRecords& records) const;
    bool is_same_harm(Check check, const CheckResult::Kind& kind, const EffectEntry& effect,
                      const EffectEntry::Flaw& flaw) const;

    const scenario::Scenario& scenario_;
    const RunFacts& facts_;
    const Report& report_;
};

/// The failed sends that `failed` counts although no client was told of a definite failure: those
/// that timed out or were aborted, and were never delivered.
std::int64_t other_failed_sends(const scenario::Scenario& scenario, const RunFacts& facts);

}  // namespace brokerscope::sim
