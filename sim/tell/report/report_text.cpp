// The report that a person reads on a terminal.

#include "sim/tell/report/report_text.h"
#include "sim/tell/report/figure_text.h"
#include "sim/tell/report/figure_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

namespace brokerscope::sim {

namespace {

class Paint {
public:
    explicit Paint(bool on) : on_(on) {}
    std::string good(std::string_view text) const { return with("32", text); }
    std::string bad(std::string_view text) const { return with("31;1", text); }
    std::string dim(std::string_view text) const { return with("2", text); }
    std::string strong(std::string_view text) const { return with("1", text); }

private:
    std::string with(std::string_view code, std::string_view text) const {
        return on_ ? fmt::format("\x1b[{}m{}\x1b[0m", code, text) : std::string(text);
    }
    bool on_;
};

std::string seconds_text(std::int64_t ns) {
    return fmt::format("{}.{:03} s", ns / 1'000'000'000, ns / 1'000'000 % 1'000);
}

/// Says things in the reader's language.
class Speech {
public:
    explicit Speech(std::string_view language) : language_(language) {}
    std::string_view operator()(std::string_view english, std::string_view chinese) const {
        return language_ == "zh" ? chinese : english;
    }
    template <class... Values>
    std::string fill(fmt::format_string<const Values&...> english,
                     fmt::format_string<const Values&...> chinese, const Values&... values) const {
        const fmt::string_view pattern = language_ == "zh" ? chinese : english;
        return fmt::vformat(pattern, fmt::make_format_args(values...));
    }
    std::string reason(const Promise& promise) const { return in_words(promise, language_); }

private:
    std::string_view language_;
};

std::string_view in_chinese(RunVerdict verdict) {
    switch (verdict) {
        case RunVerdict::as_expected: return "符合预期";
        case RunVerdict::not_as_expected: return "不符合预期";
        case RunVerdict::vacuous: return "无效：有故障什么也没影响到";
        case RunVerdict::invariant_broken: return "不变量被破坏";
        case RunVerdict::incomplete: return "未完成";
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

void add_clients(const Report& report, const Speech& say, std::string& text) {
    for (const ClientRow& row : report.clients) {
        const Counts& counts = row.counts;
        if (row.produces) {
            text += say.fill("  {:<12} sent {}, acknowledged {}", "  {:<12} 发送 {}，已确认 {}",
                             row.name, counts.sent, counts.acked);
            const auto add = [&](std::int64_t count, std::string_view en, std::string_view zh) {
                if (count > 0) text += fmt::format("{} {}", say(en, zh), count);
            };
            add(counts.failed, ", failed", "，失败");
            add(counts.unknown, ", outcome unknown", "，结果未知");
            add(counts.retries, ", batches sent again", "，重发批次");
            add(counts.alarms, ", alarms", "，报警");
            if (row.is_real) add(counts.polled, ", polled", "，读取");
        } else if (row.is_real) {
            text += say.fill("  {:<12} polled {}", "  {:<12} 读取 {}", row.name, counts.polled);
        } else {
            text += say.fill("  {:<12} polled {}, processed {}", "  {:<12} 读取 {}，处理 {}",
                             row.name, counts.polled, counts.processed);
        }
        text += '\n';
    }
}

void add_faults(const Report& report, const Paint& paint, const Speech& say, std::string& text) {
    if (report.faults.empty()) return;
    text += say("\nfaults\n", "\n故障\n");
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
        const std::string name = name_of(row);
        if (row.vacuous())
            text += paint.bad(say.fill("  {:<18} fired {}, touched nothing\n",
                                       "  {:<18} 触发 {} 次，什么也没影响到\n", name, row.fired));
        else
            text += say.fill("  {:<18} fired {}, touched {}\n", "  {:<18} 触发 {} 次，影响 {}\n",
                             name, row.fired, touched);
    }
}

std::string witness_text(const CheckRow::Seen& seen, const Speech& say) {
    std::string text;
    for (const std::string& record : seen.records)
        text += fmt::format("{}{}", text.empty() ? "" : say(" and ", " 和 "), record);
    if (!seen.offsets.empty()) {
        std::string offsets;
        for (const std::int64_t offset : seen.offsets)
            offsets += fmt::format("{}{}", offsets.empty() ? "" : ", ", offset);
        text += say.fill("{}{} at {}", "{}{} 的偏移量 {}",
                         text.empty() ? "" : say(" in ", "，位于 "), seen.partition, offsets);
    }
    if (seen.event) text += fmt::format("  #{}", *seen.event);
    return text;
}

void add_check(const CheckRow& row, const Paint& paint, const Speech& say, std::string& text) {
    std::string wanted;
    if (row.expected)
        wanted = say.fill("expected {}", "预期 {}", scenario::to_string(*row.expected));
    else
        wanted = fmt::format(
            "{}{}",
            row.promise.given ? say("promised: ", "有保证：") : say("not promised: ", "不保证："),
            say.reason(row.promise));
    const std::string mark = row.holds ? paint.good("ok ") : paint.bad("NO ");
    text +=
        fmt::format("  {} {:<22} {:>4}   {}\n", mark, name_of(row), row.found, paint.dim(wanted));
    if (row.found == 0) return;
    const std::size_t shown = std::min<std::size_t>(row.witnesses.size(), 3);
    for (std::size_t i = 0; i < shown; ++i)
        text += paint.dim(fmt::format("        {}\n", witness_text(row.witnesses[i], say)));
    if (row.found > static_cast<std::int64_t>(shown) && shown > 0)
        text += paint.dim(say.fill("        and {} more\n", "        还有 {} 处\n",
                                   row.found - static_cast<std::int64_t>(shown)));
}

void add_checks(const Report& report, const Paint& paint, const Speech& say, bool verbose,
                std::string& text) {
    text += say("\nchecks\n", "\n检查\n");
    std::int64_t quiet = 0;
    for (const CheckRow& row : report.checks) {
        if (!row.is_asked) continue;
        if (verbose || row.expected || row.found != 0)
            add_check(row, paint, say, text);
        else
            ++quiet;
    }
    if (quiet > 0)
        text += paint.dim(say.fill("      {} more checks found nothing\n",
                                   "      另外 {} 项检查没有发现问题\n", quiet));
    for (const FigureRow& row : report.figures)
        text += fmt::format(
            "  {} {:<22} {:>4}   {}\n", row.holds ? paint.good("ok ") : paint.bad("NO "),
            name_of(row), row.found,
            paint.dim(say.fill("expected {}", "预期 {}", scenario::to_string(row.expected))));
    for (const std::string& kind : report.not_reached)
        text += paint.bad(say.fill("  NO  {} never happened, though it had to\n",
                                   "  NO  {} 应当发生，却没有发生\n", kind));
}

void add_invariants(const Report& report, const Paint& paint, const Speech& say,
                    std::string& text) {
    std::int64_t held = 0;
    for (const InvariantRow& row : report.invariants) {
        if (!row.first) {
            ++held;
            continue;
        }
        const std::string line =
            say.fill("  {} broken {} times, first at #{}, {}: {}\n",
                     "  {} 被破坏 {} 次，首次在 #{}，{}：{}\n", row.name, row.broken,
                     row.first->event.value, seconds_text(row.first->time.ns), row.first->what);
        text += row.allowed ? line : paint.bad(line);
    }
    text += paint.dim(say.fill("      {} of {} invariants held at every event\n",
                               "      {} / {} 个不变量在每个事件上都成立\n", held,
                               report.invariants.size()));
}

/// What each change of the variants does to the figure that it is for.
std::string beside_text(const Report& report, const Speech& say, std::string_view language) {
    if (report.beside.empty()) return {};
    TextTable table(2);
    table.add({"", "", std::string(say("this run", "本次")), std::string(say("variant", "变体"))});
    for (const BesideRow& row : report.beside) {
        std::string title = row.title.in(language);
        table.add({title.empty() ? row.variant : std::move(title),
                   figure_words(plain(row.figure), language), value_text(row.figure, row.here),
                   value_text(row.figure, row.there), factor_text(row.there, row.here)});
    }
    return fmt::format("\n{}\n{}", say("beside the variants", "与变体相比"), table.text());
}

}  // namespace

std::string to_text(const Report& report, std::string_view language, bool colour, bool verbose) {
    const Paint paint(colour);
    const Speech say(language);
    std::string text = fmt::format("{}{}  {}\n", paint.strong(report.scenario),
                                   report.variant.empty() ? "" : " · " + report.variant,
                                   report.title.in(language));
    const std::string time = seconds_text(report.virtual_time_ns);
    // Without a recording nothing was counted.
    text += paint.dim(report.events == 0
                          ? say.fill("seed {}, {} of virtual time\n\n", "种子 {}，虚拟时间 {}\n\n",
                                     report.seed, time)
                          : say.fill("seed {}, {} of virtual time, {} events, trace {:016x}\n\n",
                                     "种子 {}，虚拟时间 {}，{} 个事件，轨迹 {:016x}\n\n",
                                     report.seed, time, report.events, report.trace_hash));
    add_clients(report, say, text);
    add_faults(report, paint, say, text);
    add_checks(report, paint, say, verbose, text);
    add_invariants(report, paint, say, text);
    text += beside_text(report, say, language);
    if (verbose) {
        text += say("\nmetrics\n", "\n指标\n");
        // The cluster's own topics have fifty partitions: JSON has them.
        for (const auto& [name, value] : report.metrics)
            if (!name.starts_with("unavailable.__"))
                text += fmt::format("  {:<34} {}\n", name, value);
    }
    if (report.outside)
        text += say.fill(
            "\nOutside the contract from {} on (#{}): the disk of {} has not kept what it "
            "confirmed.\nKafka promises nothing for that; only what the scenario "
            "expects is judged.\n",
            "\n从 {} 起（#{}）超出 Kafka 的保证范围：{} 的磁盘没有保住它确认过的数据。\n"
            "此后只判断场景自己写明的预期。\n",
            seconds_text(report.outside->time_ns), report.outside->event, report.outside->node);
    if (report.reached_duration)
        text += say("\nThe run reached its duration before everything was quiet.\n",
                    "\n一切平静下来之前，运行已到时限。\n");
    const bool good = report.verdict == RunVerdict::as_expected;
    const std::string_view verdict = say(to_string(report.verdict), in_chinese(report.verdict));
    text += fmt::format("\n{}{}\n", say("verdict: ", "结论："),
                        good ? paint.good(verdict) : paint.bad(verdict));
    return text;
}

std::string to_line(const Report& report, std::string_view language) {
    const Speech say(language);
    std::vector<std::string> reasons;
    for (const InvariantRow& row : report.invariants)
        if (row.broken > 0 && !row.allowed)
            reasons.push_back(
                say.fill("{} broken {} times", "{} 被破坏 {} 次", row.name, row.broken));
    for (const CheckRow& row : report.checks)
        if (!row.holds)
            reasons.push_back(
                say.fill("{} expected {}, found {}", "{} 预期 {}，实际 {}", name_of(row),
                         row.expected ? scenario::to_string(*row.expected) : "0", row.found));
    for (const FigureRow& row : report.figures)
        if (!row.holds)
            reasons.push_back(say.fill("{} expected {}, found {}", "{} 预期 {}，实际 {}",
                                       name_of(row), scenario::to_string(row.expected), row.found));
    for (const std::string& kind : report.not_reached)
        reasons.push_back(say.fill("{} never happened", "{} 没有发生", kind));
    for (const FaultRow& row : report.faults)
        if (row.vacuous())
            reasons.push_back(
                say.fill("fault {} touched nothing", "故障 {} 什么也没影响到", name_of(row)));
    return fmt::format("{}{} ({} {}): {}{}{}", report.scenario,
                       report.variant.empty() ? "" : " · " + report.variant, say("seed", "种子"),
                       report.seed, say(to_string(report.verdict), in_chinese(report.verdict)),
                       reasons.empty() ? "" : say(": ", "："), fmt::join(reasons, say("; ", "；")));
}

}  // namespace brokerscope::sim
