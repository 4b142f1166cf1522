// Measures a harm in any run.

#include "sim/explain/rerun/harm.h"
#include "sim/explain/rerun/settings_in_force.h"
#include "sim/scenario/metric_names.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>

namespace brokerscope::sim::cause {

namespace {

std::optional<std::int64_t> figure_in(const Harm& harm, const Report& report) {
    if (const CheckRow* row = row_of(harm, report)) {
        if (row->status == Status::not_judged && row->found == 0) return std::nullopt;
        return row->found;
    }
    if (std::ranges::contains(check_names, harm.name)) return std::nullopt;
    if (!scenario::find_metric_fault(harm.name)) return find_metric(report.metrics, harm.name);
    for (const FigureRow& row : report.figures)
        if (row.name == harm.name && row.scope == harm.scope) return row.found;
    return count_named(report.counts, harm.name);
}

/// How far a value is from being no harm.
std::int64_t excess(const Harm& harm, std::int64_t value, const Report& report) {
    if (harm.kind != Harm::Kind::figure || !harm.expected) return value;
    const scenario::Comparison& expected = *harm.expected;
    if (expected.holds(value, report.counts.sent)) return 0;
    const bool is_share = expected.unit == scenario::Comparison::Unit::percent;
    const std::int64_t bound =
        is_share ? expected.value * report.counts.sent / 100 : expected.value;
    return std::max<std::int64_t>(std::abs(value - bound), 1);
}

/// All that the check still finds follows from another harm, which has its own fix.
bool has_only_consequences(const Harm& harm, const Report& report) {
    const CheckRow* row = row_of(harm, report);
    return harm.kind == Harm::Kind::check && !harm.follows && harm.name != Check::lost_silent &&
           row != nullptr && !row->kinds.empty() &&
           std::ranges::all_of(row->kinds, &CheckRow::Kind::follows);
}

bool is_plain_time(const Harm& harm) {
    return harm.kind == Harm::Kind::stall || (harm.is_latency() && !harm.expected);
}

}  // namespace

std::vector<EffectEntry::Flaw> flaws_of(const Harm& harm, const Report& report) {
    using Flaw = EffectEntry::Flaw;
    const bool is_about_keys = harm.kind == Harm::Kind::keys;
    const auto fits = [&](const Flaw& flaw) {
        if (!is_about_keys)
            return flaw.kind == Flaw::Kind::records && class_of(flaw.end) == class_of(harm.end);
        if (harm.name == "late-records") return flaw.kind >= Flaw::Kind::late_for_key;
        return flaw.kind ==
               (harm.name == "split-keys" ? Flaw::Kind::split_keys : Flaw::Kind::stale_keys);
    };
    std::vector<Flaw> flaws;
    for (std::size_t i = 0; i < report.account.size() && harm.effect.empty() && !is_about_keys;
         ++i) {
        const AccountEntry& entry = report.account[i];
        for (std::size_t end = 0; end < entry.ends.size() && entry.topic == harm.topic; ++end)
            if (Flaw flaw{
                    .entry = i, .end = static_cast<RecordEnd>(end), .records = entry.ends[end]};
                fits(flaw) && flaw.records.count > 0)
                flaws.push_back(std::move(flaw));
    }
    // Some ends show only when a record is followed to its side effect.
    const bool is_known = std::ranges::count(flaws, harm.end, &Flaw::end) > 0;
    for (const EffectEntry& effect : report.effects)
        for (const Flaw& flaw : effect.flaws)
            if (fits(flaw) &&
                (harm.effect.empty() ? report.account[flaw.entry].topic == harm.topic &&
                                           !is_known && (is_about_keys || flaw.end == harm.end)
                                     : effect.sum.effect == harm.effect))
                flaws.push_back(flaw);
    // The others name the same records again.
    if (is_about_keys && !flaws.empty()) flaws.resize(1);
    return flaws;
}

const CheckRow* row_of(const Harm& harm, const Report& report) {
    for (const CheckRow& row : report.checks)
        if (row.name == harm.name && row.scope.value_or("") == harm.scope) return &row;
    return nullptr;
}

std::optional<std::int64_t> value_of(const Harm& harm, const Outcome& outcome) {
    const Report& report = outcome.report;
    std::int64_t sum = 0;
    switch (harm.kind) {
        case Harm::Kind::check:
        case Harm::Kind::figure: return figure_in(harm, report);
        case Harm::Kind::failed_sends: return report.counts.failed + report.counts.unknown;
        case Harm::Kind::not_reached: return std::ranges::count(report.not_reached, harm.name);
        case Harm::Kind::stopped:
            return std::ssize(report.clients) -
                   std::ranges::count(report.clients, "", &ClientRow::stopped_by);
        case Harm::Kind::invariant:
            for (const InvariantRow& row : report.invariants)
                if (row.name == harm.name && row.status != Status::not_judged) return row.broken;
            return std::nullopt;
        case Harm::Kind::not_judged:
            if (const CheckRow* row = row_of(harm, report))
                return row->status == Status::not_judged;
            return std::ranges::count_if(report.invariants, [&](const InvariantRow& row) {
                return row.name == harm.name && row.status == Status::not_judged;
            });
        case Harm::Kind::records:
        case Harm::Kind::keys:
            for (const EffectEntry::Flaw& flaw : flaws_of(harm, report)) sum += flaw.records.count;
            break;
        case Harm::Kind::errors:
            for (const RepeatedError& error : outcome.errors)
                if (error.client == harm.who && error.name == harm.reason) return error.count;
            break;
        case Harm::Kind::stall:
            for (const Stall& stall : outcome.stalls)
                if (stall.name == harm.who && stall.subject == harm.stall.subject)
                    return stall.length().ns;
            break;
    }
    return sum;
}

bool persists(const Harm& harm, const Outcome& outcome) {
    if (has_only_consequences(harm, outcome.report)) return false;
    const std::optional<std::int64_t> value = value_of(harm, outcome);
    const std::int64_t whole = excess(harm, harm.amount, outcome.report);
    return value && excess(harm, *value, outcome.report) >=
                        std::max<std::int64_t>(whole - whole / (is_plain_time(harm) ? 5 : 2), 1);
}

bool is_gone(const Harm& harm, const Outcome& outcome) {
    if (has_only_consequences(harm, outcome.report)) return true;
    const std::optional<std::int64_t> value = value_of(harm, outcome);
    return value &&
           excess(harm, *value, outcome.report) <= (is_plain_time(harm) ? harm.amount / 4 : 0);
}

bool is_reduced(const Harm& harm, const Outcome& outcome) {
    if (has_only_consequences(harm, outcome.report)) return true;
    const std::optional<std::int64_t> value = value_of(harm, outcome);
    const std::int64_t whole = excess(harm, harm.amount, outcome.report);
    return value && excess(harm, *value, outcome.report) <= whole - (whole + 4) / 5;
}

std::vector<CheckRow::Seen> cases_of(const Harm& harm, const Outcome& outcome) {
    std::vector<CheckRow::Seen> cases;
    if (const CheckRow* row = row_of(harm, outcome.report)) {
        for (const bool is_main : {true, false})
            for (const CheckRow::Kind& kind : row->kinds) {
                if (is_main != (kind.promise.because == harm.reason)) continue;
                cases.push_back(kind.first);
                cases.insert(cases.end(), kind.samples.begin(), kind.samples.end());
            }
    } else if (harm.kind == Harm::Kind::failed_sends) {
        const auto& clients = outcome.report.clients;
        const auto client = std::ranges::find(clients, harm.who, &ClientRow::name);
        if (client == clients.end() || !client->failures.contains(harm.reason)) return cases;
        std::size_t seen = 0;
        client->failures.at(harm.reason).records.for_each([&](const auto&, std::int64_t number) {
            if (std::has_single_bit(++seen))
                cases.push_back({.records = {fmt::format("{}/{}", harm.who, number)}});
        });
    } else if (harm.kind == Harm::Kind::records || harm.kind == Harm::Kind::keys) {
        for (const EffectEntry::Flaw& flaw : flaws_of(harm, outcome.report))
            if (flaw.end == harm.end && !flaw.records.example.empty())
                cases.push_back({.records = {flaw.records.example},
                                 .consumer = outcome.report.account[flaw.entry].reader});
    }
    return cases;
}

bool has_case(const Harm& harm, const CheckRow::Seen& one, const Outcome& outcome) {
    if (one.records.empty()) return false;
    const std::string& label = one.records.back();
    const auto sender_of = [](const std::string& record) {
        return record.substr(0, record.rfind('/'));
    };
    const std::string sender = sender_of(label);
    const std::int64_t number = number_in(label.substr(label.rfind('/') + 1));
    if (harm.kind == Harm::Kind::failed_sends)
        return std::ranges::any_of(outcome.report.clients, [&](const ClientRow& client) {
            return std::ranges::any_of(client.failures, [&](const auto& failed) {
                return failed.second.records.contains(sender, number);
            });
        });
    if (const CheckRow* row = row_of(harm, outcome.report))
        return std::ranges::any_of(row->kinds, [&](const CheckRow::Kind& kind) {
            return std::ranges::contains(kind.first.records, label) ||
                   (!kind.first.records.empty() && sender_of(kind.first.records.back()) == sender &&
                    std::ranges::contains(kind.numbers, number));
        });
    if (harm.kind != Harm::Kind::records && harm.kind != Harm::Kind::keys) return false;
    return std::ranges::any_of(flaws_of(harm, outcome.report), [&](const EffectEntry::Flaw& flaw) {
        return flaw.records.records.contains(sender, number);
    });
}

}  // namespace brokerscope::sim::cause
