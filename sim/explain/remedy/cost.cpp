#include "sim/explain/remedy/cost.h"
#include "sim/explain/rerun/causes.h"
#include "sim/explain/rerun/outcome_listener.h"

#include <fmt/format.h>
#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

std::optional<Cost> cost_between(const scenario::Scenario& scenario, const Outcome& before,
                                 const Outcome& after) {
    std::optional<Cost> worst;
    for (const auto& [client, latencies] : before.latencies) {
        const auto other = after.latencies.find(client);
        // A processor numbers its results as it goes, so equal numbers are not the same records.
        const scenario::Client* known = scenario.client(client);
        if (other == after.latencies.end() || known == nullptr || known->consumer) continue;
        std::vector<core::Duration> was, is;
        for (std::size_t i = 0; i < std::min(latencies.size(), other->second.size()); ++i) {
            if (latencies[i].ns < 0 || other->second[i].ns < 0) continue;
            was.push_back(latencies[i]);
            is.push_back(other->second[i]);
        }
        if (was.empty()) continue;
        std::ranges::sort(was);
        std::ranges::sort(is);
        const Cost own{was[was.size() / 2], is[is.size() / 2]};
        if (!worst || own.after - own.before > worst->after - worst->before) worst = own;
    }
    return worst;
}

}  // namespace

std::optional<Cost> cost_of(Lab& lab, const ScenarioSettings& settings, const Options& change) {
    Faults faults;
    for (const FaultRow& row : lab.original().report.faults)
        if (!is_repair(lab.scenario(), row.fault)) faults.push_back(row.fault);
    Options calm = without_faults(lab.scenario(), faults);
    for (const scenario::Client* client : settings.clients()) {
        const std::vector<scenario::Send> sends =
            client->producer.value_or(scenario::ProducerSpec{}).send;
        for (std::size_t i = 0; i < sends.size(); ++i) {
            const std::string key = fmt::format("send.{}.start", i);
            const std::string later = fmt::format("{}ns", (sends[i].start + warm_up).ns);
            calm.push_back(settings.change(Scope::application, client->family, key, later).option);
        }
    }
    Options changed = change;
    changed.insert(changed.end(), calm.begin(), calm.end());
    lab.prepare({calm, changed});
    const Outcome *before = lab.run(calm), *after = lab.run(changed);
    if (before == nullptr || after == nullptr) return std::nullopt;
    return cost_between(lab.scenario(), *before, *after);
}

}  // namespace brokerscope::sim::cause
