// The report that a person reads on a terminal.

#include "sim/tell/report/report_text.h"
#include "core/base/printable.h"
#include "sim/language/speech.h"
#include "sim/scenario/metric_names.h"
#include "sim/tell/report/account_text.h"
#include "sim/tell/report/figure_text.h"
#include "sim/tell/report/figure_words.h"
#include "sim/tell/report/thousandths.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace {

enum class Tone : std::uint8_t { plain, good, bad, dim, strong, warning };

/// The text of a report. Only this class writes line breaks and terminal escapes: whatever is added
/// is made printable, so that a title or a name cannot forge a line.
class ReportPage {
public:
    explicit ReportPage(bool color) : color_(color) {}
    void add(std::string_view text, Tone tone = Tone::plain) {
        constexpr std::string_view codes[] = {"", "32", "31;1", "2", "1", "33"};
        const bool painted = color_ && tone != Tone::plain;
        if (painted) text_ += fmt::format("\x1b[{}m", codes[static_cast<std::size_t>(tone)]);
        text_ += core::printable(text);
        if (painted) text_ += "\x1b[0m";
    }
    /// Adds `text` and ends the line.
    void line(std::string_view text = {}, Tone tone = Tone::plain) {
        add(text, tone);
        text_ += '\n';
    }
    void heading(std::string_view text) {
        line();
        line(text);
    }
    /// A table has made its cells printable.
    void table(const TextTable& rows) { text_ += rows.text(); }
    std::string text() && { return std::move(text_); }

private:
    bool color_;
    std::string text_;
};

std::string seconds_text(std::int64_t ns) { return thousandths_text(ns / 1'000'000) + " s"; }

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

std::string name_of(const FaultRow& row) {
    return row.id.empty() ? fmt::format("{} {}", row.fault, row.action) : row.id;
}

std::string name_of(const CheckRow& row) {
    return row.scope ? fmt::format("{} ({})", row.name, *row.scope) : row.name;
}

std::string name_of(const FigureRow& row) {
    return row.scope.empty() ? row.name : fmt::format("{} ({})", row.name, row.scope);
}

void add_header(const Report& report, const Speech& say, std::string_view language,
                ReportPage& page) {
    page.add(report.scenario, Tone::strong);
    page.line(fmt::format("{}  {}", report.variant.empty() ? "" : " · " + report.variant,
                          report.title.in(language)));
    if (report.kafka != core::default_release)
        page.add(say("Kafka {}, ", core::to_string(report.kafka)), Tone::dim);
    page.add(say("seed {}, {} of virtual time", report.seed, seconds_text(report.virtual_time_ns)),
             Tone::dim);
    // Without a recording nothing was counted.
    if (report.events > 0)
        page.add(say(", {} events, trace {:016x}", report.events, report.trace_hash), Tone::dim);
    page.line();
    page.line();
}

void add_account(const Report& report, std::string_view language, bool verbose, ReportPage& page) {
    constexpr std::size_t lines_max = 8;
    for (const std::string& line :
         account_lines(report.account, report.effects, language, verbose ? SIZE_MAX : lines_max))
        page.line(line, Tone::strong);
    if (!report.account.empty()) page.line();
}

void add_clients(const Report& report, const Speech& say, ReportPage& page) {
    for (const ClientRow& row : report.clients) {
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
}

void add_faults(const Report& report, const Speech& say, ReportPage& page) {
    if (report.faults.empty()) return;
    page.heading(say("faults"));
    for (const FaultRow& row : report.faults) {
        std::string touched;
        const auto add = [&](std::int64_t count, Translatable one, Translatable many) {
            if (count == 0) return;
            touched += fmt::format("{}{}", touched.empty() ? "" : say(msg("between clauses", ", ")),
                                   say(count == 1 ? one : many, count));
        };
        add(row.messages, msg("{} message"), msg("{} messages"));
        add(row.bytes, msg("{} byte"), msg("{} bytes"));
        add(row.processes, msg("{} process"), msg("{} processes"));
        add(row.connections, msg("{} connection"), msg("{} connections"));
        const std::string fired = say("  {:<18} fired {}", name_of(row), say.times(row.fired));
        if (row.vacuous())
            page.line(say("{}, affected nothing", fired), Tone::bad);
        else
            page.line(say("{}, affected {}", fired, touched));
        if (row.is_cut_short)
            page.line(say("    cut short: the run settled before its `for` or `until` was reached"),
                      Tone::bad);
    }
}

std::string witness_text(const CheckRow::Seen& seen, const Speech& say) {
    std::string text;
    for (const std::string& record : seen.records)
        text += fmt::format("{}{}", text.empty() ? "" : say(" and "), record);
    if (!seen.first_partition.empty() && seen.offsets.size() == 2) {
        text += say(" in {} at offset {} and {} at offset {}", seen.first_partition,
                    seen.offsets.front(), seen.partition, seen.offsets.back());
    } else if (!seen.offsets.empty()) {
        std::string offsets;
        for (const std::int64_t offset : seen.offsets)
            offsets += fmt::format("{}{}", offsets.empty() ? "" : ", ", offset);
        text += say("{}{} at {} {}", text.empty() ? "" : say(" in "), seen.partition,
                    say(seen.offsets.size() == 1 ? msg("offset") : msg("offsets")), offsets);
    }
    if (seen.event) text += fmt::format("  #{}", *seen.event);
    return text;
}

enum class Mark : std::uint8_t { ok, failed, not_judged, allowed, expected };

Mark mark_of(bool holds) { return holds ? Mark::ok : Mark::failed; }

/// `ok` never appears next to a violation, even if the run passes.
Mark mark_of(const CheckRow& row) {
    if (row.status == Status::not_judged) return Mark::not_judged;
    if (!row.holds || row.found == 0) return mark_of(row.holds);
    return row.promise.given ? Mark::expected : Mark::allowed;
}

void add_mark(Mark mark, ReportPage& page) {
    constexpr std::pair<std::string_view, Tone> marks[] = {{"ok", Tone::good},
                                                           {"NO", Tone::bad},
                                                           {"??", Tone::bad},
                                                           {"allowed", Tone::warning},
                                                           {"expected", Tone::warning}};
    const auto& [word, tone] = marks[static_cast<std::size_t>(mark)];
    page.add(fmt::format("{:>9}", word), tone);
}

/// The line of a check, a count or a metric.
void add_result(Mark mark, std::string_view name, std::string_view found, std::string_view wanted,
                ReportPage& page) {
    add_mark(mark, page);
    page.add(fmt::format("  {:<22} {:>4}   ", name, found));
    page.line(wanted, Tone::dim);
}

void add_guarantees(const Report& report, const Speech& say, std::string_view language,
                    ReportPage& page) {
    if (!report.guarantees.empty()) page.heading(say("guarantees"));
    for (const GuaranteeRow& row : report.guarantees) {
        Mark mark = row.status == Status::not_judged ? Mark::not_judged
                                                     : mark_of(row.status == Status::held);
        if (mark == Mark::ok && !row.exceptions.empty()) mark = Mark::expected;
        add_mark(mark, page);
        page.line(fmt::format("  {} {}", row.name, guarantee_text(row, report.account, language)));
    }
}

/// A time is shown with a unit, like its expectation.
std::string found_text(const FigureRow& row) {
    if (row.expected.unit != scenario::Comparison::Unit::nanoseconds)
        return std::to_string(row.found);
    return value_text(scenario::metric_key(row.name), row.found);
}

/// What a check's count is held against, and what that result is worth.
std::string standard_of(const CheckRow& row, const Speech& say) {
    const std::string reason = in_words(row.reason, say.language());
    std::string expected =
        row.expected ? say("expected {}", scenario::to_string(*row.expected)) : "";
    const std::string before = row.expected ? expected + say("; ") : "";
    if (row.status == Status::not_judged) return before + say("not judged, because {}", reason);
    if (row.found == 0 && row.holds && !row.reason.because.empty())
        return before + say("held in this run; not guaranteed, because {}", reason);
    if (row.expected && (row.holds || row.found == 0)) return expected;
    if (!row.promise.given) return before + say("not guaranteed, because {}", reason);
    if (!row.configured.given) return before + say("nothing that happened in this run allows this");
    return before + say("guaranteed: {}", in_words(row.promise, say.language()));
}

/// If violations are allowed for different reasons, shows one for each, and returns true.
bool add_reasons(const CheckRow& row, const Speech& say, ReportPage& page) {
    std::vector<std::pair<const CheckRow::Kind*, std::int64_t>> reasons;
    for (const CheckRow::Kind& kind : row.kinds) {
        if (kind.promise.given) return false;
        const auto known = std::ranges::find(reasons, kind.promise.because, [](const auto& one) {
            return one.first->promise.because;
        });
        if (known == reasons.end())
            reasons.emplace_back(&kind, kind.count);
        else
            known->second += kind.count;
    }
    if (reasons.size() < 2) return false;
    for (const auto& [kind, count] : reasons)
        page.line(say("             {}  ({} of this kind: {})", witness_text(kind->first, say),
                      count, in_words(kind->promise, say.language())),
                  Tone::dim);
    return true;
}

void add_check(const CheckRow& row, const Speech& say, ReportPage& page) {
    add_result(mark_of(row), name_of(row), std::to_string(row.found), standard_of(row, say), page);
    if (row.found == 0 || add_reasons(row, say, page)) return;
    const std::size_t shown = std::min<std::size_t>(row.witnesses.size(), 3);
    for (std::size_t i = 0; i < shown; ++i)
        page.line("             " + witness_text(row.witnesses[i], say), Tone::dim);
    const std::int64_t more = row.found - static_cast<std::int64_t>(shown);
    if (more > 0 && shown > 0) page.line(say("             and {} more", more), Tone::dim);
    std::int64_t allowed = 0;
    for (const CheckRow::Kind& kind : row.kinds) allowed += kind.promise.given ? 0 : kind.count;
    if (allowed > 0 && allowed < row.found)
        page.line(say("             allowed: {}; not allowed: {}", allowed, row.found - allowed),
                  Tone::dim);
}

/// Checks or invariants that were not judged, on one line for each reason.
class UnjudgedList {
public:
    void add(std::string name, const Promise& reason) {
        auto known = std::ranges::find(lines_, reason, &Line::first);
        if (known == lines_.end()) known = lines_.insert(known, {reason, {}});
        known->second.push_back(std::move(name));
    }
    void print(const Speech& say, ReportPage& page) const {
        for (const auto& [reason, names] : lines_)
            page.line(say("       ??  {}: not judged, because {}",
                          fmt::format("{}", fmt::join(names, ", ")),
                          in_words(reason, say.language())));
    }

private:
    using Line = std::pair<Promise, std::vector<std::string>>;
    std::vector<Line> lines_;
};

void add_checks(const Report& report, const Speech& say, bool verbose, ReportPage& page) {
    page.heading(say("checks"));
    std::int64_t quiet = 0;
    UnjudgedList unjudged;
    for (const CheckRow& row : report.checks) {
        if (!row.is_asked) continue;
        if (verbose || row.expected || row.found != 0)
            add_check(row, say, page);
        else if (row.status == Status::not_judged)
            unjudged.add(row.name, row.reason);
        else
            ++quiet;
    }
    unjudged.print(say, page);
    if (quiet > 0)
        page.line(say(quiet == 1 ? msg("           {} more check found nothing")
                                 : msg("           {} more checks found nothing"),
                      quiet),
                  Tone::dim);
    for (const FigureRow& row : report.figures)
        add_result(row.is_judged ? mark_of(row.holds) : Mark::not_judged, name_of(row),
                   found_text(row),
                   say("expected {}{}", scenario::to_string(row.expected),
                       row.is_judged ? "" : say("; not judged, because nothing was measured")),
                   page);
    for (const std::string& kind : report.not_reached)
        page.line(say("       NO  {} was expected but never happened", kind), Tone::bad);
}

void add_invariants(const Report& report, const Speech& say, ReportPage& page) {
    std::int64_t held = 0;
    UnjudgedList unjudged;
    for (const InvariantRow& row : report.invariants) {
        if (row.status == Status::not_judged) unjudged.add(row.name, row.reason);
        if (row.status == Status::held && !row.first) ++held;
        if (!row.first) continue;
        page.line(say("  {} violated {}, first at #{}, {}: {}", row.name, say.times(row.broken),
                      row.first->event.value, seconds_text(row.first->time.ns), row.first->what),
                  row.allowed ? Tone::plain : Tone::bad);
    }
    unjudged.print(say, page);
    page.line(
        say("           {} of {} invariants held at every event", held, report.invariants.size()),
        Tone::dim);
}

/// The metrics of `expect: compare`, in this run and in each variant.
void add_comparisons(const Report& report, const Speech& say, std::string_view language,
                     ReportPage& page) {
    if (report.beside.empty()) return;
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

void add_metrics(const Report& report, const Speech& say, ReportPage& page) {
    page.heading(say("metrics"));
    // The cluster's own topics have fifty partitions: JSON has them.
    for (const auto& [name, value] : report.metrics)
        if (!name.starts_with("unavailable.__")) page.line(fmt::format("  {:<34} {}", name, value));
}

void add_verdict(const Report& report, const Speech& say, ReportPage& page) {
    if (report.nobody_connected) {
        page.line();
        page.line(say("No real client connected, so this run says nothing about your program."));
    }
    if (report.limited_history) {
        page.line();
        page.line(say("The verdict covers at most the counts, lost-acked and dup-log, because {}.",
                      in_words(*report.limited_history, say.language())));
    }
    if (!report.unreadable.empty()) {
        page.line();
        page.line(say("Not readable at the end of the run: {}.",
                      fmt::format("{}", fmt::join(report.unreadable, ", "))));
    }
    if (report.outside) {
        page.line();
        page.line(say(
            "Outside Kafka's guarantees from {} (#{}): the disk on {} lost or corrupted "
            "acknowledged data.",
            seconds_text(report.outside->time_ns), report.outside->event, report.outside->node));
        page.line(say("The guarantees still apply to everything that the damage did not reach."));
    }
    if (report.reached_duration) {
        page.line();
        page.line(say("The run reached its duration limit while there was still activity."));
    }
    page.line();
    page.add(say("verdict: "));
    page.line(say(word_for(report.verdict)),
              report.verdict == RunVerdict::as_expected ? Tone::good : Tone::bad);
}

}  // namespace

std::string to_text(const Report& report, std::string_view language, bool colour, bool verbose) {
    const Speech say(language);
    ReportPage page(colour);
    add_header(report, say, language, page);
    add_account(report, language, verbose, page);
    add_clients(report, say, page);
    add_faults(report, say, page);
    add_guarantees(report, say, language, page);
    add_checks(report, say, verbose, page);
    add_invariants(report, say, page);
    add_comparisons(report, say, language, page);
    if (verbose) add_metrics(report, say, page);
    add_verdict(report, say, page);
    return std::move(page).text();
}

std::string to_line(const Report& report, std::string_view language) {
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
            reasons.push_back(row.name + " " + guarantee_text(row, report.account, language));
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
