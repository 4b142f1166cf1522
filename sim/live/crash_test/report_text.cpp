// The report that a person reads on a terminal.

#include "core/base/printable.h"
#include "sim/live/crash_test/account.h"
#include "sim/live/crash_test/coverage.h"
#include "sim/live/crash_test/diagnosis.h"
#include "sim/live/crash_test/problems.h"
#include "sim/live/crash_test/report.h"
#include "sim/live/crash_test/wording.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>

namespace brokerscope::sim::crash_test {

namespace {

constexpr std::ptrdiff_t moments_before = 6;
constexpr std::ptrdiff_t moments_after = 10;

/// Consecutive requests of one kind become one line.
std::vector<Moment> condensed(const std::vector<Moment>& timeline, const Speech& say) {
    const auto kind_of = [](const Moment& moment) {
        return moment.text.substr(0, moment.text.find(' '));
    };
    std::vector<Moment> moments;
    for (std::size_t first = 0, end = 0; first < timeline.size(); first = end) {
        const Moment& moment = timeline[first];
        const bool is_repeated =
            !moment.is_fault && (kind_of(moment) == "Produce" || kind_of(moment) == "JoinGroup");
        for (++end; is_repeated && end < timeline.size() && !timeline[end].is_fault &&
                    timeline[end].instance == moment.instance &&
                    timeline[end].service == moment.service &&
                    kind_of(timeline[end]) == kind_of(moment);)
            ++end;
        moments.push_back(moment);
        if (end - first > 1)
            moments.back().text += say.fill(" (and {} more)", "（还有 {} 个）", end - first - 1);
    }
    return moments;
}

std::string timeline_of(const TrialResult& trial, const ReportContext& context, const Speech& say) {
    const std::vector<Moment> moments = condensed(trial.outcome.timeline, say);
    const std::ptrdiff_t count = std::ssize(moments);
    const std::ptrdiff_t fault = std::ranges::find_if(moments, &Moment::is_fault) - moments.begin();
    const std::ptrdiff_t first =
        context.is_verbose ? 0 : std::max(fault - moments_before, std::ptrdiff_t{0});
    const std::ptrdiff_t end =
        context.is_verbose ? count : std::min(fault + 1 + moments_after, count);
    std::string text;
    for (std::ptrdiff_t i = first; i < end; ++i) {
        const Moment& moment = moments[static_cast<std::size_t>(i)];
        const std::string who = context.spec.instances > 1
                                    ? say.fill("instance {}: ", "实例 {}：", moment.instance)
                                    : "";
        text +=
            fmt::format("  {} {:6.2f} s  {}{}\n", moment.is_fault ? '*' : ' ', moment.at,
                        (moment.service.empty() ? "" : moment.service + ": ") + who, moment.text);
    }
    return text;
}

/// The first failure in full. Others mostly have the same cause, and get a line each.
std::string trials_of(const SearchResult& result, const ReportContext& context, const Speech& say) {
    const TrialStatus shown =
        result.count(TrialStatus::failed) > 0 ? TrialStatus::failed : TrialStatus::unconfirmed;
    const std::array words{say("passed", "通过"), say("also failed", "也失败了"),
                           say("not confirmed", "未能确认"), say("not reached", "未到达")};
    std::string full;
    std::string lines;
    for (const TrialResult& trial : result.trials) {
        const bool has_failed =
            trial.status == TrialStatus::failed || trial.status == TrialStatus::unconfirmed;
        if (context.is_verbose ? has_failed : trial.status == shown && full.empty()) {
            full += "\n" + to_text(trial, context);
        } else if (has_failed || context.is_verbose) {
            lines += fmt::format("{}: {}\n", words[static_cast<std::size_t>(trial.status)],
                                 describe(trial, say));
            if (has_failed) lines += fmt::format("  {}\n", describe_harm(trial, say).front());
        }
    }
    for (const TrialResult& trial : result.trials)
        if (trial.status == TrialStatus::passed && trial.needed_restart())
            lines +=
                say.fill("note: when {}, the program stops working until it is restarted{}\n",
                         "注意：{} 时，程序会停止工作，直到被重启{}\n", describe(trial, say),
                         trial.fault().kind != FaultKind::retriable_error
                             ? ""
                             : say(". librdkafka also stalls like this on Apache Kafka, when the "
                                   "coordinator moves at that moment",
                                   "。在 Apache Kafka 上，如果协调者恰好在此时迁移，librdkafka "
                                   "也会这样停滞"));
    return lines.empty() ? full : full + "\n" + lines;
}

std::string summary_of(const SearchResult& result, const Spec& spec, const Speech& say) {
    std::map<FaultKind, int> kinds;
    for (const TrialResult& trial : result.trials)
        if (trial.status != TrialStatus::not_reached) ++kinds[trial.fault().kind];
    std::vector<std::string> counts;
    counts.reserve(kinds.size());
    for (const auto& [kind, count] : kinds)
        counts.push_back(fmt::format("{} {}", count, name_of(kind)));
    std::string text = say.fill("Ran {} of {} trials in {:.0f} s, {} at a time",
                                "用 {2:.0f} 秒运行了 {1} 个试验中的 {0} 个，每次 {3} 个",
                                result.trials.size(), result.planned, result.duration, result.jobs);
    text += counts.empty() ? "\n" : fmt::format(": {}\n", fmt::join(counts, ", "));
    if (result.is_single_trial && result.count(TrialStatus::passed) > 0)
        text += say.fill(
            "It passed in {} runs. A failure that needs a certain timing can still pass, so also "
            "test without --only.\n",
            "它在 {} 次运行中通过了。依赖特定时序的失败仍可能通过，所以也请不带 --only "
            "再测一次。\n",
            result.trials.front().runs);
    if (result.storms > 0)
        text += say.fill(
            "{} of them shared {} runs, with the input in parts.\n",
            "其中 {} 个共用了 {} 次运行，输入分批写入。\n",
            std::ranges::count_if(result.trials,
                                  [](const TrialResult& one) { return one.fault().parts > 0; }),
            result.storms);
    if (const std::size_t missed = result.count(TrialStatus::not_reached); missed > 0)
        text += say.fill(
            "In {} of them, the program did not come to the step, so there was no fault.\n",
            "其中 {} 个试验里程序没有走到那一步，所以没有故障。\n", missed);
    for (const auto& [waiver, count] : result.skipped)
        text += say.fill("Skipped {} (trials: {})\n", "跳过了 {}（{} 个试验）\n", waiver, count);
    for (const TrialResult& trial : result.trials)
        if (trial.status == TrialStatus::passed && !trial.folder.empty())
            text += say.fill("Files: {}\n", "文件：{}\n", core::printable(trial.folder));
    for (const std::string& doubt : describe_doubts(result, say)) text += doubt + "\n";
    if (result.verdict() == SearchVerdict::passed)
        text += fmt::format("{}{}\n", say("Not covered: ", "未覆盖："),
                            fmt::join(describe_limits(result, spec), say("; ", "；")));
    return text;
}

}  // namespace

std::string kept_file(const TrialResult& trial, const char* name) {
    const std::string path = trial.folder + "/" + name;
    std::error_code ignored;
    return !trial.folder.empty() && std::filesystem::exists(path, ignored) ? path : "";
}

std::string to_text(const TrialResult& trial, const ReportContext& context) {
    const Speech say(context.spec.language);
    const bool is_confirmed = trial.status == TrialStatus::failed;
    std::string text = fmt::format(
        "{}: {}\n", is_confirmed ? say("FAILED", "失败") : say("Not confirmed", "未能确认"),
        describe(trial, say));
    for (const std::string& line : describe_harm(trial, say)) text += fmt::format("  {}\n", line);
    if (!trial.is_unfinished())
        text += is_confirmed ? say.fill("  It failed in 2 of {} runs.\n",
                                        "  {} 次运行中失败了 2 次。\n", trial.runs)
                             : say.fill("  It failed in only 1 of {} runs.\n",
                                        "  {} 次运行中只失败了 1 次。\n", trial.runs);
    text += fmt::format("\n  {}\n{}", say("What the program did", "程序做了什么"),
                        timeline_of(trial, context, say));
    const std::vector<ProgramAccount::Step> story = story_of(trial, context.spec);
    if (trial.record && story.size() > 1) {
        text += say.fill("\n  What happened to {}\n", "\n  {} 经历了什么\n",
                         some_of({trial.record->name}));
        for (const ProgramAccount::Step& step : story) text += fmt::format("    {}\n", step.text);
    }
    const Diagnosis diagnosis = diagnose(trial, context.spec);
    text += say.fill("\n  Likely cause: {}\n  Fix: {}\n", "\n  可能的原因：{}\n  修复：{}\n",
                     diagnosis.why, diagnosis.fix);
    if (!trial.output.empty())
        text += fmt::format("\n  {}\n{}", say("The end of its output", "程序输出的末尾"),
                            quoted_output(trial.output) + "\n");
    if (trial.folder.empty())
        return text + std::string(say("\n  The trial's folder could not be kept.\n",
                                      "\n  无法保存该试验的目录。\n"));
    text += say.fill("\n  Files:     {}\n", "\n  文件：{}\n", core::printable(trial.folder));
    if (const std::string recording = kept_file(trial, recording_file); !recording.empty())
        text += say.fill("  Recording: {}\n", "  录制：{}\n", core::printable(recording));
    return text + say.fill("  Repeat:    {}\n", "  重现：{}\n",
                           core::printable(context.repeat_command(kept_file(trial, trial_file))));
}

std::string to_text(const SearchResult& result, const ReportContext& context) {
    if (result.reference.empty()) return {};
    const Speech say(context.spec.language);
    std::string text = describe_counts(result.inputs, result.reference, say) + "\n" +
                       say.fill("Without faults, the program takes {} steps and leaves:\n",
                                "没有故障时，程序走了 {} 步，留下：\n", result.steps);
    for (const ReferenceResult& one : result.reference)
        text += fmt::format(
            "  {} {} {} ({}{})\n", one.items.size(),
            one.check.is_topic() ? say("records in", "条消息，在") : say("lines from", "行，来自"),
            core::printable(one.check.what),
            one.check.is_exactly_once ? "exactly-once" : "at-least-once",
            one.input_field.empty()
                ? ""
                : say.fill(", matched to the input by its {}", "，按 {} 与输入对应",
                           core::printable(one.input_field)));
    for (const std::string& group : result.rewound_groups)
        text += say.fill(
            "Group {} would skip the input (auto.offset.reset=latest), so it starts with offsets "
            "at the beginning.\n",
            "组 {} 会跳过输入（auto.offset.reset=latest），所以预先把它的偏移量设在开头。\n",
            core::printable(group));
    if (result.mirrors_project)
        text +=
            say("The program does not start in an empty folder, so it runs in a copy of the "
                "current one.\n",
                "程序在空目录里无法启动，所以在当前目录的副本里运行。\n");
    text += trials_of(result, context, say);
    const SearchVerdict verdict = result.verdict();
    return text + "\n" + summary_of(result, context.spec, say) +
           say.fill("verdict: {}\n", "结论：{}\n",
                    verdict == SearchVerdict::passed       ? say("passed", "通过")
                    : verdict == SearchVerdict::failed     ? say("failed", "失败")
                    : verdict == SearchVerdict::incomplete ? say("incomplete", "未完成")
                                                           : say("inconclusive", "无法判定"));
}

std::string to_text(const Problem& problem, const Spec& spec) {
    if (problem.output.empty()) return problem.message + "\n";
    return fmt::format(
        "{}\n{}\n{}", problem.message,
        Speech(spec.language)("The end of the program's output:", "程序输出的末尾："),
        quoted_output(problem.output) + "\n");
}

}  // namespace brokerscope::sim::crash_test
