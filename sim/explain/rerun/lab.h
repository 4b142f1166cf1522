#pragma once
// Reruns of one run with other options, within a budget. The budget counts simulated work, not
// time, so every machine makes the same reruns and reaches the same result.

#include "sim/explain/rerun/reruns.h"

#include <deque>

namespace brokerscope::sim::cause {

class Lab {
public:
    /// For each part of an investigation, in the units of `Rerun::work`.
    static constexpr std::uint64_t default_budget = 6'000'000;
    using TryOut = std::function<std::optional<Report>(const Options&)>;

    /// Both outlive the lab. `try_out` is used if `reruns` has no `run`.
    Lab(const Reruns& reruns, const Rerun& original, TryOut try_out = {},
        std::uint64_t budget = default_budget);

    const scenario::Scenario& scenario() const { return reruns_.scenario; }
    const Outcome& original() const { return original_.outcome; }

    /// Starts the next part, so that a costly one does not starve the others.
    void renew_budget() { left_ = budget_; }

    /// Valid as long as the lab. Null if the options are invalid, or if the rerun did not fit the
    /// budget. Options that have run before cost nothing.
    const Outcome* run(const Options& options);
    const Outcome* run_scenario(const scenario::Scenario& scenario);
    /// Whether the scenario is valid with these options.
    bool accepts(const Options& options) const;
    /// Runs them in parallel where possible, so that `run` has their results.
    void prepare(const std::vector<Options>& all);
    /// How many reruns did not fit the budget.
    std::size_t skipped() const { return skipped_; }

private:
    bool can_afford() const { return left_ >= original_.work / 2; }
    std::uint64_t work_max() const;
    std::optional<scenario::Scenario> changed(const Options& options) const;
    Rerun perform(const Options& options) const;
    void charge(const Rerun& rerun);

    const Reruns& reruns_;
    const Rerun& original_;
    TryOut try_out_;
    std::string text_;
    std::uint64_t budget_, left_;
    std::size_t skipped_ = 0;
    std::map<Options, Rerun> done_;
    std::deque<Rerun> scenarios_;
};

}  // namespace brokerscope::sim::cause
