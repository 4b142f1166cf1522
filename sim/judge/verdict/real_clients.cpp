#include "sim/judge/verdict/real_clients.h"

#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/promises_to_programs.h"
#include "sim/judge/guarantee/terms.h"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>
#include <set>
#include <sstream>

namespace brokerscope::sim {

namespace {

bool is_one_of(Check check, std::initializer_list<Check> checks) {
    return std::ranges::find(checks, check) != checks.end();
}

bool is_uncertain(Check check, std::string_view why) {
    if (check == Check::lost_unheard) return why == because::real_client_error_handling;
    return is_one_of(check, {Check::lost_delivery, Check::lost_effect, Check::dup_delivery}) &&
           why == because::real_client_seeks;
}

std::optional<Promise> possible_retry(const scenario::Client& client, const ScopeFilter& scope,
                                      const RunFacts& facts) {
    const trace::Name* name = facts.names.find(client.id);
    if (name == nullptr || !client.producer) return std::nullopt;
    std::istringstream numbers(setting_or(client.producer->config, possible_retries_setting, ""));
    for (std::int64_t first = 0, second = 0; numbers >> first >> second;) {
        const RecordSlot record = facts.history.record_of(*name, second);
        if (!record) continue;
        const PartitionIndex at = facts.history.state(record).partition;
        const trace::Partition partition = facts.history.partitions()[at];
        const CheckResult::Gap gap{
            .scope = fmt::format("{}/{}", facts.names.text(partition.topic), partition.index),
            .partition = at};
        if (scope.selects(gap))
            return Promise{.because = std::string(because::real_client_may_retry),
                           .subject = fmt::format("{0}/{1}, {0}/{2}", client.id, first, second)};
    }
    return std::nullopt;
}

/// Every fetch at an unexpected offset is traced as a seek, which excuses it from the poll checks.
std::string_view hidden_by_move(Check check, const PositionReset& move) {
    if (is_one_of(check, {Check::lost_effect, Check::dup_effect, Check::order_key,
                          Check::order_global, Check::commit_ahead, Check::eos_loop}))
        return because::real_client_processing;
    if (move.from < core::Offset{0}) return {};
    const Check excused = move.to < move.from ? Check::nonmonotonic_poll : Check::poll_skip;
    return check == excused ? because::real_client_seeks : std::string_view{};
}

std::optional<Promise> hidden_by_consumers(Check check, const std::set<trace::Name>& real,
                                           const ScopeFilter& scope, const RunFacts& facts) {
    for (const ScopeState& consumer : facts.history.scopes()) {
        const std::string name(facts.names.text(consumer.name));
        for (const auto& [partition, progress] : consumer.partitions) {
            const auto move = std::ranges::find_if(progress.resets, [&](const PositionReset& one) {
                return real.contains(one.node) && !hidden_by_move(check, one).empty();
            });
            if (move != progress.resets.end() &&
                scope.selects(
                    CheckResult::Gap{.scope = name, .consumer = name, .partition = partition}))
                return Promise{.because = std::string(hidden_by_move(check, *move)),
                               .subject = name};
        }
    }
    return std::nullopt;
}

}  // namespace

Counts reported_counts(const scenario::Scenario& scenario, const RunFacts& facts,
                       std::string_view client) {
    const trace::Name* node = facts.names.find(client);
    if (!client.empty() && node == nullptr) return {};
    Counts counts = client.empty() ? facts.history.counts() : facts.history.counts_of(*node);
    for (const EffectEntry& effect : facts.effects) {
        if (!client.empty() || effect.role != EffectEntry::Role::final) continue;
        counts.dead_letters += effect.sum[RecordEnd::dead_lettered].count;
        counts.waiting += effect.sum.count(RecordClass::waiting);
    }
    if (!scenario.came.outside) return counts;
    for (const ClientState& state : facts.history.clients()) {
        const std::string_view name = facts.names.text(state.name);
        if ((client.empty() || client == name) && scenario.is_real(name))
            counts.sent -= facts.history.counts_of(state.name).sent - std::ssize(state.records);
    }
    return counts;
}

Uncertain uncertain_in(Check check, const CheckRow& row, const RunFacts& facts) {
    Uncertain uncertain;
    for (const CheckRow::Kind& kind : row.kinds) {
        if (!is_uncertain(check, kind.promise.because)) continue;
        if (uncertain.count == 0) uncertain.reason = kind.promise;
        uncertain.count += kind.count;
    }
    if (check != Check::lost_silent) return uncertain;
    // It counts the records of the other loss checks again.
    for (const auto& [kind, tally] : facts.checks.at(check_name(Check::lost_delivery)).kinds) {
        if (!is_uncertain(Check::lost_delivery, kind.allowance.because)) continue;
        uncertain.count = std::min(row.found, uncertain.count + tally.count);
        uncertain.reason = {.because = std::string(kind.allowance.because),
                            .subject = kind.allowance.subject};
    }
    return uncertain;
}

std::optional<Promise> unobservable(Check check, const ScopeFilter& scope,
                                    const scenario::Scenario& scenario, const RunFacts& facts) {
    std::set<trace::Name> real;
    for (const scenario::Client& client : scenario.clients) {
        if (!client.is_real()) continue;
        if (client.producer && is_one_of(check, {Check::dup_log, Check::dup_effect}))
            if (auto reason = possible_retry(client, scope, facts)) return reason;
        if (const trace::Name* name = facts.names.find(client.id)) real.insert(*name);
    }
    return real.empty() ? std::nullopt : hidden_by_consumers(check, real, scope, facts);
}

}  // namespace brokerscope::sim
