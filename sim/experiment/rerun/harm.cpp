#include "sim/experiment/rerun/harm.h"

#include "sim/experiment/rerun/settings_in_force.h"
#include "sim/judge/guarantee/because.h"
#include "sim/scenario/check_table.h"
#include "sim/scenario/metric_names.h"

#include <algorithm>
#include <functional>

namespace brokerscope::sim::cause {

namespace {

using Relation = scenario::Comparison::Relation;

/// A check has one row, or one for each scope that the scenario names.
const CheckRow* row_for(const Report& report, std::string_view check, std::string_view scope) {
    const CheckRow* found = nullptr;
    for (const CheckRow& row : report.checks)
        if (row.name == check && (found == nullptr || row.scope.value_or("") == scope))
            found = &row;
    return found;
}

/// The violations in all rows of a check. Those that several scopes select are listed once.
std::vector<std::reference_wrapper<const CheckRow::Kind>> kinds_of(const Report& report,
                                                                   std::string_view check) {
    const auto identity = [](const CheckRow::Kind& kind) {
        return std::tie(kind.scope, kind.first.consumer, kind.first.event, kind.first.records);
    };
    std::vector<std::reference_wrapper<const CheckRow::Kind>> kinds;
    for (const CheckRow& row : report.checks) {
        if (row.name != check) continue;
        const std::size_t earlier = kinds.size();
        for (const CheckRow::Kind& kind : row.kinds)
            if (std::ranges::count(std::span(kinds).first(earlier), identity(kind), identity) == 0)
                kinds.emplace_back(kind);
    }
    return kinds;
}

/// A transaction that hangs is reported under any one of its partitions.
bool is_same_transaction(const Harm& harm, const CheckRow::Kind& kind) {
    return harm.name == Check::hung_txn && harm.example && !kind.first.records.empty() &&
           kind.first.records == harm.example->records;
}

/// The violations within the harm's limits: those with its reason, and all of them.
std::pair<std::int64_t, std::int64_t> count_violations(const Harm& harm, const Report& report) {
    std::int64_t same = 0, all = 0;
    for (const CheckRow::Kind& kind : kinds_of(report, harm.name)) {
        if ((!harm.scope.empty() && kind.scope != harm.scope) ||
            (!harm.who.empty() && kind.first.consumer != harm.who) ||
            (!harm.topic.empty() && topic_of(kind.first.partition) != harm.topic &&
             !is_same_transaction(harm, kind)))
            continue;
        all += kind.count;
        if (harm.reason.empty() || kind.promise.because == harm.reason) same += kind.count;
    }
    return {same, all};
}

std::int64_t figure_in(const Harm& harm, const Report& report) {
    if (std::ranges::count(check_names, harm.name) > 0)
        return count_violations({.name = harm.name, .scope = harm.scope}, report).second;
    if (!scenario::find_metric_fault(harm.name))
        return find_metric(report.metrics, harm.name).value_or(0);
    if (harm.scope.empty()) return count_named(report.counts, harm.name);
    const auto client = std::ranges::find(report.clients, harm.scope, &ClientRow::name);
    return client == report.clients.end() ? 0 : count_named(client->counts, harm.name);
}

std::int64_t bound_in(const scenario::Comparison& expected, const Report& report) {
    const bool is_share = expected.unit == scenario::Comparison::Unit::percent;
    return is_share ? expected.value * report.counts.sent / 100 : expected.value;
}

std::int64_t stall_in(const Harm& harm, const Outcome& outcome) {
    for (const Stall& stall : outcome.stalls)
        if (stall.name == harm.who && (!harm.stall || stall.subject == harm.stall->subject))
            return stall.length().ns;
    return 0;
}

template <class Count>
std::int64_t sum_over_clients(const Harm& harm, const Report& report, const Count& count) {
    std::int64_t sum = 0;
    for (const ClientRow& client : report.clients)
        if (harm.who.empty() || client.name == harm.who) sum += count(client);
    return sum;
}

std::int64_t failed_sends_in(const Harm& harm, const Outcome& outcome) {
    const std::int64_t all = sum_over_clients(harm, outcome.report, [](const ClientRow& client) {
        return client.counts.failed + client.counts.unknown;
    });
    if (harm.reason.empty()) return all;
    if (outcome.failures.empty()) return std::min(all, harm.amount);
    const auto same = outcome.failures.find({harm.who, harm.reason});
    return std::max(same == outcome.failures.end() ? 0 : same->second, all - harm.others);
}

/// The check failed because it found fewer violations than the scenario expects.
bool finds_too_few(const CheckRow& row, const Report& report) {
    if (row.holds || !row.expected || row.status == Status::not_judged) return false;
    const Relation relation = row.expected->relation;
    return relation == Relation::at_least || relation == Relation::more ||
           (relation == Relation::equal && row.found < bound_in(*row.expected, report));
}

void add_violations(const CheckRow& row, const Report& report, std::vector<Harm>& harms) {
    const std::string scope = row.scope.value_or("");
    for (const auto& kind : row.kinds) {
        // These checks count per producer, and each producer has its own remedy.
        const bool is_producer = row.name == Check::lost_unheard || row.name == Check::ghost_effect;
        Harm harm{.name = row.name,
                  .scope = is_producer || kind.scope == scope ? kind.scope : "",
                  .who = kind.first.consumer,
                  .topic = std::string(topic_of(kind.first.partition)),
                  .reason = kind.promise.because,
                  .fails_run = !row.holds && (row.expected || kind.promise.given),
                  .example = kind.first};
        const bool is_known = std::ranges::any_of(harms, [&](const Harm& other) {
            return other.kind == harm.kind && other.name == harm.name &&
                   other.fails_run >= harm.fails_run && other.scope == harm.scope &&
                   other.who == harm.who && other.topic == harm.topic &&
                   other.reason == harm.reason;
        });
        if (is_known) continue;
        const auto [same, all] = count_violations(harm, report);
        harm.amount = same;
        harm.others = all - same;
        if (same > 0) harms.push_back(std::move(harm));
    }
}

void add_checks(const Report& report, std::vector<Harm>& harms) {
    for (const CheckRow& row : report.checks) {
        const std::string scope = row.scope.value_or("");
        if (finds_too_few(row, report))
            harms.push_back({.kind = Harm::Kind::figure,
                             .name = row.name,
                             .scope = scope,
                             .fails_run = true,
                             .expected = row.expected});
        if (row.is_asked) add_violations(row, report, harms);
        if (row.status == Status::not_judged && row.expected)
            harms.push_back({.kind = Harm::Kind::not_judged,
                             .name = row.name,
                             .scope = scope,
                             .reason = row.reason.because,
                             .fails_run = true});
    }
}

void add_clients(const Report& report, std::vector<Harm>& harms) {
    for (const ClientRow& client : report.clients) {
        if (!client.stopped_by.empty())
            harms.push_back(
                {.kind = Harm::Kind::stopped, .name = client.stopped_by, .who = client.name});
        if (client.counts.failed + client.counts.unknown > 0)
            harms.push_back(
                {.kind = Harm::Kind::failed_sends, .name = "failed", .who = client.name});
    }
}

/// What was only unfinished when the run ended follows from whatever kept it busy.
bool is_unfinished_work(const Harm& harm, const Report& report) {
    const auto client = std::ranges::find(report.clients, harm.scope, &ClientRow::name);
    const bool is_processor = client != report.clients.end() && client->counts.polled > 0;
    return harm.reason == because::still_busy_at_end || harm.reason == because::ends_unsettled ||
           (harm.reason == because::endless_fault && harm.name != Check::hung_txn) ||
           (harm.name == Check::lost_unheard && is_processor && report.reached_duration);
}

/// Lower is more important. Of the checks that one incident trips, the one closest to the cause
/// comes first.
int importance_of(const Harm& harm, const Report& report) {
    constexpr Check most_important[] = {
        Check::txn_lost,     Check::torn_txn,    Check::hung_txn,      Check::lost_acked,
        Check::lost_unheard, Check::lost_effect, Check::lost_delivery, Check::ghost_effect,
        Check::dup_log,      Check::dup_effect,  Check::eos_loop,      Check::aborted_read,
        Check::dup_delivery, Check::order_log,   Check::order_key,     Check::order_global};
    switch (harm.kind) {
        case Harm::Kind::invariant: return 0;
        case Harm::Kind::check: {
            if (is_unfinished_work(harm, report)) return 35;
            if (harm.name == Check::lost_silent) return 36;  // another check counts that loss too
            const auto* known = std::ranges::find_if(
                most_important, [&](Check check) { return harm.name == check; });
            return known == std::end(most_important) ? 40
                                                     : 1 + static_cast<int>(known - most_important);
        }
        case Harm::Kind::stopped: return 20;
        case Harm::Kind::failed_sends: return 30;
        case Harm::Kind::not_judged: return 50;
        case Harm::Kind::figure: return 60;
        case Harm::Kind::not_reached: return 70;
        case Harm::Kind::stall: return 80;
    }
    return 0;
}

}  // namespace

Harm harm_of(const Stall& stall) {
    return {.kind = Harm::Kind::stall,
            .name = "stall",
            .who = stall.name,
            .amount = stall.length().ns,
            .stall = stall};
}

std::vector<Harm> harms_of(const Outcome& outcome) {
    const Report& report = outcome.report;
    std::vector<Harm> harms;
    for (const InvariantRow& row : report.invariants)
        if (row.broken > 0)
            harms.push_back(
                {.kind = Harm::Kind::invariant, .name = row.name, .fails_run = !row.allowed});
    add_checks(report, harms);
    for (const FigureRow& row : report.figures)
        if (!row.holds && row.is_judged)
            harms.push_back({.kind = Harm::Kind::figure,
                             .name = row.name,
                             .scope = row.scope,
                             .fails_run = true,
                             .expected = row.expected});
    for (const std::string& kind : report.not_reached)
        harms.push_back({.kind = Harm::Kind::not_reached, .name = kind, .fails_run = true});
    add_clients(report, harms);
    for (Harm& harm : harms)
        if (harm.kind != Harm::Kind::check) harm.amount = measure(harm, outcome);
    for (const Stall& stall : outcome.stalls)
        if (stall.length() >= stall_worth_telling) harms.push_back(harm_of(stall));
    std::ranges::stable_sort(harms, {}, [&](const Harm& harm) {
        // An invariant that the scenario allows to break matters less than its consequences.
        const bool is_allowed = harm.kind == Harm::Kind::invariant && !harm.fails_run;
        return std::tuple(!harm.fails_run, is_allowed ? 45 : importance_of(harm, report),
                          harm.kind == Harm::Kind::figure ? 0 : -harm.amount);
    });
    return harms;
}

std::int64_t measure(const Harm& harm, const Outcome& outcome) {
    const Report& report = outcome.report;
    switch (harm.kind) {
        case Harm::Kind::invariant: {
            const auto row = std::ranges::find(report.invariants, harm.name, &InvariantRow::name);
            return row == report.invariants.end() ? 0 : row->broken;
        }
        case Harm::Kind::check: {
            const auto [same, all] = count_violations(harm, report);
            return std::max(same, all - harm.others);
        }
        case Harm::Kind::not_judged: {
            const CheckRow* row = row_for(report, harm.name, harm.scope);
            return row != nullptr && row->status == Status::not_judged ? 1 : 0;
        }
        case Harm::Kind::figure: {
            const std::int64_t value = figure_in(harm, report);
            if (!harm.expected || harm.expected->holds(value, report.counts.sent)) return 0;
            return std::max<std::int64_t>(std::abs(value - bound_in(*harm.expected, report)), 1);
        }
        case Harm::Kind::not_reached: return std::ranges::count(report.not_reached, harm.name);
        case Harm::Kind::stopped:
            return sum_over_clients(harm, report, [&](const ClientRow& client) {
                const bool is_other = harm.others > 0 && client.stopped_by != harm.name;
                return client.stopped_by.empty() || is_other ? 0 : 1;
            });
        case Harm::Kind::failed_sends: return failed_sends_in(harm, outcome);
        case Harm::Kind::stall: {
            const std::int64_t length = stall_in(harm, outcome);
            return length <= harm.amount / 4 ? 0 : length;
        }
    }
    return 0;
}

bool has_specific_reason(const Harm& harm) {
    return !harm.reason.empty() && harm.reason != because::old_transactions &&
           harm.reason != because::topic_deleted && harm.reason != because::offsets_reset_forward &&
           harm.reason != because::offsets_reset_back;
}

bool has_case(const Harm& harm, const CheckRow::Seen& example, const Outcome& outcome) {
    const auto label_of = [](const CheckRow::Seen& seen) {
        return seen.records.empty() ? std::string() : seen.records.back();
    };
    const std::string label = label_of(example);
    const std::string sender = label.substr(0, label.rfind('/') + 1);
    const std::int64_t number = sender.empty() ? 0 : number_in(label.substr(sender.size()));
    if (harm.kind == Harm::Kind::failed_sends)
        return std::ranges::any_of(outcome.failed_records, [&](const auto& failed) {
            const auto& [client, error] = failed.first;
            return client == harm.who && (harm.reason.empty() || error == harm.reason) &&
                   std::ranges::count(failed.second, number) > 0;
        });
    return std::ranges::any_of(
        kinds_of(outcome.report, harm.name), [&](const CheckRow::Kind& kind) {
            if (kind.first.consumer != example.consumer ||
                (topic_of(kind.first.partition) != topic_of(example.partition) &&
                 !is_same_transaction(harm, kind)) ||
                (has_specific_reason(harm) && kind.promise.because != harm.reason &&
                 (!example.event || kind.first.event != example.event)))
                return false;
            const std::string first = label_of(kind.first);
            return first == label ||
                   std::ranges::is_permutation(kind.first.records, example.records) ||
                   (first.starts_with(sender) && std::ranges::count(kind.numbers, number) > 0);
        });
}

std::int64_t value_of(const Harm& harm, const Outcome& outcome) {
    if (harm.kind == Harm::Kind::figure) return figure_in(harm, outcome.report);
    if (harm.kind == Harm::Kind::stall) return stall_in(harm, outcome);
    return measure(harm, outcome);
}

}  // namespace brokerscope::sim::cause
