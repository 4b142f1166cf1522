// The report that a person reads on a terminal: the parts that both of its forms have.

#include "sim/tell/report/report_text.h"
#include "sim/scenario/metric_names.h"
#include "sim/tell/report/account_text.h"
#include "sim/tell/report/figure_words.h"
#include "sim/tell/report/report_page.h"
#include "sim/tell/report/thousandths.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdint>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace report_page {

std::string seconds_text(std::int64_t ns) { return thousandths_text(ns / 1'000'000) + " s"; }

std::string name_of(const FaultRow& row) {
    return row.id.empty() ? fmt::format("{} {}", row.fault, row.action) : row.id;
}

std::string name_of(const CheckRow& row) {
    return row.scope ? fmt::format("{} ({})", row.name, *row.scope) : row.name;
}

std::string name_of(const FigureRow& row) {
    return row.scope.empty() ? row.name : fmt::format("{} ({})", row.name, row.scope);
}

std::string found_text(const FigureRow& row) {
    if (row.expected.unit != scenario::Comparison::Unit::nanoseconds)
        return std::to_string(row.found);
    return value_text(scenario::metric_key(row.name), row.found);
}

void add_client(const ClientRow& row, const Speech& say, ReportPage& page) {
    const Counts& counts = row.counts;
    page.add(fmt::format("  {:<12} ", row.name));
    if (row.produces) {
        page.add(say("sent {}, acknowledged {}", counts.sent, counts.acked));
        const auto add = [&](std::int64_t count, Translatable pattern) {
            if (count > 0) page.add(say(pattern, count));
        };
        add(counts.failed, msg(", failed {}"));
        add(counts.unknown, msg(", outcome unknown {}"));
        add(counts.retries, msg(", batch retries {}"));
        add(counts.alarms, msg(", alarms {}"));
        if (row.is_real) add(counts.polled, msg(", polled {}"));
    } else {
        page.add(say("polled {}", counts.polled));
        if (!row.is_real) page.add(say(", processed {}", counts.processed));
    }
    if (!row.stopped_by.empty()) page.add(say("; stopped after {}", row.stopped_by), Tone::bad);
    page.line();
}

void add_comparisons(const Report& report, const Speech& say, ReportPage& page) {
    if (report.beside.empty()) return;
    const std::string& language = say.language();
    TextTable table(2);
    table.add({"", "", say("this run"), say("variant")});
    for (const BesideRow& row : report.beside) {
        const std::string title = row.title.in(language);
        table.add({title.empty() ? row.variant : title, figure_words(plain(row.figure), language),
                   value_text(row.figure, row.here), value_text(row.figure, row.there),
                   factor_text(row.there, row.here)});
    }
    page.heading(say("compared with the variants"));
    page.table(table);
}

namespace {

Translatable word_for(RunVerdict verdict) {
    switch (verdict) {
        case RunVerdict::as_expected: return msg("a verdict", "as-expected");
        case RunVerdict::not_as_expected: return msg("a verdict", "not-as-expected");
        case RunVerdict::vacuous: return msg("a verdict", "vacuous");
        case RunVerdict::invariant_broken: return msg("a verdict", "invariant-broken");
        case RunVerdict::incomplete: return msg("a verdict", "incomplete");
        case RunVerdict::inconclusive: return msg("a verdict", "inconclusive");
    }
    UNREACHABLE("a verdict without a word");
}

/// What limits the verdict.
void add_remarks(const Report& report, const Speech& say, ReportPage& page) {
    if (report.nobody_connected) {
        page.gap();
        page.line(say("No real client connected, so this run says nothing about your program."));
    }
    if (report.limited_history) {
        page.gap();
        page.line(say("The verdict covers at most the counts, lost-acked and dup-log, because {}.",
                      in_words(*report.limited_history, say.language())));
    }
    if (!report.unreadable.empty()) {
        page.gap();
        page.line(say("Not readable at the end of the run: {}.",
                      fmt::format("{}", fmt::join(report.unreadable, ", "))));
    }
    if (report.outside) {
        page.gap();
        page.line(say(
            "Outside Kafka's guarantees from {} (#{}): the disk on {} lost or corrupted "
            "acknowledged data.",
            seconds_text(report.outside->time_ns), report.outside->event, report.outside->node));
        page.line(say("The guarantees still apply to everything that the damage did not reach."));
    }
    if (report.reached_duration) {
        page.gap();
        page.line(say("The run reached its duration limit while there was still activity."));
    }
}

}  // namespace
}  // namespace report_page

std::string to_text(const Report& report, std::string_view language, bool colour, bool verbose,
                    const ReportNotes& notes) {
    using namespace report_page;
    const Speech say(language);
    const bool passes = report.verdict == RunVerdict::as_expected;
    ReportPage page(colour);
    (verbose ? add_details : add_summary)(report, say, page);
    add_remarks(report, say, page);
    if (verbose) page.gap();
    if (!report.accepting.empty()) page.line(accepting_text(report.accepting, language));
    if (!passes && report.verdict != RunVerdict::incomplete && !notes.explain_command.empty())
        page.line(say("Why, and what prevents it: {}", notes.explain_command));
    if (!notes.confirmation.empty()) page.line(notes.confirmation, Tone::dim);
    page.gap();
    page.add(say("verdict: "));
    page.line(say(word_for(report.verdict)), passes ? Tone::good : Tone::bad);
    return std::move(page).text();
}

std::string to_line(const Report& report, std::string_view language) {
    using namespace report_page;
    const Speech say(language);
    std::vector<std::string> reasons;
    for (const InvariantRow& row : report.invariants)
        if (row.broken > 0 && !row.allowed)
            reasons.push_back(say("{} violated {}", row.name, say.times(row.broken)));
    for (const CheckRow& row : report.checks)
        if (!row.holds && row.status == Status::not_judged)
            reasons.push_back(say("{} not judged, because {}", name_of(row),
                                  in_words(row.reason, say.language())));
        else if (!row.holds)
            reasons.push_back(say("{} expected {}, found {}", name_of(row),
                                  row.expected ? scenario::to_string(*row.expected) : "0",
                                  row.found));
    for (const FigureRow& row : report.figures)
        if (!row.is_judged)
            reasons.push_back(say("{} was not measured", name_of(row)));
        else if (!row.holds)
            reasons.push_back(say("{} expected {}, found {}", name_of(row),
                                  scenario::to_string(row.expected), found_text(row)));
    for (const GuaranteeRow& row : report.guarantees)
        if (row.status != Status::held)
            reasons.push_back(row.title() + " " + guarantee_text(row, report.account, language));
    for (const std::string& kind : report.not_reached)
        reasons.push_back(say("{} never happened", kind));
    for (const FaultRow& row : report.faults)
        if (row.vacuous()) reasons.push_back(say("fault {} affected nothing", name_of(row)));
    return core::printable(fmt::format("{}{} ({} {}): {}{}{}", report.scenario,
                                       report.variant.empty() ? "" : " · " + report.variant,
                                       say("seed"), report.seed, say(word_for(report.verdict)),
                                       reasons.empty() ? "" : say(": "),
                                       fmt::join(reasons, say("; "))));
}

}  // namespace brokerscope::sim
