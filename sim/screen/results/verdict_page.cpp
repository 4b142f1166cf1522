#include "sim/screen/results/verdict_page.h"

#include "sim/screen/files/opening.h"
#include "sim/tell/report/account_text.h"
#include "sim/tell/report/report_text.h"

#include <algorithm>

namespace brokerscope::sim::ui {

namespace {

Translatable sentence_about(const Recording& run) {
    if (is_truncated(run)) return truncated_notice;
    if (run.program() != nullptr)
        return msg(
            "The program failed this trial of a crash test. The checks below see only Kafka.");
    switch (run.report().verdict) {
        case RunVerdict::as_expected: return msg("The run met the scenario's expectations.");
        case RunVerdict::not_as_expected:
            return msg("The run did not meet the scenario's expectations.");
        case RunVerdict::vacuous:
            return msg(
                "The expectations were met, but a fault had no effect, so this run proves "
                "nothing.");
        case RunVerdict::invariant_broken:
            return msg("An invariant was violated. This must never happen.");
        case RunVerdict::incomplete: return msg("The run was stopped before it finished.");
        case RunVerdict::inconclusive: return msg("A required check could not be judged.");
    }
    return {};
}

/// A check mark is only for a property that held, so that a loss never looks like a pass.
void qualify(const CheckRow& check, VerdictRow& row, const Speech& say) {
    const std::string why = in_words(check.reason, say.language());
    if (check.status == Status::not_judged) {
        row.result = say("? not judged");
        row.reason = say("Not judged, because {}.", why);
        return;
    }
    if (!why.empty()) row.reason = say("Not guaranteed, because {}.", why);
    if (!check.holds) return;
    if (check.found > 0)
        row.result = check.expected ? say("! as expected") : say("! allowed");
    else if (!why.empty())
        row.result = say("✓ in this run");
}

VerdictRow check_row(const CheckRow& check, const Speech& say) {
    constexpr std::size_t named_max = 3;
    VerdictRow row;
    row.check = check.name;
    row.name = check.scope ? check.name + " (" + *check.scope + ")" : check.name;
    row.expected = check.expected ? scenario::to_string(*check.expected) : say("not specified");
    row.found = std::to_string(check.found);
    row.holds = check.holds;
    qualify(check, row, say);
    for (const auto& seen : check.witnesses) {
        for (const std::string& record : seen.records)
            if (!std::ranges::contains(row.records, record)) row.records.push_back(record);
        if (row.event == trace::no_event)
            row.event = trace::EventId{seen.event.value_or(trace::no_event.value)};
    }
    for (std::size_t i = 0; i < std::min(row.records.size(), named_max); ++i)
        row.witness += (i == 0 ? "" : ", ") + row.records[i];
    if (row.records.size() > named_max) row.witness += " …";
    return row;
}

VerdictRow guarantee_row(const GuaranteeRow& guarantee, const Account& account, const Speech& say) {
    VerdictRow row;
    row.name = guarantee.title();
    row.expected = say("holds");
    row.holds = guarantee.status == Status::held;
    row.witness = guarantee_reason(guarantee, account, say.language());
    if (!row.witness.empty()) row.reason = guarantee_text(guarantee, account, say.language());
    if (guarantee.status == Status::not_judged)
        row.result = say("? not judged");
    else if (row.holds && !guarantee.exceptions.empty())
        row.result = say("! as expected");
    else if (row.holds && !guarantee.configured.given)
        row.result = say("✓ in this run");
    return row;
}

VerdictRow figure_row(const FigureRow& figure, const Speech& say) {
    using Unit = scenario::Comparison::Unit;
    scenario::Comparison found;
    found.value = figure.found;
    found.unit = figure.expected.unit == Unit::percent ? Unit::count : figure.expected.unit;
    return {.name = figure.scope.empty() ? figure.name : figure.name + " (" + figure.scope + ")",
            .expected = scenario::to_string(figure.expected),
            .found = figure.is_judged ? scenario::to_string(found) : say("not measured"),
            .holds = figure.holds};
}

VerdictRow invariant_row(const InvariantRow& invariant, const Speech& say) {
    VerdictRow row;
    row.check = invariant.name;
    row.name = invariant.name;
    row.expected = invariant.allowed ? say("may be violated") : say("never violated");
    row.found = say("violated ×{}", invariant.broken);
    row.holds = invariant.allowed;
    if (invariant.first) row.event = invariant.first->event;
    if (invariant.allowed) row.result = say("! as expected");
    if (invariant.status == Status::not_judged) {
        row.check.clear();
        row.found.clear();
        row.holds = true;
        row.result = say("? not judged");
        row.reason = say("Not judged, because {}.", in_words(invariant.reason, say.language()));
    }
    return row;
}

Row table_row(const VerdictRow& row, std::size_t index, const Speech& say) {
    // Harm keeps its color even if the scenario expects it.
    const Tone tone = row.records.empty() ? Tone::plain : Tone::harm;
    const std::string result =
        !row.result.empty() ? row.result : say(row.holds ? msg("✓ passed") : msg("✗ failed"));
    return {{{row.name, {}, tone},
             {row.expected},
             {row.found, {}, tone},
             {result, {}, tone},
             {row.witness, {}, tone}},
            {Verb::examine_row, std::to_string(index)},
            row.reason};
}

}  // namespace

std::vector<VerdictRow> verdict_rows(const Recording& run, const Speech& say) {
    std::vector<VerdictRow> rows;
    if (is_truncated(run)) return rows;
    const Report& report = run.report();
    for (const GuaranteeRow& guarantee : report.guarantees)
        if (guarantee.is_worth_showing())
            rows.push_back(guarantee_row(guarantee, report.account, say));
    // A check without an expectation and without a finding says nothing.
    for (const CheckRow& check : report.checks)
        if (check.is_asked && (check.expected || check.status != Status::held))
            rows.push_back(check_row(check, say));
    for (const FigureRow& figure : report.figures) rows.push_back(figure_row(figure, say));
    for (const InvariantRow& invariant : report.invariants)
        if (invariant.broken != 0 || invariant.status == Status::not_judged)
            rows.push_back(invariant_row(invariant, say));
    for (const std::string& kind : report.not_reached)
        rows.push_back({kind, say("occurs"), say("never"), false});
    for (const FaultRow& fault : report.faults)
        if (fault.vacuous())
            rows.push_back({say("fault {}: {}", fault.fault, fault.action), say("has an effect"),
                            say("no effect"), false});
    std::ranges::stable_partition(rows, [](const VerdictRow& row) { return !row.holds; });
    return rows;
}

Block verdict_page(const Recording& run, std::optional<std::size_t> current, const Speech& say) {
    constexpr std::size_t account_lines_max = 3;
    Block page;
    page.add_text(say(sentence_about(run)), Tone::title, "sentence");
    if (is_truncated(run)) return page;
    std::string account;
    for (const std::string& line : account_lines(run.report().account, run.report().effects,
                                                 say.language(), account_lines_max))
        account += (account.empty() ? "" : "\n") + line;
    page.add_text(account, Tone::plain, "account");

    std::vector<Row> rows;
    // A reason is too long for a cell. Without a selection, the first one is shown.
    std::string reason;
    for (const VerdictRow& row : verdict_rows(run, say)) {
        if (!row.reason.empty() && (current ? current == rows.size() : reason.empty()))
            reason = say("{}: {}", row.name, row.reason);
        rows.push_back(table_row(row, rows.size(), say));
    }
    Block& checks = page.add(Block::Kind::table, "verdict", {}, {Verb::select_row});
    checks.label = say("Check results");
    checks.value = std::to_string(run.hash());
    checks.table.columns = {{say("Check"), "dup-delivery (billing)"},
                            {say("Expected"), "may be violated"},
                            {say("Found"), "violated ×10"},
                            {say("Result"), "! as expected"},
                            {say("Details")}};
    checks.table.set_rows(std::move(rows));
    page.add_text(reason, Tone::plain, "reason");
    return page;
}

Block withheld_verdict_page(const Speech& say) {
    Block page;
    page.add_text(say("The verdict appears at the end of the run."), Tone::quiet);
    page.add(Block::Kind::row)
        .add(Block::Kind::button, "reveal", say("Reveal results"), {Verb::reveal});
    return page;
}

}  // namespace brokerscope::sim::ui
