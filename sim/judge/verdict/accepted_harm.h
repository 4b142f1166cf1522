#pragma once
// The harm that a scenario accepts next to a guarantee, as in `dup-log: {probe: ">= 0"}`. It is
// excluded record by record, so that it cannot hide harm to another record.

#include "sim/judge/verdict/report.h"
#include "sim/judge/verdict/scope_filter.h"

namespace brokerscope::sim {

class AcceptedHarm {
public:
    /// All arguments outlive it. Pre: `report` has its checks and its account.
    AcceptedHarm(const scenario::Scenario& scenario, const RunFacts& facts, const Report& report)
        : scenario_(scenario), facts_(facts), report_(report) {}

    /// The records of `flaw` that no expectation accepts. Adds to `used` the checks whose
    /// expectations accept some.
    CountedRecords rest_of(const EffectEntry& effect, const EffectEntry::Flaw& flaw,
                           std::set<std::string>& used) const;

private:
    struct Acceptance {
        Check check;
        std::vector<ScopeFilter> scopes = {};
        std::vector<ScopeFilter> unlimited = {};  ///< those that accept any number
        RecordSet counted = {};                   ///< the business records of their violations
        std::set<std::string_view> senders = {};  ///< of all records of those violations
    };
    Acceptance acceptance_by(Check check, const EffectEntry& effect,
                             const EffectEntry::Flaw& flaw) const;
    bool covers_sender(const Acceptance& acceptance, const EffectEntry& effect,
                       const EffectEntry::Flaw& flaw, std::string_view sender) const;
    bool has_no_check(const EffectEntry& effect, const EffectEntry::Flaw& flaw,
                      std::string_view sender, std::int64_t number) const;

    const scenario::Scenario& scenario_;
    const RunFacts& facts_;
    const Report& report_;
};

}  // namespace brokerscope::sim
