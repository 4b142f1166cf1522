#include "sim/experiment/audit/summary.h"

#include "core/base/printable.h"
#include "core/base/shell_word.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::audit {

namespace {

std::string first_few(std::vector<std::string> items, std::size_t most, const Wording& say) {
    if (items.size() <= most) return say.list(items);
    const std::size_t rest = items.size() - most;
    items.resize(most);
    return say("{} and {} more", "{} 及另外 {} 个", say.list(items), rest);
}

/// Equal for problems that one change removes.
std::string likeness(const Problem& problem) {
    return fmt::format("{} {} {}", problem.fails(),
                       problem.level == Problem::Level::not_judged ? problem.text : problem.rule,
                       place_of(problem.origin));
}

SummaryItem item_of(const Scan& scan, const std::vector<const Problem*>& alike,
                    const TextOptions& options) {
    const Wording say{scan.language};
    const Problem& first = *alike.front();
    std::set<std::string> units;
    std::vector<std::string> topics;
    for (const Problem* problem : alike) {
        units.insert(problem->unit);
        if (!problem->topic.empty()) topics.push_back(problem->topic);
    }
    SummaryItem item{first.level, place_of(first.origin), say("not judged", "无法判定"), first.text,
                     fixes_of(first, say)};
    if (first.level != Problem::Level::not_judged)
        item.title = (first.level == Problem::Level::error ? say("error: ", "错误：")
                                                           : say("warning: ", "警告：")) +
                     first.rule;
    if (scan.units.size() > 1 && !first.origin.file.ends_with(first.unit))
        item.title += " [" + first_few({units.begin(), units.end()}, 2, say) + "]";
    const std::string topic = topics.empty() ? "" : "topic " + first_few(topics, 1, say);
    if (first.origin.file == live_cluster)
        item.place = topic.empty() ? first.origin.file : topic;
    else if (!topic.empty())
        item.title += " (" + topic + ")";
    if (!first.fix.empty() && !first.fix.front().note.empty() &&
        first.level == Problem::Level::error)
        item.text += say(" ", "") + first.fix.front().note;
    for (std::string& fix : item.fixes)
        if (fix.starts_with("kafka-configs.sh ") && !options.connection.empty())
            fix.insert(fix.find(' '), " " + options.connection);
    if (const Finding* finding = scan.counterexample(first);
        finding != nullptr && !finding->scenario_path.empty())
        item.replay = "brokerscope run " + core::shell_word(finding->scenario_path);
    return item;
}

}  // namespace

std::vector<std::string> fixes_of(const Problem& problem, const Wording& say) {
    std::vector<std::string> fixes;
    for (const FileChange& change : problem.fix) {
        const bool is_here =
            change.file == problem.origin.file &&
            (change.spelled.line == 0 || change.spelled.line == problem.origin.line);
        const std::string place = is_here ? change.spelled.section : say.place(change);
        fixes.push_back(change.spelled.text + (place.empty() ? "" : " (" + place + ")"));
    }
    return fixes;
}

std::vector<SummaryItem> summary_items(const Scan& scan, const TextOptions& options) {
    std::vector<std::vector<const Problem*>> groups;
    std::map<std::string, std::size_t> positions;
    for (const Problem& problem : scan.problems) {
        if (problem.is_accepted()) continue;
        std::size_t position =
            positions.try_emplace(likeness(problem), groups.size()).first->second;
        // The topics of one unit share an item too, and what is not judged does so across units.
        if (position == groups.size() && !options.verbose && !problem.topic.empty()) {
            const std::string wider =
                problem.level == Problem::Level::not_judged
                    ? problem.text
                    : fmt::format("{} {} {}", problem.unit, problem.rule, problem.fails());
            position = positions[likeness(problem)] =
                positions.try_emplace(wider, position).first->second;
        }
        if (position == groups.size()) groups.emplace_back();
        groups[position].push_back(&problem);
    }
    std::vector<SummaryItem> items;
    items.reserve(groups.size());
    for (const auto& alike : groups) items.push_back(item_of(scan, alike, options));
    return items;
}

std::string verdict_of(const Scan& scan) {
    const Wording say{scan.language};
    std::size_t total = 0;
    for (const UnitAudit& one : scan.audits) total += one.topics.size();
    const bool by_topic = scan.units.size() == 1 && total > 1;
    if (!by_topic) total = scan.units.size();
    std::set<std::string> failed, down, doubtful;
    for (const Problem& problem : scan.problems) {
        const std::string& who = by_topic ? problem.topic : problem.unit;
        if (!problem.fails()) continue;
        if (problem.level == Problem::Level::error)
            (problem.breaks.empty() ? down : failed).insert(who);
        else if (!failed.contains(who) && !down.contains(who))
            doubtful.insert(who);
    }
    std::vector<std::string> broken;
    for (const std::string& guarantee : scan.required)
        if (scan.holds(guarantee) == false) broken.push_back(guarantee);
    std::vector<std::string> parts;
    const auto add = [&](std::size_t count, const std::string& what) {
        if (count == 0) return;
        const std::string who =
            total == 1       ? say(parts.empty() ? "this configuration" : "it", "该配置")
            : !parts.empty() ? say("{}", "{} 个", count)
            : by_topic       ? say("{} of {} topics", "{1} 个 topic 中有 {0} 个", count, total)
                             : say("{} of {} units", "{1} 个单元中有 {0} 个", count, total);
        parts.push_back(who + say(" ", "") + what);
    };
    add(failed.size(), broken.empty() || say.list(broken) == "at-least-once"
                           ? say("can lose records", "可能丢失消息")
                           : say("can break {}", "可能违反 {}", say.list(broken)));
    add(down.size(),
        say(down.size() == 1 ? "rejects writes now" : "reject writes now", "现在就会拒绝写入"));
    add(doubtful.size(),
        say(doubtful.size() == 1 ? "was not judged" : "were not judged", "无法判定"));
    const std::string all = fmt::format("{}", fmt::join(parts, say("; ", "；")));
    if (!failed.empty() || !down.empty()) return say("FAIL: {}.", "不通过：{}。", all);
    if (!doubtful.empty())
        return total == 1 ? say("NOT JUDGED: the answer depends on something unknown.",
                                "无法判定：结果取决于未知的内容。")
                          : say("NOT JUDGED: {}.", "无法判定：{}。", all);
    if (scan.audits.empty() || std::ranges::any_of(scan.problems, &Problem::is_accepted))
        return say("PASS: there is no finding except those that you have accepted.",
                   "通过：除已接受的问题外，没有其他问题。");
    std::vector<scenario::FaultModel> models = scan.audits.front().audit.models;
    if (scan.excludes_power) std::erase(models, scenario::FaultModel::power);
    const auto is_combined = [](const UnitAudit& one) { return !one.audit.combined.empty(); };
    return say("PASS: {} held in every run under {}{}.",
               "通过：{0} 在 {1} 下{2}的每次运行中都成立。",
               scan.required.empty() ? "at-least-once" : say.list(scan.required),
               scenario::to_string(models),
               std::ranges::all_of(scan.audits, is_combined)
                   ? say(", alone and combined", "（单独及组合）")
                   : "");
}

std::vector<std::string> closing_lines(const Scan& scan, bool verbose) {
    const Wording say{scan.language};
    std::vector<std::string> lines, passed;
    for (const std::string& unit : scan.units)
        if (scan.holds({}, unit) == true) passed.push_back(unit);
    if (scan.units.size() > 1 && !passed.empty())
        lines.push_back(
            say("Passed: {}", "通过：{}", first_few(passed, verbose ? SIZE_MAX : 8, say)));
    if (const auto count = std::ranges::count_if(scan.problems, &Problem::is_accepted); count > 0)
        lines.push_back(
            say("Accepted by a comment or the baseline: {}", "已通过注释或基线接受：{}", count));
    if (!scan.normal.empty())
        lines.push_back(say("Normal for Kafka: {}.", "Kafka 的常态：{}。",
                            fmt::format("{}", fmt::join(scan.normal, say("; ", "；")))));
    const auto add = [&](const std::set<std::string>& all, const std::string& label) {
        const std::size_t most = verbose ? all.size() : 3;
        for (const std::string& line : all | std::views::take(most)) lines.push_back(label + line);
        if (all.size() > most)
            lines.back() += say(" (and {} more)", "（另有 {} 条）", all.size() - most);
    };
    add(scan.risks, say("Not guaranteed: ", "不保证："));
    add(scan.notes, say("Note: ", "注意："));
    return lines;
}

std::string to_text(const Scan& scan, const TextOptions& options) {
    const Wording say{scan.language};
    const auto styled = [&](const std::string& part, std::string_view style) {
        return options.color ? fmt::format("\x1b[{}m{}\x1b[0m", style, core::printable(part))
                             : core::printable(part);
    };
    std::string text = styled(verdict_of(scan), scan.holds() == true ? "1;32" : "1;31") + "\n\n";
    for (const SummaryItem& item : summary_items(scan, options)) {
        const bool is_error = item.level == Problem::Level::error;
        text += styled(item.place + ": ", "1") + styled(item.title, is_error ? "1;31" : "33") +
                (is_error ? "\n  " : ": ") + core::printable(item.text) + "\n";
        if (!item.fixes.empty())
            text += say("  Fix: ", "  修改：") +
                    styled(fmt::format("{}", fmt::join(item.fixes, "; ")), "1") + "\n";
        if (!item.replay.empty())
            text += say("  Replay: ", "  重现：") + core::printable(item.replay) + "\n";
    }
    if (!text.ends_with("\n\n")) text += "\n";
    for (const std::string& line : closing_lines(scan, options.verbose))
        text += core::printable(line) + "\n";
    if (!options.verbose)
        return text + say("Details: add {}-v. Counterexamples: add --save FOLDER.\n",
                          "详情：加上 {}-v。反例：加上 --save FOLDER。\n",
                          std::string(scan.units.size() > 1 ? "--unit NAME " : ""));
    for (const UnitAudit& one : scan.audits)
        text += "\n" + styled(fmt::format("== {} {}", one.unit, say.list(one.topics)), "1") + "\n" +
                to_text(one.audit, options.color);
    return text;
}

}  // namespace brokerscope::sim::audit
