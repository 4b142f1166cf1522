#include "sim/judge/verdict/counted_report.h"

#include "sim/judge/guarantee/promises_to_programs.h"
#include "sim/scenario/guarantees.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// Faults can make Kafka allow a violation, and only the history tells whether they did.
void judge_by_count(CheckRow& row, RecordCounts::Finding finding, const Report& report) {
    // A minimum can show a violation, but never that there is none.
    if (finding.is_minimum &&
        (finding.count == 0 ||
         (row.expected && row.expected->holds(finding.count, report.counts.sent))))
        finding.is_exact = false;
    if (finding.count != row.found) {
        row.witnesses.clear();
        row.kinds.clear();
        row.promise = row.configured;
    }
    row.found = finding.count;
    row.holds = row.expected
                    ? finding.is_exact && row.expected->holds(row.found, report.counts.sent)
                    : row.found == 0 || !row.promise.given;
    if (!finding.is_exact || (!row.expected && !row.holds && !report.faults.empty())) return;
    row.status = row.found == 0 ? Status::held : Status::violated;
    row.reason = row.promise.given ? Promise{} : row.promise;
}

void extend_checks(Report& report, const scenario::Scenario& scenario,
                   RecordCounts::Findings findings, const Promise& reason) {
    for (const scenario::Client& client : scenario.clients)
        if (client.producer && client.producer->config.contains(possible_retries_setting))
            findings.duplicated.is_exact = false;
    for (CheckRow& row : report.checks) {
        row.status = Status::not_judged;
        row.reason = reason;
        row.holds &= !row.expected;
        if (row.name != Check::lost_acked && row.name != Check::dup_log) continue;
        const auto finding = row.name == Check::lost_acked ? findings.lost : findings.duplicated;
        if (!row.scope || finding.count == 0) judge_by_count(row, finding, report);
    }
}

}  // namespace

void extend_by_counts(Report& report, const scenario::Scenario& scenario,
                      const RecordCounts& counts, const trace::NameTable& names,
                      std::string_view why, bool has_ended) {
    const Promise reason{.because = std::string(why)};
    const auto counts_of = [&](const std::string& client) {
        const trace::Name* node = names.find(client);
        if (client.empty()) return counts.total();
        return node != nullptr ? counts.of(*node) : Counts{};
    };
    report.limited_history = reason;
    report.counts = counts.total();
    for (ClientRow& row : report.clients) row.counts = counts_of(row.name);
    extend_checks(report, scenario, counts.findings(), reason);
    for (FigureRow& row : report.figures) {
        row.is_judged = scenario::lists(scenario.expect, row.name) && row.name != "waiting" &&
                        row.name != "dead-letters";
        row.found = row.is_judged ? count_named(counts_of(row.scope), row.name) : 0;
        row.holds = row.is_judged && row.expected.holds(row.found, report.counts.sent);
    }
    for (const scenario::Compared& wanted : scenario.expect.compare)
        report.figures.push_back({.name = wanted.metric, .holds = false, .is_judged = false});
    for (InvariantRow& row : report.invariants) {
        if (row.status == Status::violated) continue;
        row.status = Status::not_judged;
        row.reason = reason;
    }
    // Of the default, counts can tell only whether acknowledged records were lost.
    const bool has_default =
        std::erase_if(report.guarantees, [](const auto& row) { return row.is_default; }) > 0 ||
        scenario.expect.guarantees.empty();
    for (GuaranteeRow& row : report.guarantees) {
        row.status = Status::not_judged;
        row.causes = {{.kind = GuaranteeRow::Cause::Kind::stopped_early}};
        row.also_open.clear();
    }
    const auto is_loss = [](const CheckRow& row) {
        return row.name == Check::lost_acked && !row.expected && row.found > 0;
    };
    if (has_default && std::ranges::any_of(report.checks, is_loss))
        report.guarantees.push_back(
            {.name = std::string(to_string(scenario::Guarantee::by_default)),
             .is_default = true,
             .status = Status::violated,
             .causes = {{.kind = GuaranteeRow::Cause::Kind::check,
                         .accepted_by = std::string(check_name(Check::lost_acked))}}});
    report.accepting.clear();
    // They would describe only the beginning.
    report.account.clear();
    report.effects.clear();
    report.metrics.clear();
    report.scopes.clear();
    report.verdict = verdict_of(report, !has_ended);
}

}  // namespace brokerscope::sim
