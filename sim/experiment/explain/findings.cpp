// Collects what went wrong in a run, and chooses the harm that a question is about.
#include "sim/experiment/explain/subject.h"

#include "core/base/printable.h"
#include "sim/experiment/explain/contains.h"
#include "sim/judge/trace/event_text.h"
#include "sim/scenario/check_table.h"
#include "sim/scenario/forms.h"
#include "sim/scenario/metric_names.h"

#include <algorithm>
#include <map>

namespace brokerscope::sim::narrative {

namespace {

using Kind = cause::Harm::Kind;

constexpr std::string_view producer_counts[] = {"sent", "acked", "failed", "unknown", "alarms"};
constexpr std::string_view other_counts[] = {"polled", "processed", "retries", "elections",
                                             "rebalances"};

/// The scenario was written to show this harm.
bool is_expected(const Findings& findings, const cause::Harm& harm) {
    const CheckRow* row = harm.kind == Kind::check ? findings.row_of(harm) : nullptr;
    return row != nullptr && row->expected && !row->expected->holds(0, 0);
}

/// A latency as a harm, which is gone in a run with less than `limit`.
cause::Harm high_latency(const Findings& findings, std::string_view name, std::int64_t limit) {
    using scenario::Comparison;
    cause::Harm harm{
        .kind = Kind::figure,
        .name = std::string(name),
        .expected = Comparison{Comparison::Relation::less, limit, Comparison::Unit::nanoseconds}};
    harm.amount = cause::measure(harm, findings.outcome);
    return harm;
}

/// The scenario was written to show that something is slow.
std::optional<cause::Harm> expected_latency(const Findings& findings) {
    for (const FigureRow& row : findings.what.report.figures)
        if (row.name.contains(".latency.") && !row.expected.holds(0, 0) &&
            row.expected.holds(INT64_MAX, 0))
            return high_latency(findings, row.name, row.expected.value);
    return std::nullopt;
}

/// A harm for something that can be asked about although nothing is wrong with it.
std::optional<cause::Harm> harm_on_request(const Findings& findings, std::string_view name) {
    if (name == "stall" && !findings.outcome.stalls.empty())
        return cause::harm_of(findings.outcome.stalls.front());
    for (const CheckRow& row : findings.what.report.checks) {
        if (row.name != name) continue;
        if (row.found > 0 && !row.witnesses.empty())
            return cause::Harm{.name = row.name,
                               .scope = row.scope.value_or(""),
                               .amount = row.found,
                               .example = row.witnesses.front()};
        if (row.status == Status::not_judged)
            return cause::Harm{.kind = Kind::not_judged, .name = row.name, .amount = 1};
    }
    if (auto harm = expected_latency(findings); harm && harm->name == name) return harm;
    if (name == "failed" || (!contains(producer_counts, name) && !contains(other_counts, name) &&
                             scenario::find_metric_fault(name)))
        return std::nullopt;
    return cause::Harm{.kind = Kind::figure, .name = std::string(name)};
}

}  // namespace

bool is_producer_count(std::string_view name) { return contains(producer_counts, name); }

Findings::Findings(const Explainable& explainable, std::string_view language)
    : what(explainable),
      words{
          what.reader.names(),
          // Edits are faults only in the scenario that is rerun.
          what.reruns != nullptr && what.reruns->edits > 0 ? what.reruns->scenario : what.scenario,
          language},
      survey(survey_trace(what.reader, words)),
      outcome{what.report, cause::find_stalls(what.reader, words.scenario)},
      harms(cause::harms_of(outcome)) {
    for (const FailureGroup& group : survey.failures) {
        if (group.is_call) continue;
        const std::pair key(words.name(group.example.client),
                            std::string(core::to_string(group.error)));
        outcome.failures[key] += group.count;
        outcome.failed_records[key].push_back(group.example.number.value);
    }
    if (survey.unread.empty()) return;
    cause::Harm unread{.kind = Kind::figure,
                       .name = "polled",
                       .topic = words.name(survey.unread.front().partition.topic)};
    for (const UnreadRecords& records : survey.unread)
        if (words.name(records.partition.topic) == unread.topic) unread.amount += records.count;
    unread.expected = {.relation = scenario::Comparison::Relation::at_least,
                       .value = what.report.counts.polled + unread.amount};
    harms.insert(std::ranges::find(harms, Kind::stall, &cause::Harm::kind), std::move(unread));
}

const FailureGroup* Findings::failure_of(std::string_view client) const {
    for (const FailureGroup& group : survey.failures)
        if (client.empty() || words.names.text(group.example.client) == client) return &group;
    return nullptr;
}

cause::Harm Findings::narrowed(cause::Harm harm) const {
    const FailureGroup* group = harm.kind == Kind::failed_sends ? failure_of(harm.who) : nullptr;
    if (group == nullptr || group->is_call) return harm;
    const std::string error(core::to_string(group->error));
    const std::int64_t count = outcome.failures.at({harm.who, error});
    harm.example = {.records = {to_string(group->example, words.names)}};
    if (count >= harm.amount) return harm;
    harm.reason = error;
    harm.others = harm.amount - count;
    harm.amount = count;
    return harm;
}

const CheckRow* Findings::row_of(const cause::Harm& harm) const {
    const CheckRow* found = nullptr;
    for (const CheckRow& row : what.report.checks)
        if (row.name == harm.name && (found == nullptr || row.scope.value_or("") == harm.scope))
            found = &row;
    return found;
}

bool is_unread(const cause::Harm& harm) { return harm.kind == Kind::figure && !harm.topic.empty(); }

std::string question_for(const cause::Harm& harm) {
    if (is_unread(harm)) return "unread";
    return harm.kind == Kind::stopped ? "stopped" : harm.name;
}

std::expected<std::optional<cause::Harm>, std::string> choose_harm(const Findings& findings,
                                                                   std::string_view check) {
    const std::vector<cause::Harm>& harms = findings.harms;
    const auto first = [&](const std::function<bool(const cause::Harm&)>& fits) {
        const auto found = std::ranges::find_if(harms, fits);
        return found == harms.end() ? std::nullopt : std::optional(*found);
    };
    if (check.empty()) {
        if (auto harm = first([&](const cause::Harm& one) { return one.fails_run; })) return harm;
        if (auto harm = first([&](const cause::Harm& one) { return is_expected(findings, one); }))
            return harm;
        return harms.empty() ? expected_latency(findings) : harms.front();
    }
    if (auto harm = first([&](const cause::Harm& one) { return question_for(one) == check; }))
        return harm;
    if (check == "unknown" || check == "alarms")
        if (auto harm =
                first([](const cause::Harm& one) { return one.kind == Kind::failed_sends; }))
            return harm;
    if (auto harm = harm_on_request(findings, check)) return harm;
    constexpr std::string_view others[] = {"failed", "stopped", "unread", "stall", "vacuous"};
    if (contains(check_names, check) || contains(invariant_names, check) || contains(others, check))
        return std::nullopt;
    return std::unexpected("there is no check \"" + core::printable(check) +
                           "\". --check takes a check, an invariant, a count, a metric, or one of "
                           "failed, stopped, unread, stall and vacuous");
}

}  // namespace brokerscope::sim::narrative
