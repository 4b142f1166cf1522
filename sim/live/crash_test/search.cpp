#include "sim/live/crash_test/search.h"

#include "sim/live/crash_test/frameworks.h"
#include "sim/live/crash_test/problems.h"
#include "sim/live/crash_test/reference.h"
#include "sim/live/crash_test/trial_folders.h"
#include "sim/live/crash_test/trial_pool.h"
#include "sim/live/crash_test/wording.h"

#include <algorithm>
#include <deque>
#include <map>

namespace brokerscope::sim::crash_test {

namespace {

/// A trial that is still active after so long, plus a multiple of the run without faults, is in a
/// loop.
constexpr Seconds trial_limit = 30;
constexpr int jobs_per_core_max = 6;
/// For a targeted trial whose step does not come, and for a saved one that passes.
constexpr int attempts_max = 3;
/// A later first commit is probably automatic: auto.commit.interval.ms is 5 s by default.
constexpr Seconds prompt_commit_max = 2;

/// Programs mostly wait for their own timers, so a core can serve several.
int jobs_for(const Reference& reference, const SearchOptions& options) {
    if (options.jobs) return *options.jobs;
    if (reference.runs_alone) return 1;
    const Outcome& run = reference.outcome;
    const double per_core = std::clamp(run.duration / std::max(run.cpu_time, 0.01), 1.0,
                                       static_cast<double>(jobs_per_core_max));
    return std::max(options.cores, static_cast<int>(per_core * options.cores * 0.75));
}

/// How often a trial that has failed is run in all before it is given up. A stall may only have
/// been slowness.
int runs_max(const TrialResult& trial) {
    if (trial.has_surplus()) return 4;
    return trial.is_stall() ? 2 : 3;
}

class Search {
public:
    Search(const Spec& spec, const SearchOptions& options, Reference reference, TrialPool& pool)
        : spec_(spec), options_(options), reference_(std::move(reference)), pool_(pool) {
        const bool commits_on_timer = reference_.plan.baseline.commit_delay > prompt_commit_max;
        faults_ = options.only ? std::vector{*options.only}
                               : plan_faults(reference_.outcome.steps, commits_on_timer,
                                             reference_.results.front().items.size());
        result_.is_single_trial = options.only.has_value();
        result_.mirrors_project = reference_.plan.mirrors_project && !spec.needs_project;
        std::erase_if(faults_, [&](const Fault& one) {
            return !options.only && one.kind == FaultKind::http_error &&
                   !reference_.plan.baseline.http_proxies.contains(one.step.proxy);
        });
        if (!options.only) apply_waivers();
        if (!platform::abilities().has_sigterm)
            result_.lacking_sigterm = std::erase_if(
                faults_, [](const Fault& one) { return one.kind == FaultKind::terminate; });
        result_.reference = reference_.results;
        result_.steps = reference_.outcome.steps.size();
        result_.inputs = reference_.outcome.inputs.size();
        result_.planned = faults_.size();
        for (const Fault& fault : faults_) result_.planned_kinds.insert(fault.kind);
        if (std::ranges::count(reference_.outcome.steps, "Produce", &Step::name) == 0)
            for (const ReferenceResult& one : reference_.results)
                std::ranges::copy(one.check.topics(), std::back_inserter(result_.untested_topics));
        result_.rewound_groups = reference_.plan.rewound_groups;
        result_.jobs = jobs_for(reference_, options);
    }

    std::expected<SearchResult, Problem> run(
        Seconds began, const std::function<bool(const SearchResult&)>& go_on) {
        while (!is_decided()) {
            result_.duration = clock_now() - began;
            result_.is_interrupted = !go_on(result_);
            if (result_.is_interrupted) break;
            start_more();
            if (pool_.running() == 0) break;
            auto finished = pool_.next();
            if (!finished) continue;
            const Outcome& outcome = finished->outcome;
            if (outcome.ending >= Ending::hook_failed) {
                Problem problem = problem_of(outcome, "", spec_);
                problem.message +=
                    Speech(spec_.language)
                        .fill("\nThis was in the trial {}.", "\n这发生在试验 {} 中。",
                              name_of(faults_[finished->tag]));
                return std::unexpected(problem);
            }
            take(*std::move(finished));
        }
        pool_.cancel();
        if (result_.verdict() != SearchVerdict::failed)
            while (!suspects_.empty()) close(suspects_.begin()->first, TrialStatus::unconfirmed);
        return std::move(result_);
    }

private:
    /// A trial that has failed, and its folder.
    struct Suspect {
        TrialResult trial;
        std::string folder;
    };

    void apply_waivers() {
        result_.silent_groups = reference_.outcome.silent_groups;
        for (const Waiver& waiver : options_.waivers) {
            result_.skipped[waiver.text] +=
                std::erase_if(faults_, [&](const Fault& one) { return waiver.covers(one); });
            if (waiver.covers({FaultKind::kill_after, {"OffsetCommit"}}))
                result_.silent_groups.clear();
        }
    }

    /// A confirmed failure ends the search, unless an earlier one in the plan is being repeated.
    bool is_decided() const {
        return !options_.keeps_going && first_failure_ &&
               (suspects_.empty() || suspects_.begin()->first > *first_failure_);
    }

    void start(std::size_t index, bool is_patient) {
        TrialPlan plan = reference_.plan;
        plan.fault = faults_[index];
        plan.is_patient = is_patient;
        plan.time_limit =
            (trial_limit + 2 * spec_.patience + 5 * plan.baseline.duration) * (is_patient ? 2 : 1);
        if (faults_[index].kind == FaultKind::outage) plan.time_limit += 3 * spec_.outage;
        // Without offsets, a restarted group may skip what has arrived meanwhile, as only a new one
        // would.
        plan.share_groups = reference_.outcome.share_groups;
        if (spec_.has_live_input()) plan.rewound_groups = reference_.outcome.groups;
        pool_.start(std::move(plan), index);
    }

    void start_more() {
        const auto has_room = [&] {
            return pool_.running() < static_cast<std::size_t>(result_.jobs);
        };
        for (; has_room() && !repeats_.empty(); repeats_.pop_front())
            start(repeats_.front(), suspects_.contains(repeats_.front())
                                        ? !suspects_.at(repeats_.front()).trial.has_surplus()
                                        : !options_.only);
        if (!options_.keeps_going && (first_failure_ || !suspects_.empty())) return;
        const bool has_time = result_.duration + reference_.outcome.duration < options_.budget;
        // The budget does not limit the targeted trials, or a busy machine would miss a failure.
        while (has_room() && next_ < faults_.size() && (has_time || faults_[next_].is_targeted))
            start(next_++, false);
    }

    void add_difference(TrialResult& trial, const ReferenceResult& expected,
                        const Outcome& outcome) const {
        constexpr std::size_t inputs_shown = 3;
        const auto found = outcome.results.find(expected.check.what);
        if (found == outcome.results.end()) return;
        const std::string& field = expected.input_field;
        Difference one =
            compare(expected.check, expected.items,
                    expected.is_by_input ? named_by_input(found->second, outcome.inputs, field)
                                         : found->second);
        if (one.is_empty()) return;
        if (!field.empty() && trial.lost_inputs.empty()) {
            const std::vector<InputRecord> rest =
                without_result(found->second, outcome.inputs, field);
            for (const auto place : inputs_of(one.missing, rest, field))
                if (place && trial.lost_inputs.size() < inputs_shown)
                    trial.lost_inputs.push_back(
                        describe(rest[*place], field, Speech(spec_.language)));
        }
        trial.differences.push_back(std::move(one));
    }

    void take(FinishedTrial finished) {
        const std::size_t index = finished.tag;
        TrialResult trial{
            .fault = faults_[index], .runs = 1, .duration = finished.outcome.duration};
        trial.fault.is_acks_all = finished.outcome.is_acks_all;
        for (const ReferenceResult& expected : reference_.results)
            add_difference(trial, expected, finished.outcome);
        // A program that has repeated its work by chance has still been told a falsehood.
        const bool has_failed = finished.outcome.ending != Ending::caught_up ||
                                !trial.differences.empty() ||
                                finished.outcome.has_lost_acked_results;
        const bool is_injected = finished.outcome.is_injected;
        const auto known = suspects_.find(index);
        if (has_failed) {
            const bool is_repeat = known != suspects_.end();
            if (is_repeat) {
                trial.runs += known->second.trial.runs;
                remove_folder(known->second.folder);
            }
            finished.outcome.results.clear();
            finished.outcome.inputs.clear();
            for (const auto& [topic, count] : finished.outcome.unchecked_records)
                if (count > 0 && !reference_.outcome.written_topics.contains(topic) &&
                    std::ranges::count(reference_.plan.baseline.inputs, topic,
                                       &core::TopicPartition::topic) == 0)
                    trial.detours[topic] = count;
            trial.framework = find_framework(spec_, finished.outcome, finished.folder);
            trial.outcome = std::move(finished.outcome);
            trial.output = last_output(finished.folder);
            const auto status =
                trial.is_unfinished() ? TrialStatus::unconfirmed : TrialStatus::failed;
            suspects_[index] = {std::move(trial), std::move(finished.folder)};
            return is_repeat ? close(index, status) : repeats_.push_back(index);
        }
        const bool is_first = known == suspects_.end();
        // A saved failure may need luck, so it does not pass at the first attempt.
        if (is_first && options_.only && is_injected && ++attempts_[index] < attempts_max) {
            remove_folder(finished.folder);
            return repeats_.push_back(index);
        }
        if (is_first && options_.only) trial.runs = std::max(attempts_[index], 1);
        if (is_first && options_.only) trial.folder = keep(finished.folder, trial.fault, true);
        remove_folder(finished.folder);
        if (is_first) {
            if (!is_injected && trial.fault.is_targeted && !options_.only &&
                ++attempts_[index] < attempts_max)
                return repeats_.push_back(index);
            trial.outcome.needed_restart = finished.outcome.needed_restart;
            trial.status = is_injected ? TrialStatus::passed : TrialStatus::not_reached;
            return add(index, std::move(trial));
        }
        TrialResult& earlier = known->second.trial;
        if (++earlier.runs < runs_max(earlier)) return repeats_.push_back(index);
        const bool was_only_late = !earlier.has_surplus() &&
                                   !earlier.outcome.has_lost_acked_results &&
                                   !earlier.outcome.has_committed_all;
        close(index, was_only_late && is_injected ? TrialStatus::passed : TrialStatus::unconfirmed);
    }

    /// A trial that does not fit into `out` is not lost: it stays among the temporary files.
    std::string keep(const std::string& folder, const Fault& fault, bool has_passed = false) {
        const auto keep_in = [&](const std::string& out) {
            if (out.empty()) return std::string();
            const auto kept = keep_trial(folder, fault, out, has_passed);
            if (!kept) result_.write_errors.push_back(kept.error());
            return kept.value_or("");
        };
        if (std::string kept = keep_in(options_.out); !kept.empty()) return kept;
        if (temporary_out_.empty()) temporary_out_ = make_temporary_folder().value_or("");
        return keep_in(temporary_out_);
    }

    void close(std::size_t index, TrialStatus status) {
        auto [trial, folder] = std::move(suspects_.at(index));
        suspects_.erase(index);
        trial.status = status;
        if (status != TrialStatus::passed) trial.folder = keep(folder, trial.fault);
        remove_folder(folder);
        if (status == TrialStatus::failed)
            first_failure_ = std::min(first_failure_.value_or(index), index);
        add(index, std::move(trial));
    }

    void add(std::size_t index, TrialResult trial) {
        const auto place = std::ranges::upper_bound(indexes_, index);
        result_.trials.insert(result_.trials.begin() + (place - indexes_.begin()),
                              std::move(trial));
        indexes_.insert(place, index);
    }

    const Spec& spec_;
    const SearchOptions& options_;
    const Reference reference_;
    TrialPool& pool_;
    std::string temporary_out_;
    std::vector<Fault> faults_;
    std::size_t next_ = 0;
    std::map<std::size_t, Suspect> suspects_;
    std::deque<std::size_t> repeats_;
    std::map<std::size_t, int> attempts_;
    std::optional<std::size_t> first_failure_;
    SearchResult result_;
    std::vector<std::size_t> indexes_;  ///< in the plan, of `result_.trials`
};

std::expected<SearchResult, Problem> search_in(
    const std::string& folder, Spec& spec, const SearchOptions& options,
    const std::function<bool(const SearchResult&)>& go_on) {
    const Seconds began = clock_now();
    TrialPool pool(spec, folder);
    SearchResult nothing;
    auto reference = find_reference(spec, options, pool, [&] {
        nothing.duration = clock_now() - began;
        nothing.is_interrupted = !go_on(nothing);
        return !nothing.is_interrupted;
    });
    if (nothing.is_interrupted) return nothing;
    if (!reference) return std::unexpected(reference.error());
    spec.has_default_checks = spec.checks.empty();
    spec.checks.clear();
    for (const ReferenceResult& result : reference->results) spec.checks.push_back(result.check);
    return Search(spec, options, *std::move(reference), pool).run(began, go_on);
}

}  // namespace

bool TrialResult::has_surplus() const {
    // A result that differs in other ways, too, may be an unfinished one, such as a sum.
    return std::ranges::any_of(differences, [](const Difference& one) {
        return !one.duplicated.empty() || (one.has_surplus() && one.missing.empty());
    });
}

std::size_t SearchResult::count(TrialStatus status) const {
    return static_cast<std::size_t>(std::ranges::count(trials, status, &TrialResult::status));
}

SearchVerdict SearchResult::verdict() const {
    if (count(TrialStatus::failed) > 0) return SearchVerdict::failed;
    if (is_interrupted) return SearchVerdict::incomplete;
    const bool has_doubt = std::ranges::any_of(trials, [](const TrialResult& trial) {
        return (trial.status == TrialStatus::unconfirmed &&
                (trial.has_lasting_difference() || trial.fault.is_targeted ||
                 trial.is_unfinished() || trial.outcome.has_lost_acked_results)) ||
               (trial.status == TrialStatus::not_reached && trial.fault.is_targeted);
    });
    return has_doubt || std::ranges::any_of(reference, &ReferenceResult::is_short) ||
                   lacking_sigterm > 0 || !untested_topics.empty() || !silent_groups.empty() ||
                   count(TrialStatus::passed) == 0
               ? SearchVerdict::inconclusive
               : SearchVerdict::passed;
}

std::expected<SearchResult, Problem> search(Spec spec, const SearchOptions& options,
                                            const std::function<bool(const SearchResult&)>& go_on) {
    // A busy program would otherwise seem finished.
    if (platform::executable_path().empty())
        return std::unexpected(Problem{
            "crash-test cannot inspect the processes of this machine. On Linux, it needs /proc."});
    const auto folder = make_temporary_folder();
    if (!folder) return std::unexpected(Problem{folder.error()});
    auto result = search_in(*folder, spec, options, go_on);
    remove_folder(*folder);
    return result;
}

}  // namespace brokerscope::sim::crash_test
