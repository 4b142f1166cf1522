// The report that a person reads on a terminal.

#include "sim/tell/report/report_text.h"
#include "core/base/printable.h"
#include "sim/scenario/metric_names.h"
#include "sim/scenario/speech.h"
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

std::string_view in_chinese(RunVerdict verdict) {
    switch (verdict) {
        case RunVerdict::as_expected: return "符合预期";
        case RunVerdict::not_as_expected: return "不符合预期";
        case RunVerdict::vacuous: return "无效：有故障什么也没影响到";
        case RunVerdict::invariant_broken: return "不变量被破坏";
        case RunVerdict::incomplete: return "未完成";
        case RunVerdict::inconclusive: return "无法判定";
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
        page.add(say.fill("Kafka {}, ", "Kafka {}，", core::to_string(report.kafka)), Tone::dim);
    page.add(say.fill("seed {}, {} of virtual time", "种子 {}，虚拟时间 {}", report.seed,
                      seconds_text(report.virtual_time_ns)),
             Tone::dim);
    // Without a recording nothing was counted.
    if (report.events > 0)
        page.add(say.fill(", {} events, trace {:016x}", "，{} 个事件，轨迹 {:016x}", report.events,
                          report.trace_hash),
                 Tone::dim);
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
            page.add(say.fill("sent {}, acknowledged {}", "发送 {}，已确认 {}", counts.sent,
                              counts.acked));
            const auto add = [&](std::int64_t count, std::string_view en, std::string_view zh) {
                if (count > 0) page.add(fmt::format("{} {}", say(en, zh), count));
            };
            add(counts.failed, ", failed", "，失败");
            add(counts.unknown, ", outcome unknown", "，结果未知");
            add(counts.retries, ", batch retries", "，重发批次");
            add(counts.alarms, ", alarms", "，报警");
            if (row.is_real) add(counts.polled, ", polled", "，读取");
        } else {
            page.add(say.fill("polled {}", "读取 {}", counts.polled));
            if (!row.is_real) page.add(say.fill(", processed {}", "，处理 {}", counts.processed));
        }
        if (!row.stopped_by.empty())
            page.add(say.fill("; stopped after {}", "；因 {} 停止", row.stopped_by), Tone::bad);
        page.line();
    }
}

void add_faults(const Report& report, const Speech& say, ReportPage& page) {
    if (report.faults.empty()) return;
    page.heading(say("faults", "故障"));
    for (const FaultRow& row : report.faults) {
        std::string touched;
        const auto add = [&](std::int64_t count, std::string_view one, std::string_view many,
                             std::string_view zh) {
            if (count == 0) return;
            touched += fmt::format("{}{} {}", touched.empty() ? "" : say(", ", "，"), count,
                                   say(count == 1 ? one : many, zh));
        };
        add(row.messages, "message", "messages", "条报文");
        add(row.bytes, "byte", "bytes", "字节");
        add(row.processes, "process", "processes", "个进程");
        add(row.connections, "connection", "connections", "个连接");
        const std::string fired =
            say.fill("  {:<18} fired {}", "  {:<18} 触发 {}", name_of(row), say.times(row.fired));
        if (row.vacuous())
            page.line(say.fill("{}, affected nothing", "{}，什么也没影响到", fired), Tone::bad);
        else
            page.line(say.fill("{}, affected {}", "{}，影响 {}", fired, touched));
        if (row.is_cut_short)
            page.line(say("    cut short: the run settled before its `for` or `until` was reached",
                          "    提前结束：还没到 `for` 或 `until`，运行就进入了收尾阶段"),
                      Tone::bad);
    }
}

std::string witness_text(const CheckRow::Seen& seen, const Speech& say) {
    std::string text;
    for (const std::string& record : seen.records)
        text += fmt::format("{}{}", text.empty() ? "" : say(" and ", " 和 "), record);
    if (!seen.first_partition.empty() && seen.offsets.size() == 2) {
        text += say.fill(" in {} at offset {} and {} at offset {}",
                         "，位于 {} 的偏移量 {} 和 {} 的偏移量 {}", seen.first_partition,
                         seen.offsets.front(), seen.partition, seen.offsets.back());
    } else if (!seen.offsets.empty()) {
        std::string offsets;
        for (const std::int64_t offset : seen.offsets)
            offsets += fmt::format("{}{}", offsets.empty() ? "" : ", ", offset);
        text += say.fill("{}{} at {} {}", "{}{} 的{} {}",
                         text.empty() ? "" : say(" in ", "，位于 "), seen.partition,
                         say(seen.offsets.size() == 1 ? "offset" : "offsets", "偏移量"), offsets);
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
    if (!report.guarantees.empty()) page.heading(say("guarantees", "保证"));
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
        row.expected ? say.fill("expected {}", "预期 {}", scenario::to_string(*row.expected)) : "";
    const std::string before = row.expected ? expected + std::string(say("; ", "；")) : "";
    if (row.status == Status::not_judged)
        return before + say.fill("not judged, because {}", "无法判定，因为{}", reason);
    if (row.found == 0 && row.holds && !row.reason.because.empty())
        return before + say.fill("held in this run; not guaranteed, because {}",
                                 "本次运行成立；但不保证，因为{}", reason);
    if (row.expected && (row.holds || row.found == 0)) return expected;
    if (!row.promise.given)
        return before + say.fill("not guaranteed, because {}", "不保证，因为{}", reason);
    if (!row.configured.given)
        return before + std::string(say("nothing that happened in this run allows this",
                                        "本次运行中没有任何事件允许这一结果"));
    return before + say.fill("guaranteed: {}", "有保证：{}", in_words(row.promise, say.language()));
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
        page.line(say.fill("             {}  ({} of this kind: {})",
                           "             {}  （这类共 {} 处：{}）", witness_text(kind->first, say),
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
    if (more > 0 && shown > 0)
        page.line(say.fill("             and {} more", "             还有 {} 处", more), Tone::dim);
    std::int64_t allowed = 0;
    for (const CheckRow::Kind& kind : row.kinds) allowed += kind.promise.given ? 0 : kind.count;
    if (allowed > 0 && allowed < row.found)
        page.line(say.fill("             allowed: {}; not allowed: {}",
                           "             允许：{}；不允许：{}", allowed, row.found - allowed),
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
            page.line(say.fill(
                "       ??  {}: not judged, because {}", "       ??  {}：无法判定，因为{}",
                fmt::format("{}", fmt::join(names, ", ")), in_words(reason, say.language())));
    }

private:
    using Line = std::pair<Promise, std::vector<std::string>>;
    std::vector<Line> lines_;
};

void add_checks(const Report& report, const Speech& say, bool verbose, ReportPage& page) {
    page.heading(say("checks", "检查"));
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
        page.line(
            say.fill("           {} more {} found nothing", "           另外 {} {}没有发现问题",
                     quiet, say(quiet == 1 ? "check" : "checks", "项检查")),
            Tone::dim);
    for (const FigureRow& row : report.figures)
        add_result(row.is_judged ? mark_of(row.holds) : Mark::not_judged, name_of(row),
                   found_text(row),
                   say.fill("expected {}{}", "预期 {}{}", scenario::to_string(row.expected),
                            row.is_judged ? ""
                                          : say("; not judged, because nothing was measured",
                                                "；无法判定，因为没有测到数据")),
                   page);
    for (const std::string& kind : report.not_reached)
        page.line(say.fill("       NO  {} was expected but never happened",
                           "       NO  {} 应当发生，却没有发生", kind),
                  Tone::bad);
}

void add_invariants(const Report& report, const Speech& say, ReportPage& page) {
    std::int64_t held = 0;
    UnjudgedList unjudged;
    for (const InvariantRow& row : report.invariants) {
        if (row.status == Status::not_judged) unjudged.add(row.name, row.reason);
        if (row.status == Status::held && !row.first) ++held;
        if (!row.first) continue;
        page.line(
            say.fill("  {} violated {}, first at #{}, {}: {}", "  {} 被破坏 {}，首次在 #{}，{}：{}",
                     row.name, say.times(row.broken), row.first->event.value,
                     seconds_text(row.first->time.ns), row.first->what),
            row.allowed ? Tone::plain : Tone::bad);
    }
    unjudged.print(say, page);
    page.line(
        say.fill("           {} of {} invariants held at every event",
                 "           {} / {} 个不变量在每个事件上都成立", held, report.invariants.size()),
        Tone::dim);
}

/// The metrics of `expect: compare`, in this run and in each variant.
void add_comparisons(const Report& report, const Speech& say, std::string_view language,
                     ReportPage& page) {
    if (report.beside.empty()) return;
    TextTable table(2);
    table.add({"", "", std::string(say("this run", "本次")), std::string(say("variant", "变体"))});
    for (const BesideRow& row : report.beside) {
        const std::string title = row.title.in(language);
        table.add({title.empty() ? row.variant : title, figure_words(plain(row.figure), language),
                   value_text(row.figure, row.here), value_text(row.figure, row.there),
                   factor_text(row.there, row.here)});
    }
    page.heading(say("compared with the variants", "与变体相比"));
    page.table(table);
}

void add_metrics(const Report& report, const Speech& say, ReportPage& page) {
    page.heading(say("metrics", "指标"));
    // The cluster's own topics have fifty partitions: JSON has them.
    for (const auto& [name, value] : report.metrics)
        if (!name.starts_with("unavailable.__")) page.line(fmt::format("  {:<34} {}", name, value));
}

void add_verdict(const Report& report, const Speech& say, ReportPage& page) {
    if (report.nobody_connected) {
        page.line();
        page.line(say("No real client connected, so this run says nothing about your program.",
                      "没有真实客户端连接，所以这次运行不能说明你的程序是否正确。"));
    }
    if (report.limited_history) {
        page.line();
        page.line(
            say.fill("The verdict covers at most the counts, lost-acked and dup-log, because {}.",
                     "结论最多只涵盖计数、lost-acked 和 dup-log，因为{}。",
                     in_words(*report.limited_history, say.language())));
    }
    if (!report.unreadable.empty()) {
        page.line();
        page.line(say.fill("Not readable at the end of the run: {}.", "运行结束时无法读取：{}。",
                           fmt::format("{}", fmt::join(report.unreadable, ", "))));
    }
    if (report.outside) {
        page.line();
        page.line(say.fill(
            "Outside Kafka's guarantees from {} (#{}): the disk on {} lost or corrupted "
            "acknowledged data.",
            "从 {} 起（#{}）超出 Kafka 的保证范围：{} 的磁盘没有保住它确认过的数据。",
            seconds_text(report.outside->time_ns), report.outside->event, report.outside->node));
        page.line(say("The guarantees still apply to everything that the damage did not reach.",
                      "未受损坏影响的部分仍适用各项保证。"));
    }
    if (report.reached_duration) {
        page.line();
        page.line(say("The run reached its duration limit while there was still activity.",
                      "一切平静下来之前，运行已到时限。"));
    }
    page.line();
    page.add(say("verdict: ", "结论："));
    page.line(say(to_string(report.verdict), in_chinese(report.verdict)),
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
            reasons.push_back(
                say.fill("{} violated {}", "{} 被破坏 {}", row.name, say.times(row.broken)));
    for (const CheckRow& row : report.checks)
        if (!row.holds && row.status == Status::not_judged)
            reasons.push_back(say.fill("{} not judged, because {}", "{} 无法判定，因为{}",
                                       name_of(row), in_words(row.reason, say.language())));
        else if (!row.holds)
            reasons.push_back(
                say.fill("{} expected {}, found {}", "{} 预期 {}，实际 {}", name_of(row),
                         row.expected ? scenario::to_string(*row.expected) : "0", row.found));
    for (const FigureRow& row : report.figures)
        if (!row.is_judged)
            reasons.push_back(say.fill("{} was not measured", "{} 没有测到数据", name_of(row)));
        else if (!row.holds)
            reasons.push_back(say.fill("{} expected {}, found {}", "{} 预期 {}，实际 {}",
                                       name_of(row), scenario::to_string(row.expected),
                                       found_text(row)));
    for (const GuaranteeRow& row : report.guarantees)
        if (row.status != Status::held)
            reasons.push_back(row.name + " " + guarantee_text(row, report.account, language));
    for (const std::string& kind : report.not_reached)
        reasons.push_back(say.fill("{} never happened", "{} 没有发生", kind));
    for (const FaultRow& row : report.faults)
        if (row.vacuous())
            reasons.push_back(
                say.fill("fault {} affected nothing", "故障 {} 什么也没影响到", name_of(row)));
    return core::printable(
        fmt::format("{}{} ({} {}): {}{}{}", report.scenario,
                    report.variant.empty() ? "" : " · " + report.variant, say("seed", "种子"),
                    report.seed, say(to_string(report.verdict), in_chinese(report.verdict)),
                    reasons.empty() ? "" : say(": ", "："), fmt::join(reasons, say("; ", "；"))));
}

}  // namespace brokerscope::sim
