#include "sim/crash_test/results/reference.h"

#include "core/base/printable.h"
#include "sim/crash_test/pool/trial_folders.h"
#include "sim/crash_test/problems.h"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace brokerscope::sim::crash_test {

namespace {

constexpr Seconds shortest_limit = 30;

struct CalmRun {
    Outcome outcome;
    std::string output;
    bool has_worked() const { return outcome.ending == Ending::caught_up; }
};

/// The longer waits of the two, so that trials are not cut short.
Baseline merged(Baseline one, const Baseline& other) {
    for (const auto member : {&Baseline::startup, &Baseline::commit_delay, &Baseline::working_gap,
                              &Baseline::settling_gap, &Baseline::duration})
        one.*member = std::max(one.*member, other.*member);
    one.is_always_busy = one.is_always_busy && other.is_always_busy;
    one.constant_signs.insert(other.constant_signs.begin(), other.constant_signs.end());
    for (auto& [service, delay] : one.processing_delays)
        if (other.processing_delays.contains(service))
            delay = std::min(delay, other.processing_delays.at(service));
    return one;
}

bool commits(const Outcome& run, const std::string& group, const std::string& topic) {
    const auto partitions = run.baseline.commits.find(group);
    return partitions != run.baseline.commits.end() &&
           std::ranges::any_of(run.inputs, [&](const InputRecord& one) {
               return one.topic == topic &&
                      partitions->second.contains({topic, one.record.partition});
           });
}

/// A project has few entries at its top. A home folder or /tmp is not worth copying.
bool is_small_folder(const std::string& folder) {
    std::uintmax_t cost = 0;
    std::error_code error, ignored;
    for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error))
        cost += std::clamp<std::uintmax_t>(
            entry->is_regular_file(ignored) ? entry->file_size(ignored) : 0, 256 << 10, 16 << 20);
    return cost <= 256 << 20;
}

class ReferenceFinder {
public:
    ReferenceFinder(const Spec& spec, const SearchOptions& options, TrialPool& pool,
                    const std::function<bool()>& go_on)
        : spec_(spec), say_(spec.language), options_(options), pool_(pool), go_on_(go_on) {
        plan_.time_limit =
            std::max({options.budget, shortest_limit, 3 * spec.patience, 10 * spec.settle});
        plan_.mirrors_project = spec.needs_project && spec.cwd.empty();
        // That is how a user says that the program keeps its offsets elsewhere.
        plan_.awaits_commits = std::ranges::none_of(options.waivers, [](const Waiver& one) {
            return one.kind == FaultKind::kill_after && one.step == "OffsetCommit";
        });
    }

    std::expected<Reference, Problem> find() {
        if (plan_.mirrors_project && !is_small_folder(spec_.project))
            return std::unexpected(
                Problem{say_("{} has too many files to copy for each trial. Give the program "
                             "a folder with --cwd.",
                             core::printable(spec_.project))});
        do {
            if (!run_twice()) return std::unexpected(Problem{});
        } while (adapt());
        for (const CalmRun& run : runs_)
            if (!run.has_worked()) return std::unexpected(failure_of(run));
        if (!probe()) return std::unexpected(Problem{});
        if (runs_.back().outcome.ending >= Ending::hook_failed)
            return std::unexpected(failure_of(runs_.back()));

        auto results = agreed_results();
        Outcome& first = runs_[0].outcome;
        if (!results)
            return std::unexpected(Problem{
                results.error() + describe_surroundings(first, spec_, plan_.mirrors_project),
                runs_[0].output});
        const Outcome& second = runs_[1].outcome;
        plan_.baseline = merged(first.baseline, second.baseline);
        // A step that depends on luck would not come in its trial.
        const std::set<Step> repeated(second.steps.begin(), second.steps.end());
        std::erase_if(first.steps,
                      [&](const Step& step) { return step.nth > 1 && !repeated.contains(step); });
        std::erase_if(skips_,
                      [&](const auto& one) { return !commits(first, one.first, one.second); });
        return Reference{*std::move(results), std::move(first), plan_, runs_alone_, skips_};
    }

private:
    /// Adds them to `runs_`. Like the next two, returns false if it is interrupted.
    bool run(const TrialPlan& plan, std::size_t copies) {
        for (std::size_t i = 0; i < copies; ++i) pool_.start(plan, i);
        while (pool_.running() > 0) {
            if (!go_on_()) return false;
            auto trial = pool_.next();
            if (!trial) continue;
            for (const std::string& group : plan.rewound_groups)
                for (const std::string& topic : trial->outcome.skipped_topics)
                    skips_.emplace(group, topic);
            runs_.push_back({std::move(trial->outcome), last_output(trial->folder)});
            remove_folder(trial->folder);
        }
        return true;
    }

    bool is_parallel() const { return options_.jobs != 1 && !runs_alone_; }

    bool run_twice() {
        runs_.clear();
        if (is_parallel()) return run(plan_, 2);
        if (!run(plan_, 1)) return false;
        TrialPlan again = plan_;
        again.awaits_commits &= runs_[0].outcome.silent_groups.empty();
        return !runs_[0].has_worked() || run(again, 1);
    }

    /// Finds out what the queries give without the program. That is a run of its own, because a
    /// query may change what a program would find: sqlite3 creates its file.
    bool probe() {
        TrialPlan plan = plan_;
        plan.is_probe = true;
        return std::ranges::all_of(spec_.checks, &ResultCheck::is_topic) || run(plan, 1);
    }

    /// Changes the plan if another one may work. Each change is made a limited number of times.
    bool adapt() {
        const auto bad = std::ranges::find_if_not(runs_, &CalmRun::has_worked);
        if (bad == runs_.end()) return false;
        const Outcome& outcome = bad->outcome;
        if (outcome.ending == Ending::started_at_end) {
            const std::size_t before = plan_.rewound_groups.size() + plan_.late_topics.size();
            if (plan_.may_rewind && !std::ranges::includes(plan_.rewound_groups, outcome.groups)) {
                plan_.share_groups = outcome.share_groups;
                plan_.rewound_groups.insert(outcome.groups.begin(), outcome.groups.end());
                // A program with a random group ID has a new group each time.
                plan_.may_rewind = ++rewinds_ < spec_.services.size() + 2;
            } else {
                for (const std::string& topic : outcome.skipped_topics)
                    if (spec_.inputs.contains(topic)) plan_.late_topics.insert(topic);
            }
            return plan_.rewound_groups.size() + plan_.late_topics.size() > before;
        }
        // It may need a port or a file for itself.
        if (std::ranges::any_of(runs_, &CalmRun::has_worked))
            return !options_.jobs && !std::exchange(runs_alone_, true);
        // It may need the files around it, as `npm start` and `python -m app` do.
        const bool exits = outcome.ending == Ending::keeps_exiting ||
                           (outcome.ending == Ending::never_connects && !outcome.detail.empty());
        if (!exits || plan_.mirrors_project || !spec_.cwd.empty() ||
            !is_small_folder(spec_.project))
            return false;
        output_in_empty_folder_ = bad->output;
        plan_.mirrors_project = true;
        return true;
    }

    Problem failure_of(const CalmRun& run) const {
        Problem problem = problem_of(run.outcome, run.output, spec_);
        problem.message += describe_surroundings(run.outcome, spec_, plan_.mirrors_project);
        if (run.outcome.ending < Ending::cannot_serve &&
            std::ranges::any_of(runs_, &CalmRun::has_worked))
            problem.message += say_(
                "\nAnother run did work, so the runs may share state or a port. See --setup, "
                "{{trial}} and {{port:NAME}}.");
        if (!output_in_empty_folder_.empty() && output_in_empty_folder_ != run.output)
            problem.message += say_(
                "\nIt ran in a copy of the current folder, because in an empty one it printed:\n{}",
                quoted_output(output_in_empty_folder_));
        return problem;
    }

    std::expected<ReferenceResult, std::string> agreed_result(const ResultCheck& check,
                                                              std::optional<std::size_t> count) {
        Outcome& first = runs_[0].outcome;
        Outcome& second = runs_[1].outcome;
        const Items leftovers =
            check.is_topic() ? Items{} : runs_.back().outcome.results[check.what];
        for (const Items* items : {&first.results[check.what], &second.results[check.what]})
            if (!items->empty() && compare(check, *items, leftovers).missing.empty())
                return std::unexpected(describe_leftovers(check, spec_));
        const Items& firsts = first.results[check.what];
        const Items& seconds = second.results[check.what];
        ReferenceResult result{.check = check, .input_field = matching_field(firsts, first.inputs)};
        const std::string& field = result.input_field;
        auto items = agree(check, firsts, seconds);
        // Times and random IDs differ from run to run, but the input that they come from does not.
        if (!items && !field.empty()) {
            result.is_by_input = true;
            items = agree(check, named_by_input(firsts, first.inputs, field),
                          named_by_input(seconds, second.inputs, field));
            if (!items && !without_result(firsts, first.inputs, field).empty())
                return std::unexpected(describe_unsteady_loss(check, first, second, field, say_));
        }
        if (!items)
            return std::unexpected(describe_disagreement(items.error(), first, second, say_));
        if (items->empty()) return std::unexpected(describe_emptiness(&check, first, spec_));
        const std::string name = core::printable(check.what);
        const auto is_written = [&](const std::string& topic) {
            return first.written_topics.contains(topic);
        };
        if (check.is_topic() && std::ranges::none_of(check.topics(), is_written))
            return std::unexpected(
                say_("the program does not write to {}; name one of its results", name));
        if (count && items->size() != *count)
            return std::unexpected(
                say_("without any fault, {} has {} items instead of {} (--count)", name,
                     items->size(), *count));
        result.items = *std::move(items);
        result.preexisting =
            result.items.size() - compare(check, result.items, leftovers).missing.size();
        if (!field.empty())
            for (const InputRecord& input : without_result(firsts, first.inputs, field))
                result.inputs_without_result.push_back(item_of(input.record, field));
        result.inputs_without_result = without_dead_letters(
            result.inputs_without_result, first.dead_letters, first.inputs, field);
        const std::size_t handled =
            result.items.size() - result.preexisting + first.dead_letters.size();
        result.is_short =
            !count && (handled < first.inputs.size() || !result.inputs_without_result.empty());
        return result;
    }

    std::expected<std::vector<ReferenceResult>, std::string> agreed_results() {
        const Outcome& first = runs_[0].outcome;
        std::vector<ResultCheck> checks = spec_.checks;
        if (checks.empty())
            for (const auto& [what, items] : first.results) checks.push_back({what});
        if (checks.empty()) return std::unexpected(describe_emptiness(nullptr, first, spec_));
        // Every trial would fail, and blame its fault.
        for (const CalmRun& run : runs_)
            if (run.outcome.has_lost_acked_results)
                return std::unexpected(describe_lost_acks(run.outcome, say_));
        std::vector<ReferenceResult> results;
        const std::vector<std::size_t>& counts = options_.counts;
        if (counts.size() > 1 && counts.size() != checks.size())
            return std::unexpected(
                say_("--count is given {} times for {} results. Give it once for all, or once "
                     "for each: first those of --at-least-once, then of --exactly-once.",
                     counts.size(), checks.size()));
        for (const ResultCheck& check : checks) {
            auto result = agreed_result(
                check, counts.empty() ? std::nullopt
                                      : std::optional(counts[results.size() % counts.size()]));
            if (!result) return std::unexpected(result.error());
            results.push_back(*std::move(result));
        }
        for (const auto& [name, address] : spec_.proxies)
            if (std::ranges::count(first.steps, name, &Step::proxy) == 0)
                return std::unexpected(say_(
                    "the program sends nothing through --proxy {0} while it works, so no fault "
                    "could hit that. Give it the address {{proxy:{0}}}.",
                    name));
        return results;
    }

    const Spec& spec_;
    const Speech say_;
    const SearchOptions& options_;
    TrialPool& pool_;
    const std::function<bool()>& go_on_;
    TrialPlan plan_;
    std::vector<CalmRun> runs_;  ///< the two, and then the probe
    bool runs_alone_ = false;
    std::size_t rewinds_ = 0;
    /// Each topic that some run has skipped, with each group that had offsets at its beginning.
    /// Another consumer may have skipped it, unless the group turns out to commit it.
    std::set<std::pair<std::string, std::string>> skips_;
    std::string output_in_empty_folder_;
};

}  // namespace

std::expected<Reference, Problem> find_reference(const Spec& spec, const SearchOptions& options,
                                                 TrialPool& pool,
                                                 const std::function<bool()>& go_on) {
    return ReferenceFinder(spec, options, pool, go_on).find();
}

}  // namespace brokerscope::sim::crash_test
