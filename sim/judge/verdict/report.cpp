#include "sim/judge/verdict/report.h"

#include "sim/judge/guarantee/allowances.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/metrics/compared_figures.h"
#include "sim/judge/verdict/acceptances.h"
#include "sim/judge/verdict/accepting_lines.h"
#include "sim/judge/verdict/check_rows.h"
#include "sim/judge/verdict/guarantee_rows.h"
#include "sim/judge/verdict/real_clients.h"
#include "sim/scenario/metric_names.h"
#include "sim/scenario/share_groups.h"
#include "sim/scenario/variant_title.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace brokerscope::sim {

namespace {

/// A missing total is 0, but a percentile of no samples has no value.
bool is_measured(const MetricValues& metrics, std::string_view name) {
    return find_metric(metrics, name) ||
           !(name.contains(".latency.") || name.starts_with("batch.") ||
             scenario::metric_partition(name));
}

void add_figures(const scenario::Scenario& scenario, const RunFacts& facts, Report& report) {
    const std::int64_t sent = report.counts.sent;
    for (const scenario::Expectation& wanted : scenario.expect.counts) {
        FigureRow row{.name = wanted.name, .scope = wanted.scope, .expected = wanted.must};
        row.found = expected_count(scenario, facts, wanted.name);
        row.is_judged = sent > 0 || wanted.must.unit != scenario::Comparison::Unit::percent;
        row.holds = row.is_judged && wanted.must.holds(row.found, sent);
        report.figures.push_back(std::move(row));
    }
    for (const scenario::Expectation& wanted : scenario.expect.metrics) {
        FigureRow row{.name = wanted.name, .scope = wanted.scope, .expected = wanted.must};
        row.found = find_metric(facts.metrics, wanted.name).value_or(0);
        row.is_judged = is_measured(facts.metrics, wanted.name);
        row.holds = row.is_judged && wanted.must.holds(row.found, sent);
        report.figures.push_back(std::move(row));
    }
}

FigureRow row_of(const scenario::Compared& wanted, scenario::Comparison::Relation relation,
                 std::int64_t factor, const RunFacts& facts) {
    const auto other = facts.others.find(wanted.variant);
    const std::int64_t theirs =
        other == facts.others.end() ? 0 : find_metric(other->second, wanted.metric).value_or(0);
    FigureRow row{.name = wanted.metric,
                  .scope = fmt::format("{} {}", scenario::factor_to_string(factor), wanted.variant),
                  .found = find_metric(facts.metrics, wanted.metric).value_or(0)};
    row.expected = bound_of(relation, factor, theirs);
    row.is_judged = is_measured(facts.metrics, wanted.metric) &&
                    (other == facts.others.end() || is_measured(other->second, wanted.metric));
    row.holds = row.is_judged && row.expected.holds(row.found, 0);
    return row;
}

/// Each figure once, whatever bounds it has.
void add_beside(const scenario::Scenario& scenario, const scenario::Compared& wanted,
                const RunFacts& facts, Report& report) {
    BesideRow row{.figure = scenario::metric_key(wanted.metric), .variant = wanted.variant};
    const bool is_there = std::ranges::any_of(report.beside, [&](const BesideRow& known) {
        return known.figure == row.figure && known.variant == row.variant;
    });
    if (is_there) return;
    row.title = scenario::title_of(scenario, wanted.variant);
    row.here = find_metric(facts.metrics, wanted.metric).value_or(0);
    if (const auto other = facts.others.find(wanted.variant); other != facts.others.end())
        row.there = find_metric(other->second, wanted.metric).value_or(0);
    report.beside.push_back(std::move(row));
}

void add_compared(const scenario::Scenario& scenario, const RunFacts& facts, Report& report) {
    using Relation = scenario::Comparison::Relation;
    for (const scenario::Compared& wanted : scenario.expect.compare) {
        add_beside(scenario, wanted, facts, report);
        if (wanted.at_least)
            report.figures.push_back(row_of(wanted, Relation::at_least, *wanted.at_least, facts));
        if (wanted.at_most)
            report.figures.push_back(row_of(wanted, Relation::at_most, *wanted.at_most, facts));
    }
}

void add_invariants(const scenario::Scenario& scenario, const RunFacts& facts, Report& report) {
    for (std::size_t i = 0; i < invariant_names.size(); ++i) {
        const auto invariant = static_cast<Invariant>(i);
        if (invariant >= Invariant::lock) {
            if (!scenario::has_share_consumers(scenario) && !facts.invariants.broken(invariant))
                continue;
        } else if (invariant >= Invariant::vote) {
            if (scenario.cluster.controllers.size() < 2) continue;
        } else if (invariant >= Invariant::lso && !shows_transactions(scenario, facts)) {
            continue;
        }
        InvariantRow row{.name = std::string(invariant_names[i]),
                         .broken = facts.invariants.broken(invariant)};
        row.allowed =
            std::ranges::find(scenario.expect.broken, row.name) != scenario.expect.broken.end();
        for (const Break& broke : facts.invariants.breaks()) {
            if (broke.invariant != invariant) continue;
            row.first = broke;
            break;
        }
        const std::optional<Promise>& unjudged = facts.invariants.unjudged(invariant);
        if (row.broken > 0) {
            row.status = Status::violated;
        } else if (unjudged || (facts.incomplete && invariant == Invariant::conv)) {
            row.status = Status::not_judged;
            row.reason = unjudged.value_or(Promise{.because = std::string(because::stopped_early)});
        }
        report.invariants.push_back(std::move(row));
    }
}

void add_clients(const scenario::Scenario& scenario, const RunFacts& facts, Report& report) {
    for (const scenario::Client& client : scenario.clients) {
        ClientRow row{.name = client.id,
                      .produces = client.producer.has_value(),
                      .is_real = client.is_real()};
        if (const trace::Name* name = facts.names.find(client.id)) {
            row.counts = reported_counts(scenario, facts, client.id);
            if (const auto error = facts.history.stopped_by(*name))
                row.stopped_by =
                    *error == core::ErrorCode::none ? "APPLICATION_ERROR" : core::to_string(*error);
        }
        report.clients.push_back(std::move(row));
    }
}

void add_failures(const RunFacts& facts, Report& report) {
    std::map<std::string_view, ClientRow*> rows;
    for (ClientRow& row : report.clients) rows[row.name] = &row;
    for (const FailedSendRange& some : facts.history.failures()) {
        const auto row =
            rows.find(facts.names.text(facts.history.clients()[some.first.client].name));
        if (row == rows.end()) continue;
        CountedRecords& failed = row->second->failures[std::string(core::to_string(some.error))];
        failed.count += some.count;
        failed.records.add(row->first, some.first.n, some.count);
        if (failed.example.empty()) failed.example = fmt::format("{}/{}", row->first, some.first.n);
    }
    for (ClientRow& row : report.clients)
        for (auto& [error, failed] : row.failures) failed.records.close();
}

void add_unreadable(const RunFacts& facts, Report& report) {
    std::set<PartitionIndex> used;
    for (const BatchState& batch : facts.history.batches()) used.insert(batch.partition);
    for (const PartitionIndex partition : used) {
        if (facts.history.audit()[partition].readable || facts.history.is_deleted(partition))
            continue;
        const trace::Partition name = facts.history.partitions()[partition];
        report.unreadable.push_back(fmt::format("{}/{}", facts.names.text(name.topic), name.index));
    }
    std::ranges::sort(report.unreadable);
}

void add_checks(const scenario::Scenario& scenario, const RunFacts& facts, Report& report) {
    for (const CheckInfo& info : check_table)
        report.configured[info.name] = configured_for(facts.allowances.terms(), info.check, "");
    report.checks = check_rows(scenario, facts, report.configured);
    for (const auto& [name, result] : facts.checks)
        if (std::ranges::count(report.checks, name, &CheckRow::name) > 0) {
            report.scopes[std::string(name)] = result.by_scope;
            report.scopes[std::string(name)][""] = result.found;
        }
}

}  // namespace

std::string_view to_string(RunVerdict verdict) {
    switch (verdict) {
        case RunVerdict::as_expected: return "as-expected";
        case RunVerdict::not_as_expected: return "not-as-expected";
        case RunVerdict::vacuous: return "vacuous";
        case RunVerdict::invariant_broken: return "invariant-broken";
        case RunVerdict::incomplete: return "incomplete";
        case RunVerdict::inconclusive: return "inconclusive";
    }
    UNREACHABLE("a verdict without a word");
}

std::string_view to_string(Status status) {
    switch (status) {
        case Status::held: return "held";
        case Status::violated: return "violated";
        case Status::not_judged: return "not-judged";
    }
    UNREACHABLE("a status without a word");
}

std::int64_t count_named(const Counts& counts, std::string_view name) {
    if (name == "sent") return counts.sent;
    if (name == "acked") return counts.acked;
    if (name == "failed") return counts.failed;
    if (name == "unknown") return counts.unknown;
    if (name == "polled") return counts.polled;
    if (name == "processed") return counts.processed;
    if (name == "alarms") return counts.alarms;
    if (name == "retries") return counts.retries;
    if (name == "elections") return counts.elections;
    if (name == "dead-letters") return counts.dead_letters;
    if (name == "waiting") return counts.waiting;
    ASSERT(name == "rebalances", "a count that the language knows and the report does not");
    return counts.rebalances;
}

std::int64_t expected_count(const scenario::Scenario& scenario, const RunFacts& facts,
                            std::string_view name) {
    return count_named(reported_counts(scenario, facts), name) +
           (name == "failed" ? other_failed_sends(scenario, facts) : 0);
}

Report make_report(const scenario::Scenario& scenario, const RunFacts& facts) {
    Report report{.scenario = scenario.id,
                  .variant = scenario.variant,
                  .title = scenario.title,
                  .seed = facts.seed,
                  .trace_hash = facts.trace_hash,
                  .virtual_time_ns = facts.end.ns,
                  .events = facts.events,
                  .reached_duration = facts.reached_duration,
                  .counts = reported_counts(scenario, facts),
                  .faults = facts.faults,
                  .metrics = facts.metrics,
                  .kafka = scenario.cluster.fixes.release()};
    if (const auto& outside = facts.invariants.circumstances().outside)
        report.outside = {outside->event.value, outside->time.ns,
                          std::string(facts.names.text(outside->node)),
                          std::string(trace::name_of(outside->how))};
    report.account = facts.account;
    report.effects = facts.effects;
    add_checks(scenario, facts, report);
    if (!facts.incomplete) add_unreadable(facts, report);
    add_figures(scenario, facts, report);
    if (!facts.incomplete) add_compared(scenario, facts, report);
    report.guarantees = judge_guarantees(scenario, facts, facts.allowances.terms(), report);
    // Records are expected to wait in a run that was stopped early.
    std::erase_if(report.guarantees, [&](const GuaranteeRow& row) {
        return facts.incomplete && row.is_default && row.status != Status::violated;
    });
    for (GuaranteeRow& row : report.guarantees)
        if (facts.incomplete && row.status == Status::held) {
            row.status = Status::not_judged;
            row.causes = {{.kind = GuaranteeRow::Cause::Kind::stopped_early}};
        }
    add_invariants(scenario, facts, report);
    for (const trace::KindIndex kind : scenario.expect.reaches)
        if (kind >= facts.kinds_seen.size() || !facts.kinds_seen[kind])
            report.not_reached.emplace_back(trace::kind_names[kind]);
    add_clients(scenario, facts, report);
    add_failures(facts, report);
    report.nobody_connected = scenario.came.nobody_connected;
    report.verdict = verdict_of(report, facts.incomplete);
    report.accepting = accepting_lines(scenario, facts, report);
    return report;
}

RunVerdict verdict_of(const Report& report, bool incomplete) {
    for (const InvariantRow& row : report.invariants)
        if (row.broken > 0 && !row.allowed) return RunVerdict::invariant_broken;
    if (incomplete) return RunVerdict::incomplete;
    const bool checks_hold = std::ranges::all_of(report.checks, [](const CheckRow& row) {
        return row.holds || row.status == Status::not_judged;
    });
    const bool figures_hold = std::ranges::all_of(
        report.figures, [](const FigureRow& row) { return row.holds || !row.is_judged; });
    const auto has_guarantee = [&](Status status) {
        return std::ranges::count(report.guarantees, status, &GuaranteeRow::status) > 0;
    };
    if (!checks_hold || !figures_hold || !report.not_reached.empty() ||
        has_guarantee(Status::violated))
        return RunVerdict::not_as_expected;
    if (!std::ranges::all_of(report.checks, &CheckRow::holds) ||
        !std::ranges::all_of(report.figures, &FigureRow::holds) ||
        has_guarantee(Status::not_judged))
        return RunVerdict::inconclusive;
    if (std::ranges::any_of(report.faults, &FaultRow::vacuous)) return RunVerdict::vacuous;
    return RunVerdict::as_expected;
}

}  // namespace brokerscope::sim
