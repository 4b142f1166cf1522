// The report that a person reads on a terminal.

#include "core/base/printable.h"
#include "sim/crash_test/problems.h"
#include "sim/crash_test/report/coverage.h"
#include "sim/crash_test/report/report.h"
#include "sim/crash_test/report/wording.h"
#include "sim/crash_test/results/account.h"
#include "sim/explain/program_explanation.h"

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
        if (end - first > 1) moments.back().text += say(" (and {} more)", end - first - 1);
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
        const std::string who =
            context.spec.instances > 1 ? say("instance {}: ", moment.instance) : "";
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
    const std::array words{say("passed"), say("also failed"), say("not confirmed"),
                           say("not reached")};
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
            lines += say("note: when {}, the program stops working until it is restarted{}\n",
                         describe(trial, say),
                         trial.fault().kind != FaultKind::retriable_error
                             ? ""
                             : say(". librdkafka also stalls like this on Apache Kafka, when the "
                                   "coordinator moves at that moment"));
    return lines.empty() ? full : full + "\n" + context.spec.secrets.hide(lines);
}

std::string summary_of(const SearchResult& result, const Spec& spec, const Speech& say) {
    std::map<FaultKind, int> kinds;
    for (const TrialResult& trial : result.trials)
        if (trial.status != TrialStatus::not_reached) ++kinds[trial.fault().kind];
    std::vector<std::string> counts;
    counts.reserve(kinds.size());
    for (const auto& [kind, count] : kinds)
        counts.push_back(fmt::format("{} {}", count, name_of(kind)));
    std::string text = say("Ran {} of {} trials in {:.0f} s, {} at a time", result.trials.size(),
                           result.planned, result.duration, result.jobs);
    text += counts.empty() ? "\n" : fmt::format(": {}\n", fmt::join(counts, ", "));
    if (result.is_single_trial && result.count(TrialStatus::passed) > 0)
        text += say(
            "It passed in {} runs. A failure that needs a certain timing can still pass, so also "
            "test without --only.\n",
            result.trials.front().runs);
    if (result.storms > 0)
        text +=
            say("{} of them shared {} runs, with the input in parts.\n",
                std::ranges::count_if(result.trials,
                                      [](const TrialResult& one) { return one.fault().parts > 0; }),
                result.storms);
    if (const std::size_t missed = result.count(TrialStatus::not_reached); missed > 0)
        text += say("In {} of them, the program did not come to the step, so there was no fault.\n",
                    missed);
    for (const auto& [waiver, count] : result.skipped)
        text += say("Skipped {} (trials: {})\n", waiver, count);
    for (const TrialResult& trial : result.trials)
        if (trial.status == TrialStatus::passed && !trial.folder.empty())
            text += say("Files: {}\n", core::printable(trial.folder));
    for (const std::string& doubt : describe_doubts(result, say))
        text += spec.secrets.hide(doubt) + "\n";
    if (result.verdict() == SearchVerdict::passed)
        text += fmt::format("{}{}\n", say("Not covered: "),
                            spec.secrets.hide(fmt::format(
                                "{}", fmt::join(describe_limits(result, spec), say("; ")))));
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
    std::string text = fmt::format("{}: {}\n", is_confirmed ? say("FAILED") : say("Not confirmed"),
                                   describe(trial, say));
    for (const std::string& line : describe_harm(trial, say)) text += fmt::format("  {}\n", line);
    if (!trial.is_unfinished())
        text += is_confirmed ? say("  It failed in 2 of {} runs.\n", trial.runs)
                             : say("  It failed in only 1 of {} runs.\n", trial.runs);
    PlainAnswer answer = answer_of(account_of(trial, context.spec));
    // Without the story of a record, the requests around the fault are all there is to see.
    if (!trial.record) answer.steps.clear();
    if (context.is_verbose || answer.steps.size() < 2)
        text += fmt::format("\n  {}\n{}", say("What the program did"),
                            timeline_of(trial, context, say));
    text += "\n" + to_text(answer, say.language(), false);
    if (!trial.output.empty())
        text += fmt::format("\n  {}\n{}", say("The end of its output"),
                            quoted_output(trial.output) + "\n");
    text = context.spec.secrets.hide(text);
    if (trial.folder.empty()) return text + say("\n  The trial's folder could not be kept.\n");
    text += say("\n  Files:     {}\n", core::printable(trial.folder));
    if (const std::string recording = kept_file(trial, recording_file); !recording.empty())
        text += say("  Recording: {}\n", core::printable(recording));
    return text + say("  Repeat:    {}\n",
                      core::printable(context.repeat_command(kept_file(trial, trial_file))));
}

std::string to_text(const SearchResult& result, const ReportContext& context) {
    if (result.reference.empty()) return {};
    const Speech say(context.spec.language);
    std::string text =
        describe_counts(result.inputs, result.reference, say) + "\n" +
        say("Without faults, the program takes {} steps and leaves:\n", result.steps);
    for (const ReferenceResult& one : result.reference)
        text += fmt::format("  {} {} {} ({}{})\n", one.items.size(),
                            one.check.is_topic() ? say("records in") : say("lines from"),
                            core::printable(one.check.what),
                            one.check.is_exactly_once ? "exactly-once" : "at-least-once",
                            one.input_field.empty() ? ""
                                                    : say(", matched to the input by its {}",
                                                          core::printable(one.input_field)));
    for (const std::string& group : result.rewound_groups)
        text += say(
            "Group {} would skip the input (auto.offset.reset=latest), so it starts with offsets "
            "at the beginning.\n",
            core::printable(group));
    if (result.mirrors_project)
        text +=
            say("The program does not start in an empty folder, so it runs in a copy of the "
                "current one.\n");
    text = context.spec.secrets.hide(text) + trials_of(result, context, say);
    const SearchVerdict verdict = result.verdict();
    return text + "\n" + summary_of(result, context.spec, say) +
           say("verdict: {}\n", verdict == SearchVerdict::passed       ? say("passed")
                                : verdict == SearchVerdict::failed     ? say("failed")
                                : verdict == SearchVerdict::incomplete ? say("incomplete")
                                                                       : say("inconclusive"));
}

std::string to_text(const Problem& problem, const Spec& spec) {
    if (problem.output.empty()) return problem.message + "\n";
    return fmt::format("{}\n{}\n{}", problem.message,
                       Speech(spec.language)(msg("The end of the program's output:")),
                       quoted_output(problem.output) + "\n");
}

}  // namespace brokerscope::sim::crash_test
