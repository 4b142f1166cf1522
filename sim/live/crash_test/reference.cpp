#include "sim/live/crash_test/reference.h"

#include "core/base/printable.h"
#include "sim/live/crash_test/trial_folders.h"
#include "sim/live/crash_test/wording.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

namespace brokerscope::sim::crash_test {

namespace {

constexpr Seconds shortest_limit = 30;

struct CalmRun {
    Outcome outcome;
    std::string output;
    bool has_worked() const { return outcome.ending == Ending::caught_up; }
};
using CalmRuns = std::array<CalmRun, 2>;

std::optional<CalmRuns> run_twice(const TrialPlan& plan, bool is_parallel, TrialPool& pool,
                                  const std::function<bool()>& go_on) {
    CalmRuns runs;
    for (std::size_t started = 0, ended = 0; ended < runs.size();) {
        if (!go_on()) return std::nullopt;
        while (started < runs.size() && (is_parallel || started == ended))
            pool.start(plan, started++);
        auto trial = pool.next();
        if (!trial) continue;
        runs[ended] = {std::move(trial->outcome), last_output(trial->folder)};
        remove_folder(trial->folder);
        if (!runs[ended++].has_worked() && !is_parallel)
            return CalmRuns{runs[ended - 1], runs[ended - 1]};
    }
    return runs;
}

/// The longer waits of the two, so that trials are not cut short.
Baseline merged(Baseline one, const Baseline& other) {
    for (const auto member : {&Baseline::startup, &Baseline::commit_delay, &Baseline::working_gap,
                              &Baseline::settling_gap, &Baseline::duration})
        one.*member = std::max(one.*member, other.*member);
    one.is_always_busy = one.is_always_busy && other.is_always_busy;
    return one;
}

std::string why_empty(const ResultCheck& check, const Outcome& outcome, const Speech& say) {
    std::string text =
        say.fill("{} is empty without any fault, so no trial could fail.",
                 "没有故障时 {} 也是空的，所以任何试验都不会失败。", core::printable(check.what));
    const bool has_fetched = std::ranges::count(outcome.steps, "Fetch", &Step::name) > 0;
    if (!has_fetched && !outcome.groups.empty())
        text += say(" The program fetched no records: does the scenario send to its topic?",
                    "程序没有读到任何消息：场景是否向它的主题发送了消息？");
    else if (check.is_topic() && !outcome.written_topics.empty())
        text +=
            say.fill(" The program wrote to {}.", "程序写入的是 {}。",
                     core::printable(fmt::format("{}", fmt::join(outcome.written_topics, ", "))));
    return text;
}

std::expected<std::vector<ReferenceResult>, std::string> results_of(const Spec& spec,
                                                                    const SearchOptions& options,
                                                                    CalmRuns& runs) {
    const Speech say(spec.language);
    Outcome& first = runs[0].outcome;
    std::vector<ResultCheck> checks = spec.checks;
    if (checks.empty())
        for (const auto& [what, items] : first.results) checks.push_back({what});
    if (checks.empty())
        return std::unexpected(std::string(say(
            "the program writes to no topic, so there is nothing to compare. Name its results "
            "with --at-least-once or --exactly-once, such as 'cmd:cat out.txt'.",
            "程序没有写入任何主题，所以没有可比较的结果。请用 --at-least-once 或 --exactly-once "
            "指定结果，例如 'cmd:cat out.txt'。")));
    std::vector<ReferenceResult> results;
    for (const ResultCheck& check : checks) {
        const std::string name = core::printable(check.what);
        auto items = agree(check, first.results[check.what], runs[1].outcome.results[check.what]);
        if (!items) return std::unexpected(describe_disagreement(items.error(), say));
        if (items->empty()) return std::unexpected(why_empty(check, first, say));
        if (check.is_topic() && !first.written_topics.contains(check.argument()))
            return std::unexpected(
                say.fill("the program does not write to {}; name one of its results",
                         "程序没有写入 {}；请指定它的结果", name));
        if (options.count && items->size() != *options.count)
            return std::unexpected(
                say.fill("without any fault, {} has {} items instead of {} (--count)",
                         "没有故障时，{} 有 {} 项，而不是 {} 项（--count）", name, items->size(),
                         *options.count));
        results.push_back({check, *std::move(items)});
    }
    return results;
}

}  // namespace

std::expected<Reference, Problem> find_reference(const Spec& spec, const SearchOptions& options,
                                                 TrialPool& pool,
                                                 const std::function<bool()>& go_on) {
    Reference reference;
    TrialPlan& plan = reference.plan;
    plan.time_limit =
        std::max({options.budget, shortest_limit, 3 * spec.patience, 10 * spec.settle});
    while (true) {
        const bool is_parallel = options.jobs != 1 && !reference.runs_alone;
        auto runs = run_twice(plan, is_parallel, pool, go_on);
        if (!runs) return std::unexpected(Problem{});
        auto& [first, second] = *runs;
        if (first.outcome.ending == Ending::started_at_end && plan.rewound_groups.empty()) {
            plan.rewound_groups = first.outcome.groups;
        } else if (first.has_worked() != second.has_worked() && !options.jobs) {
            // It may need a port or a file for itself.
            reference.runs_alone = true;
        } else if (const CalmRun& bad = first.has_worked() ? second : first; !bad.has_worked()) {
            return std::unexpected(
                Problem{describe_calm_ending(bad.outcome, spec, Speech(spec.language)), bad.output,
                        bad.outcome.ending == Ending::defect});
        } else {
            auto results = results_of(spec, options, *runs);
            if (!results) return std::unexpected(Problem{results.error(), first.output});
            reference.results = *std::move(results);
            plan.baseline = merged(first.outcome.baseline, second.outcome.baseline);
            reference.outcome = std::move(first.outcome);
            return reference;
        }
    }
}

}  // namespace brokerscope::sim::crash_test
