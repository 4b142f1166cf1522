#include "sim/run/account_so_far.h"

#include "sim/judge/account/accounting.h"
#include "sim/judge/guarantee/allowances.h"
#include "sim/run/run.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// What is committed, and what the latest leader has beyond that. While that leader is down, its
/// records still count: only the start of another one decides whether they are lost.
std::vector<Unread> present_logs(const Invariants& invariants) {
    std::vector<Unread> logs = invariants.logs();
    for (const auto& [partition, leaders] : invariants.circumstances().incidents.leaderships) {
        if (leaders.empty() || invariants.leader_of(partition)) continue;
        const auto storage = invariants.storage_of(
            partition, std::ranges::max(leaders, {}, &Leadership::epoch).node);
        if (!storage) continue;
        const core::Offset committed = invariants.high_watermark(partition);
        for (const TracedLog::Batch& batch : storage->log.batches())
            if (batch.base >= committed)
                logs.push_back({partition, batch.base, batch.count, batch.content});
    }
    return logs;
}

/// The account of a finished run also has the records that were planned and never sent, and the
/// consumers that never started. Here, those have missed nothing yet.
scenario::Scenario without_plans(scenario::Scenario scenario, const trace::NameTable& names,
                                 const Incidents& incidents) {
    std::erase_if(scenario.clients, [&](const scenario::Client& client) {
        const trace::Name* node = names.find(client.id);
        return node == nullptr || !incidents.first_starts.contains(*node);
    });
    for (scenario::Client& client : scenario.clients) {
        if (!client.producer) continue;
        for (scenario::Send& send : client.producer->send) {
            send.count = INT64_MAX;
            send.to.reset();
        }
    }
    return scenario;
}

}  // namespace

AccountSoFar account_so_far(Run& run) {
    const Invariants& invariants = run.invariants();
    // A copy, because a name that is added now would change the numbers of the run's later names.
    trace::NameTable names = run.world().names();
    const scenario::Scenario scenario =
        without_plans(run.judged_scenario(), names, invariants.circumstances().incidents);
    const Judgement judgement = judgement_of(scenario, names, run.history(), invariants);
    const RunEnding ending;
    const Allowances allowances(scenario, run.history(), names, invariants.circumstances(), ending);
    const std::vector<Unread> logs = present_logs(invariants);
    AccountSoFar so_far;
    so_far.entries =
        check_and_account(judgement, allowances.run(), run.faults(), &so_far.records, &logs)
            .account;
    return so_far;
}

}  // namespace brokerscope::sim
