#include "sim/crash_test/search.h"

#include "sim/crash_test/fault_plan.h"
#include "sim/crash_test/pool/trial_folders.h"
#include "sim/crash_test/pool/trial_judge.h"
#include "sim/crash_test/pool/trial_pool.h"
#include "sim/crash_test/problems.h"
#include "sim/crash_test/report/wording.h"
#include "sim/crash_test/results/account.h"
#include "sim/crash_test/results/reference.h"
#include "sim/crash_test/storms.h"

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
constexpr std::ptrdiff_t first_trials = 8;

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
    return trial.is_stall() && !trial.has_lasting_difference() ? 2 : 3;
}

/// Its retries were still due when its repetition ended.
bool is_given_up(const TrialResult& trial) {
    return trial.status == TrialStatus::unconfirmed && trial.is_unfinished();
}

/// The one that met the harmed record, or else the last.
Fault likeliest_fault(const TrialResult& storm) {
    const int part = storm.record && storm.record->input ? storm.record->input->part : 0;
    const auto fault = std::ranges::find(storm.faults, part, &Fault::part);
    return fault != storm.faults.end() ? *fault : storm.fault();
}

class Search {
public:
    Search(const Spec& spec, const SearchOptions& options, Reference reference, TrialPool& pool)
        : spec_(spec), options_(options), reference_(std::move(reference)), pool_(pool) {
        TrialPlan& plan = reference_.plan;
        plan.share_groups = reference_.outcome.share_groups;
        result_.is_single_trial = options.only.has_value();
        result_.mirrors_project = plan.mirrors_project && !spec.needs_project;
        result_.reference = reference_.results;
        result_.steps = reference_.outcome.steps.size();
        result_.inputs = reference_.outcome.inputs.size();
        if (std::ranges::count(reference_.outcome.steps, "Produce", &Step::name) == 0)
            for (const ReferenceResult& one : reference_.results)
                std::ranges::copy(one.check.topics(), std::back_inserter(result_.untested_topics));
        result_.rewound_groups = plan.rewound_groups;
        result_.ignored_offsets = reference_.ignored_offsets;
        result_.jobs = jobs_for(reference_, options);
        // Without offsets, a restarted group may skip what has arrived meanwhile, as only a new one
        // would.
        if (spec_.has_live_input()) plan.rewound_groups = reference_.outcome.groups;
        make_plan();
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
            const Storm& faults = entries_[finished->tag].running;
            if (finished->outcome.ending >= Ending::hook_failed) {
                Problem problem = problem_of(finished->outcome, "", spec_);
                if (!faults.empty())
                    problem.message +=
                        Speech(spec_.language)(msg("\nThis was in the trial {}."), name_of(faults));
                return std::unexpected(problem);
            }
            take(finished->tag, judge_trial(*finished, faults, reference_, spec_),
                 finished->folder);
        }
        pool_.cancel();
        if (result_.verdict() != SearchVerdict::failed)
            while (!suspects_.empty()) close(suspects_.begin()->first, TrialStatus::unconfirmed);
        return std::move(result_);
    }

private:
    /// A trial or a storm that has been started. Without faults, it tries the input in parts.
    struct Entry : DealtStorm {
        Storm running = {};
        int attempts = 0;
        bool is_trying_fewer = false;
        std::deque<Storm> fewer = {};  ///< still to be tried
        bool is_confirmed = false;     ///< with these faults, or with more
    };
    /// A trial that has failed, and its folder.
    struct Suspect {
        TrialResult trial;
        std::string folder;
    };

    void make_plan() {
        const Baseline& baseline = reference_.plan.baseline;
        std::vector<Fault> faults = options_.only.value_or(Storm{});
        if (!options_.only) {
            faults = plan_faults(reference_.outcome.steps,
                                 {baseline.commits_on_timer(),
                                  reference_.results.front().items.size(), spec_.instances > 1});
            std::erase_if(faults, [&](const Fault& one) {
                return one.kind == FaultKind::http_error &&
                       !baseline.http_proxies.contains(one.step.proxy);
            });
            apply_waivers(faults);
        }
        if (!platform::abilities().has_sigterm)
            result_.lacking_sigterm = std::erase_if(
                faults, [](const Fault& one) { return one.kind == FaultKind::terminate; });
        for (const Fault& fault : faults) result_.planned_kinds.insert(fault.kind);
        result_.planned = faults.size();
        if (options_.only) {
            result_.planned = 1;
            if (!faults.empty()) required_.push_back({faults});
            return;
        }
        parts_ = parts_for(spec_, reference_.plan);
        for (const Fault& fault : faults) {
            if (!fault.is_required)
                optional_.push_back({{fault}});
            else if (parts_ == 0 || fault.is_targeted || needs_whole_input(fault))
                required_.push_back({{fault}});
            else
                for_storms_.push_back(fault);
        }
        // After the trials that find most bugs, but early enough that no job waits for it.
        const auto place = std::min<std::ptrdiff_t>(std::ssize(required_), first_trials);
        if (!for_storms_.empty()) required_.emplace(required_.begin() + place);
    }

    void apply_waivers(std::vector<Fault>& faults) {
        result_.silent_groups = reference_.outcome.silent_groups;
        for (const Waiver& waiver : options_.waivers) {
            result_.skipped[waiver.text] +=
                std::erase_if(faults, [&](const Fault& one) { return waiver.covers(one); });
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
        Entry& entry = entries_[index];
        entry.is_trying_fewer = !entry.fewer.empty();
        entry.running = entry.is_trying_fewer ? entry.fewer.front() : entry.faults;
        if (entry.is_trying_fewer) entry.fewer.pop_front();
        TrialPlan plan = reference_.plan;
        plan.faults = entry.running;
        plan.parts = plan.faults.empty() ? parts_ : plan.faults.front().parts;
        plan.is_patient = is_patient && !entry.is_trying_fewer;
        plan.time_limit = (trial_limit + 2 * spec_.patience + 5 * plan.baseline.duration) *
                          (plan.is_patient ? 2 : 1);
        if (std::ranges::count(plan.faults, FaultKind::outage, &Fault::kind) > 0)
            plan.time_limit += 3 * spec_.outage;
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
        // No pass is possible anymore, and each further trial with a retry would wait in vain, too.
        if (!options_.keeps_going && std::ranges::any_of(result_.trials, is_given_up)) {
            optional_.clear();
            std::erase_if(required_, [](const DealtStorm& one) {
                return one.faults.size() != 1 || !one.faults.front().is_targeted;
            });
        }
        // The budget does not limit the required trials, or a busy machine would miss a failure.
        const bool has_time = result_.duration + reference_.outcome.duration < options_.budget;
        while (has_room() && (!required_.empty() || (has_time && !optional_.empty()))) {
            std::deque<DealtStorm>& queue = required_.empty() ? optional_ : required_;
            entries_.push_back({std::move(queue.front())});
            queue.pop_front();
            start(entries_.size() - 1, false);
        }
    }

    void take(std::size_t index, TrialResult trial, const std::string& folder) {
        Entry& entry = entries_[index];
        const bool has_failed = trial.status == TrialStatus::failed && !trial.outcome.is_cut_short;
        if (trial.outcome.is_cut_short) trial.outcome.fired.clear();
        if (entry.faults.empty()) {
            plan_storms(trial);
        } else if (has_failed && (trial.is_injected() || !entry.is_trying_fewer)) {
            return take_failure(index, std::move(trial), folder);
        } else if (entry.is_trying_fewer) {
            go_on_with(index);
        } else if (suspects_.contains(index)) {
            take_repetition(index, trial.is_injected());
        } else if (!entry.singles.empty()) {
            take_storm(index, trial);
        } else {
            take_single(index, std::move(trial), folder);
        }
        remove_folder(folder);
    }

    /// Storms would blame their faults for whatever else the input in parts changes.
    void plan_storms(const TrialResult& calm) {
        if (calm.status == TrialStatus::passed) {
            std::ranges::move(deal_storms(for_storms_, parts_), std::back_inserter(required_));
            return;
        }
        for (const Fault& fault : for_storms_) required_.push_back({{fault}});
        if (calm.outcome.is_cut_short) return;
        result_.harm_in_parts = describe_harm(calm, Speech(spec_.language));
        result_.loses_input_in_parts = !calm.lost_inputs.empty();
    }

    void take_failure(std::size_t index, TrialResult trial, const std::string& folder) {
        Entry& entry = entries_[index];
        const auto known = suspects_.find(index);
        const bool is_repeat = known != suspects_.end() && !entry.is_trying_fewer;
        if (is_repeat) trial.runs += known->second.trial.runs;
        if (known != suspects_.end()) remove_folder(known->second.folder);
        // Nobody knows which faults of a failed storm would have passed.
        for (const Fault& single : std::exchange(entry.singles, {}))
            required_.push_back({{single}});
        if (trial.is_injected() && !options_.only) entry.faults = trial.faults;
        entry.is_confirmed = is_repeat || (entry.is_confirmed && entry.faults.size() > 1);
        entry.fewer.clear();
        if (entry.faults.size() > 1 && !options_.only && trial.is_injected()) {
            if (entry.is_confirmed)
                std::ranges::move(smaller_storms(entry.faults), std::back_inserter(entry.fewer));
            else
                entry.fewer = {{likeliest_fault(trial)}};
        }
        suspects_[index] = {std::move(trial), folder};
        go_on_with(index);
    }

    void go_on_with(std::size_t index) {
        if (!entries_[index].is_confirmed || !entries_[index].fewer.empty())
            return repeats_.push_back(index);
        close(index, suspects_.at(index).trial.is_unfinished() ? TrialStatus::unconfirmed
                                                               : TrialStatus::failed);
    }

    /// It has passed, after it had failed.
    void take_repetition(std::size_t index, bool is_injected) {
        TrialResult& earlier = suspects_.at(index).trial;
        if (++earlier.runs < runs_max(earlier)) return repeats_.push_back(index);
        const bool was_only_late = !earlier.has_lasting_difference() &&
                                   !earlier.outcome.has_lost_acked_results &&
                                   !earlier.outcome.has_committed_all;
        close(index, was_only_late && is_injected ? TrialStatus::passed : TrialStatus::unconfirmed);
    }

    void take_storm(std::size_t index, const TrialResult& storm) {
        const Storm& fired = storm.outcome.fired;
        result_.storms += fired.empty() ? 0U : 1U;
        for (std::size_t i = 0; i < entries_[index].faults.size(); ++i) {
            const auto fault =
                std::ranges::find(fired, entries_[index].faults[i].part, &Fault::part);
            if (fault == fired.end()) {
                required_.push_back({{entries_[index].singles[i]}});
                continue;
            }
            TrialResult trial{.faults = {*fault},
                              .runs = 1,
                              .duration = storm.duration / static_cast<double>(fired.size())};
            trial.outcome.restarts = storm.outcome.restarts;
            add(index, std::move(trial));
        }
    }

    void take_single(std::size_t index, TrialResult trial, const std::string& folder) {
        Entry& entry = entries_[index];
        const bool is_injected = trial.outcome.fired.size() == entry.faults.size();
        // The number of batches and commits varies, so a late step may have to be an earlier one.
        const bool is_too_late = !options_.only && !is_injected && trial.fault().is_required &&
                                 trial.outcome.steps_like_fault > 0;
        if (is_too_late) {
            int& nth = entry.faults.front().step.nth;
            nth = std::max(1, std::min(nth, trial.outcome.steps_like_fault) - entry.attempts);
        }
        // A saved failure may need luck, so it does not pass at the first attempt.
        const bool is_worth_more = options_.only
                                       ? is_injected
                                       : is_too_late || (!is_injected && trial.fault().is_targeted);
        if (is_worth_more && ++entry.attempts < attempts_max) return repeats_.push_back(index);
        if (options_.only) {
            trial.runs = std::max(entry.attempts, 1);
            trial.folder = keep(folder, entry.faults, true);
        }
        trial.status = is_injected ? TrialStatus::passed : TrialStatus::not_reached;
        add(index, std::move(trial));
    }

    /// A trial that does not fit into `out` is not lost: it stays among the temporary files.
    std::string keep(const std::string& folder, const Storm& faults, bool has_passed = false) {
        if (const auto hidden = hide_secrets_in_folder(folder, spec_.secrets); !hidden) {
            result_.write_errors.push_back(hidden.error());
            return {};
        }
        const auto keep_in = [&](const std::string& out) {
            if (out.empty()) return std::string();
            const auto kept = keep_trial(folder, faults, out, has_passed);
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
        if (status != TrialStatus::passed) {
            if (const auto added = add_account(folder, trial, spec_); !added)
                result_.write_errors.push_back(added.error());
            trial.folder = keep(folder, trial.faults);
        }
        remove_folder(folder);
        if (status == TrialStatus::failed)
            first_failure_ = std::min(first_failure_.value_or(index), index);
        // The faults of a storm that has not really failed run again, one by one.
        if (status != TrialStatus::passed || options_.only || trial.fault().parts == 0)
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
    Reference reference_;
    TrialPool& pool_;
    std::string temporary_out_;
    int parts_ = 0;
    std::deque<DealtStorm> required_, optional_;
    std::vector<Fault> for_storms_;
    std::deque<Entry> entries_;
    std::map<std::size_t, Suspect> suspects_;
    std::deque<std::size_t> repeats_;
    std::optional<std::size_t> first_failure_;
    SearchResult result_;
    std::vector<std::size_t> indexes_;  ///< in `entries_`, of `result_.trials`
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
    if (options.only && options.only->front().parts > 0 && spec.inputs.empty())
        return std::unexpected(Problem{std::string(Speech(spec.language)(
            msg("this trial writes the input in parts, so it needs --input or --records")))});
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
                (trial.has_lasting_difference() || trial.fault().is_targeted ||
                 trial.is_unfinished() || trial.outcome.has_lost_acked_results)) ||
               (trial.status == TrialStatus::not_reached && trial.fault().is_targeted);
    });
    return has_doubt || loses_input_in_parts || !ignored_offsets.empty() ||
                   std::ranges::any_of(reference, &ReferenceResult::is_short) ||
                   lacking_sigterm > 0 || !untested_topics.empty() || !silent_groups.empty() ||
                   !shared_files.empty() || count(TrialStatus::passed) == 0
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
