#include "sim/judge/verdict/acceptances.h"

#include "sim/scenario/guarantees.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

std::optional<Check> check_named(std::string_view key) {
    const auto info = std::ranges::find(check_table, key, &CheckInfo::name);
    return info == check_table.end() ? std::nullopt : std::optional(info->check);
}

/// Records without a number stay.
bool remove_records(CountedRecords& records, const auto& is_accepted) {
    CountedRecords rest{.count = records.count};
    records.records.for_each([&](std::string_view sender, std::int64_t number) {
        if (is_accepted(sender, number)) {
            --rest.count;
            return;
        }
        rest.records.add(sender, number);
        if (rest.example.empty()) rest.example = fmt::format("{}/{}", sender, number);
    });
    rest.records.close();
    if (rest.count == records.count) return false;
    records = std::move(rest);
    return true;
}

const RecordState& state_of(const RunFacts& facts, std::string_view sender, std::int64_t number) {
    const trace::Name* name = facts.names.find(sender);
    ASSERT(name != nullptr, "a record that failed has a sender");
    return facts.history.state(facts.history.record_of(*name, number));
}

/// A scenario that lists `unknown` tells the sends with an unknown outcome from the failed ones.
bool counts_as_unknown(const scenario::Scenario& scenario, const RecordState& state) {
    return state.unknown && !state.failed && scenario::lists(scenario.expect, "unknown");
}

}  // namespace

std::int64_t other_failed_sends(const scenario::Scenario& scenario, const RunFacts& facts) {
    std::set<std::pair<std::string_view, std::int64_t>> others;
    for (const EffectEntry& effect : facts.effects)
        for (const EffectEntry::Flaw& flaw : effect.flaws)
            if (flaw.end == RecordEnd::failed || flaw.end == RecordEnd::abort_forced)
                flaw.records.records.for_each([&](std::string_view sender, std::int64_t number) {
                    const RecordState& state = state_of(facts, sender, number);
                    if (!state.failed && !counts_as_unknown(scenario, state))
                        others.emplace(sender, number);
                });
    return std::ssize(others);
}

bool Acceptances::is_on_the_way(const CheckResult::Kind& kind, const EffectEntry& effect) const {
    return std::ranges::any_of(effect.entries, [&](std::size_t index) {
        const AccountEntry& entry = report_.account[index];
        if (!kind.consumer.empty()) return kind.consumer == entry.reader;
        const auto is_it = [&](trace::Name topic) {
            return facts_.names.text(topic) == entry.topic;
        };
        return kind.topic == trace::Name{} || is_it(kind.topic) ||
               std::ranges::any_of(kind.others, is_it);
    });
}

bool Acceptances::is_same_harm(Check check, const CheckResult::Kind& kind,
                               const EffectEntry& effect, const EffectEntry::Flaw& flaw) const {
    const bool is_own_work =
        effect.role != EffectEntry::Role::processor &&
        (effect.sum.work == AccountEntry::Work::processed || !effect.sum.effect.empty());
    if (check == Check::lost_effect || check == Check::dup_effect)
        if (is_own_work)
            return kind.scope ==
                   (effect.sum.effect.empty() ? effect.readers.front() : effect.sum.effect);
    // A duplicate in the log, or a second delivery, need not be why a side effect was repeated.
    if (check == Check::dup_log || check == Check::dup_delivery)
        if (is_own_work) return false;
    if (check == Check::lost_delivery || check == Check::unseen)
        return kind.consumer == report_.account[flaw.entry].reader;
    if (check == Check::order_key || check == Check::order_global)
        if (kind.consumer.empty()) return kind.scope == effect.sum.effect;
    // A processor's loss counts where its results are missing, which can be in a later stage.
    if (check == Check::lost_effect && effect.role == EffectEntry::Role::processor) return true;
    return is_on_the_way(kind, effect);
}

bool Acceptances::remove_counted(Check check, const Selects& selects, const EffectEntry& effect,
                                 const EffectEntry::Flaw& flaw, CountedRecords& records) const {
    const ClientHistory& history = facts_.history;
    RecordSet counted;
    std::set<std::string_view> senders;
    for (const auto& [kind, tally] : facts_.checks.at(check_name(check)).kinds) {
        if (!is_same_harm(check, kind, effect, flaw) || !selects(kind)) continue;
        // These violations name no record, or one for all records of a poll. They cover all such
        // records of their senders.
        if (check == Check::ghost_effect) senders.insert(kind.scope);
        if (check == Check::aborted_read || flaw.end == RecordEnd::unpublished)
            senders.insert(facts_.names.text(kind.producer));
        if (check == Check::aborted_read)
            for (const trace::Name other : kind.others) senders.insert(facts_.names.text(other));
        for (const std::int64_t number : tally.numbers)
            if (const RecordSlot record = history.origin(history.record_of(kind.producer, number)))
                counted.add(facts_.names.text(history.clients()[record.client].name), record.n);
    }
    counted.close();
    return remove_records(records, [&](std::string_view sender, std::int64_t number) {
        return senders.contains(sender) || counted.contains(sender, number);
    });
}

/// A count is taken from the account, so it counts all records that end its way.
bool Acceptances::remove_by_count(std::string_view key, CountedRecords& records) const {
    if (key != "failed" && key != "unknown") return std::exchange(records, {}).count > 0;
    return remove_records(records, [&](std::string_view sender, std::int64_t number) {
        return counts_as_unknown(scenario_, state_of(facts_, sender, number)) == (key == "unknown");
    });
}

bool Acceptances::accepts(Check check, const CheckResult::Kind& kind) const {
    return std::ranges::any_of(report_.checks, [&](const CheckRow& row) {
        return row.name == check && row.expected && row.holds &&
               ScopeFilter(scenario_, facts_.history, facts_.names, row.scope.value_or(""), check)
                   .selects(kind);
    });
}

bool Acceptances::remove_accepted(std::string_view key, const EffectEntry& effect,
                                  const EffectEntry::Flaw& flaw, CountedRecords& records) const {
    if (records.count == 0 || !scenario::lists(scenario_.expect, key)) return false;
    if (const std::optional<Check> check = check_named(key))
        return remove_counted(
            *check, [&](const auto& kind) { return accepts(*check, kind); }, effect, flaw, records);
    const auto holds = [&](const FigureRow& row) { return row.name == key && row.holds; };
    return std::ranges::any_of(report_.figures, holds) && remove_by_count(key, records);
}

bool Acceptances::could_accept(std::string_view key, const EffectEntry& effect,
                               const EffectEntry::Flaw& flaw, CountedRecords records) const {
    if (const std::optional<Check> check = check_named(key))
        remove_counted(
            *check, [](const auto& kind) { return !kind.is_upstream; }, effect, flaw, records);
    else
        remove_by_count(key, records);
    return records.count == 0;
}

}  // namespace brokerscope::sim
