#include "sim/explain/question.h"

#include <algorithm>

#include "core/base/printable.h"
#include "sim/explain/remedy/remedies.h"
#include "sim/scenario/metric_names.h"

namespace brokerscope::sim::narrative {

namespace {

constexpr std::string_view producer_counts = "sent|acked|failed|unknown|alarms";

/// Something that can be asked about although nothing is wrong with it.
std::optional<cause::Harm> harm_on_request(const cause::Outcome& outcome, std::string_view name) {
    using Kind = cause::Harm::Kind;
    if (name == "stall" && !outcome.stalls.empty()) return harm_of(outcome.stalls.front());
    for (const cause::RepeatedError& error : outcome.errors)
        if (name == "errors" && !error.is_request) return harm_of(error);
    for (const CheckRow& row : outcome.report.checks)
        if (row.name == name && (row.found > 0 || row.status == Status::not_judged))
            return cause::Harm{.kind = row.found > 0 ? Kind::check : Kind::not_judged,
                               .name = row.name,
                               .scope = row.scope.value_or(""),
                               .reason = row.reason.because,
                               .amount = std::max<std::int64_t>(row.found, 1),
                               .follows = row.found > 0 &&
                                          std::ranges::all_of(row.kinds, &CheckRow::Kind::follows)};
    for (const InvariantRow& row : outcome.report.invariants)
        if (row.name == name && row.status == Status::not_judged)
            return cause::Harm{.kind = Kind::not_judged,
                               .name = row.name,
                               .reason = row.reason.because,
                               .amount = 1};
    if (name == "failed" ||
        (!cause::is_one_of(name, producer_counts) &&
         !cause::is_one_of(name, "polled|processed|retries|elections|rebalances") &&
         scenario::find_metric_fault(name)))
        return std::nullopt;
    cause::Harm figure{.kind = Kind::figure, .name = std::string(name)};
    figure.amount = value_of(figure, outcome).value_or(0);
    return figure;
}

std::optional<cause::Harm> main_harm(const cause::Outcome& outcome,
                                     const std::vector<cause::Harm>& harms) {
    // What fails the run, or else what the scenario was written to show.
    for (const cause::Harm& harm : harms)
        if (harm.fails_run || (harm.expected && !harm.expected->holds(0, 0))) return harm;
    if (!harms.empty()) return harms.front();
    for (const FigureRow& row : outcome.report.figures)
        if (row.name.contains(".latency.") && !row.expected.holds(0, 0) &&
            row.expected.holds(INT64_MAX, 0))
            return harm_on_request(outcome, row.name);
    return std::nullopt;
}

/// The names of the harms that can be behind `asked`.
std::string_view names_behind(const cause::Harm& asked) {
    if (asked.kind == cause::Harm::Kind::not_judged)
        return asked.name.starts_with("Q-") ? "" : "stopped|waiting|unread|errors";
    if (asked.kind == cause::Harm::Kind::records && asked.end == RecordEnd::unsent)
        return "stopped";
    if (asked.follows && asked.name != Check::order_key && asked.name != Check::order_global)
        return "lost-acked|lost-unheard|ghost-effect|unread|dropped";
    if (asked.follows) return "dup-effect";
    if (asked.kind != cause::Harm::Kind::figure) return "";
    if (cause::is_one_of(asked.name, producer_counts)) return "lost-unheard|stopped|failed|waiting";
    if (!cause::is_one_of(asked.name, "polled|processed")) return "";
    if (asked.expected && asked.amount > asked.expected->value)
        return "dup-log|dup-effect|dup-delivery|aborted-read";
    return "lost-acked|lost-unheard|lost-effect|lost-delivery|stopped|failed|unread|waiting";
}

}  // namespace

std::expected<std::optional<Problem>, std::string> choose_problem(
    const cause::Outcome& outcome, const std::vector<cause::Harm>& harms, std::string_view check) {
    const auto named = std::ranges::find(harms, check, &cause::Harm::name);
    const std::optional<cause::Harm> asked = check.empty() ? main_harm(outcome, harms)
                                             : named != harms.end()
                                                 ? *named
                                                 : harm_on_request(outcome, check);
    if (asked) {
        // A check that was not judged is explained by what the account says about its records.
        const auto open =
            std::ranges::find(harms, cause::Harm::Kind::not_judged, &cause::Harm::kind);
        const bool is_from_account =
            asked->kind == cause::Harm::Kind::records || asked->kind == cause::Harm::Kind::keys;
        if (check.empty() && is_from_account && open != harms.end() && open->fails_run)
            return Problem{*open, *asked};
        const auto behind = std::ranges::find_if(harms, [&](const cause::Harm& one) {
            return one.kind < cause::Harm::Kind::not_judged &&
                   cause::is_one_of(one.name, names_behind(*asked));
        });
        return Problem{*asked, behind == harms.end() ? *asked : *behind};
    }
    if (std::ranges::contains(check_names, check) ||
        std::ranges::contains(invariant_names, check) ||
        cause::is_one_of(check, "|failed|stopped|unread|waiting|errors|stall|vacuous"))
        return std::nullopt;
    return std::unexpected("there is no check \"" + core::printable(check) +
                           "\". --check takes a check, an invariant, a count, a metric, or one of "
                           "failed, stopped, unread, waiting, errors, stall and vacuous");
}

bool is_same_problem(const cause::Harm& harm, const cause::Harm& main,
                     const cause::Outcome& outcome) {
    using Kind = cause::Harm::Kind;
    if (harm.kind == Kind::stall)
        return main.kind == Kind::stall
                   ? harm.stall.from < main.stall.to && main.stall.from < harm.stall.to
                   : harm.who == main.who && (symptoms_of(harm) & symptoms_of(main)) != 0;
    if (harm.kind == main.kind &&
        std::tie(harm.name, harm.scope, harm.who, harm.topic, harm.reason) ==
            std::tie(main.name, main.scope, main.who, main.topic, main.reason))
        return true;
    if (harm.kind == Kind::not_judged)
        return (main.kind == harm.kind && main.reason == harm.reason) ||
               cause::is_one_of(main.name, names_behind(harm));
    const std::vector<CheckRow::Seen> cases = cases_of(harm, outcome);
    return (symptoms_of(harm) & symptoms_of(main)) != 0 && !cases.empty() &&
           has_case(main, cases.front(), outcome);
}

}  // namespace brokerscope::sim::narrative
