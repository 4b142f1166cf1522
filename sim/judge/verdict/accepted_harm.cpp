#include "sim/judge/verdict/accepted_harm.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

using Flaw = EffectEntry::Flaw;

/// The checks that count such harm.
std::vector<Check> checks_for(const Flaw& flaw, AccountEntry::Work work) {
    using enum Check;
    using Work = AccountEntry::Work;
    if (flaw.kind == Flaw::Kind::split_keys) return {};
    if (flaw.kind != Flaw::Kind::records) {
        if (work == Work::written) return {order_log};
        return {order_key, order_global};
    }
    const bool has_effects = work == Work::processed || work == Work::called;
    switch (class_of(flaw.end)) {
        case RecordClass::repeated:
            return has_effects ? std::vector{dup_effect} : std::vector{dup_log, dup_delivery};
        case RecordClass::dropped: return {lost_unheard};
        case RecordClass::lost: return {lost_acked};
        case RecordClass::skipped:
        case RecordClass::removed: return {has_effects ? lost_effect : lost_delivery};
        case RecordClass::withdrawn:
            return {flaw.end == RecordEnd::done_but_aborted ? aborted_read : ghost_effect};
        default: return {};
    }
}

}  // namespace

AcceptedHarm::Acceptance AcceptedHarm::acceptance_by(Check check, const EffectEntry& effect,
                                                     const Flaw& flaw) const {
    Acceptance acceptance{check};
    for (const CheckRow& row : report_.checks) {
        if (row.name != check || !row.expected || !row.holds) continue;
        const ScopeFilter scope(scenario_, facts_.history, facts_.names, row.scope.value_or(""),
                                check);
        acceptance.scopes.push_back(scope);
        if (row.expected->holds(INT32_MAX, report_.counts.sent))
            acceptance.unlimited.push_back(scope);
    }
    const auto is_on_the_way = [&](const CheckResult::Kind& kind) {
        return std::ranges::any_of(effect.entries, [&](std::size_t index) {
            const AccountEntry& entry = report_.account[index];
            if (!kind.consumer.empty()) return kind.consumer == entry.reader;
            return kind.topic == trace::Name{} || facts_.names.text(kind.topic) == entry.topic;
        });
    };
    // What a processor repeats need not be why the effect after it was repeated.
    const auto is_ours = [&](const CheckResult::Kind& kind) {
        if (check == Check::dup_effect && !kind.consumer.empty())
            return std::ranges::count(effect.readers, kind.consumer) > 0 &&
                   (effect.sum.effect.empty() || kind.scope == effect.sum.effect);
        return is_on_the_way(kind) || report_.account[flaw.entry].reader == kind.consumer;
    };
    for (const auto& [kind, tally] : facts_.checks.at(check_name(check)).kinds) {
        const auto selects = [&](const ScopeFilter& scope) { return scope.selects(kind); };
        if (!is_ours(kind) || std::ranges::none_of(acceptance.scopes, selects)) continue;
        acceptance.senders.insert(facts_.names.text(kind.producer));
        for (const trace::Name other : kind.others)
            acceptance.senders.insert(facts_.names.text(other));
        for (const std::int64_t number : tally.numbers)
            if (const RecordSlot record =
                    facts_.history.origin(facts_.history.record_of(kind.producer, number)))
                acceptance.counted.add(
                    facts_.names.text(facts_.history.clients()[record.client].name), record.n);
    }
    acceptance.counted.close();
    return acceptance;
}

/// The checks look at one group at a time, and only at records that got to send().
bool AcceptedHarm::has_no_check(const EffectEntry& effect, const Flaw& flaw,
                                std::string_view sender, std::int64_t number) const {
    if (effect.is_shared() && (flaw.kind != Flaw::Kind::records || flaw.end == RecordEnd::repeated))
        return true;
    if (flaw.end != RecordEnd::forgotten) return false;
    const trace::Name* name = facts_.names.find(sender);
    const RecordSlot record =
        name == nullptr ? RecordSlot{} : facts_.history.record_of(*name, number);
    return !record || facts_.history.state(record).sent == trace::no_event;
}

bool AcceptedHarm::covers_sender(const Acceptance& acceptance, const EffectEntry& effect,
                                 const Flaw& flaw, std::string_view sender) const {
    const AccountEntry& entry = report_.account[flaw.entry];
    const auto name_of = [&](std::string_view text) {
        const trace::Name* name = facts_.names.find(text);
        return name == nullptr ? trace::Name{} : *name;
    };
    CheckResult::Kind kind{
        .scope = std::string(sender), .topic = name_of(entry.topic), .producer = name_of(sender)};
    if (acceptance.check != Check::lost_unheard) {
        kind.scope = acceptance.check == Check::dup_effect ? effect.sum.effect : entry.reader;
        kind.consumer = entry.reader;
    }
    return std::ranges::any_of(acceptance.unlimited,
                               [&](const ScopeFilter& scope) { return scope.selects(kind); });
}

CountedRecords AcceptedHarm::rest_of(const EffectEntry& effect, const Flaw& flaw,
                                     std::set<std::string>& used) const {
    std::vector<Acceptance> acceptances;
    for (const Check check : checks_for(flaw, report_.account[flaw.entry].work))
        if (Acceptance one = acceptance_by(check, effect, flaw);
            !one.unlimited.empty() || !one.senders.empty())
            acceptances.push_back(std::move(one));
    if (acceptances.empty()) return flaw.records;
    CountedRecords rest{.count = flaw.records.count};
    flaw.records.records.for_each([&](std::string_view sender, std::int64_t number) {
        const auto accepting = std::ranges::find_if(acceptances, [&](const Acceptance& one) {
            // One such violation stands for all records of a poll.
            if (one.check == Check::aborted_read) return one.senders.contains(sender);
            return one.counted.contains(sender, number) ||
                   (has_no_check(effect, flaw, sender, number) &&
                    covers_sender(one, effect, flaw, sender));
        });
        if (accepting != acceptances.end()) {
            --rest.count;
            used.emplace(check_name(accepting->check));
            return;
        }
        rest.records.add(sender, number);
        if (rest.example.empty()) rest.example = fmt::format("{}/{}", sender, number);
    });
    rest.records.close();
    return rest;
}

}  // namespace brokerscope::sim
