// Tries changes through `Explainable::try_out`, for a caller that supplies no `reruns`.

#include "sim/experiment/explain/experiments.h"

namespace brokerscope::sim {

cause::Preventions narrative::try_changes_by_callback(const Findings& findings,
                                                      const cause::Harm& harm) {
    constexpr std::size_t attempts_max = 12;
    cause::Preventions found;
    for (cause::Change& change :
         cause::changes_for(findings.what.scenario, findings.outcome, harm)) {
        // A report does not show stalls.
        if (harm.stall || found.fixes.size() + found.others.size() == attempts_max) break;
        std::vector<std::string> sets;
        sets.reserve(change.settings.size());
        for (const cause::Setting& setting : change.settings) sets.push_back(setting.set);
        const std::optional<Report> report = findings.what.try_out(sets);
        if (!report) continue;
        const cause::Outcome outcome{*report, {}};
        const cause::Harm whole{.kind = harm.kind, .name = harm.name, .who = harm.who};
        // Nor does it show the errors of failed sends.
        const cause::Harm& measured = harm.kind == cause::Harm::Kind::failed_sends ? whole : harm;
        cause::Attempt attempt{.change = std::move(change),
                               .value = cause::value_of(measured, outcome)};
        const bool prevents = cause::measure(measured, outcome) == 0;
        if (prevents) attempt.result = cause::Attempt::Result::prevents;
        (prevents ? found.fixes : found.others).push_back(std::move(attempt));
    }
    return found;
}

}  // namespace brokerscope::sim
