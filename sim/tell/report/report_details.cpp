// The report for `--verbose`: every client, fault, check and metric.

#include "sim/tell/report/account_text.h"
#include "sim/tell/report/report_page.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

namespace brokerscope::sim::report_page {

namespace {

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
        page.line(fmt::format("  {} {}",
                              row.is_default ? say("{} (the default)", row.name) : row.title(),
                              guarantee_text(row, report.account, language)));
    }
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

void add_checks(const Report& report, const Speech& say, ReportPage& page) {
    page.heading(say("checks"));
    for (const CheckRow& row : report.checks)
        if (row.is_asked) add_check(row, say, page);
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
    for (const InvariantRow& row : report.invariants) {
        if (row.status == Status::not_judged)
            page.line(say("       ??  {}: not judged, because {}", row.name,
                          in_words(row.reason, say.language())));
        if (row.status == Status::held && !row.first) ++held;
        if (!row.first) continue;
        page.line(say("  {} violated {}, first at #{}, {}: {}", row.name, say.times(row.broken),
                      row.first->event.value, seconds_text(row.first->time.ns), row.first->what),
                  row.allowed ? Tone::plain : Tone::bad);
    }
    page.line(
        say("           {} of {} invariants held at every event", held, report.invariants.size()),
        Tone::dim);
}

void add_metrics(const Report& report, const Speech& say, ReportPage& page) {
    page.heading(say("metrics"));
    // The cluster's own topics have fifty partitions: JSON has them.
    for (const auto& [name, value] : report.metrics)
        if (!name.starts_with("unavailable.__")) page.line(fmt::format("  {:<34} {}", name, value));
}

}  // namespace

void add_details(const Report& report, const Speech& say, ReportPage& page) {
    add_header(report, say, say.language(), page);
    for (const std::string& line :
         account_lines(report.account, report.effects, say.language(), SIZE_MAX))
        page.line(line, Tone::strong);
    if (!report.account.empty()) page.line();
    for (const ClientRow& row : report.clients) add_client(row, say, page);
    add_faults(report, say, page);
    add_guarantees(report, say, say.language(), page);
    add_checks(report, say, page);
    add_invariants(report, say, page);
    add_comparisons(report, say, page);
    add_metrics(report, say, page);
}

}  // namespace brokerscope::sim::report_page
