#pragma once
// Reruns of one run with changes, within a budget. The budget counts simulated work, not time, so
// every machine makes the same reruns and reaches the same result.

#include "sim/experiment/rerun/harm.h"
#include "sim/experiment/rerun/timeline.h"
#include "sim/scenario/scenario.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace brokerscope::sim::cause {

struct Rerun {
    enum class End : std::uint8_t { finished, too_long, no_boot, interrupted };
    End end = End::finished;
    Outcome outcome;         ///< only if finished
    std::uint64_t work = 0;  ///< about one unit per microsecond of CPU time
    std::optional<Timeline> timeline = std::nullopt;
};

/// How to run a scenario again. sim/experiment/rerun/trial.h supplies it.
struct Reruns {
    /// What ran. Edits come last among its faults, with the numbers that the report gives them.
    scenario::Scenario scenario;
    std::size_t edits = 0;
    /// `scenario` may not reproduce the run (it is from a stored trace, or has edits), so the
    /// first rerun checks that it does.
    bool needs_control = false;
    /// Runs a scenario without recording a trace, for at most `work_max`. Safe on any thread.
    std::function<Rerun(const scenario::Scenario&, std::uint64_t work_max)> run;
    /// Optional: calls `job(0)` to `job(count - 1)`, in parallel if it can, and waits for them.
    /// The results are the same without it.
    std::function<void(std::size_t count, const std::function<void(std::size_t)>& job)> for_each;
    /// Optional: like `run`, but stops at `until` and reports what has happened by then.
    std::function<Rerun(const scenario::Scenario&, std::uint64_t work_max, core::Instant until)>
        run_until = {};
};

class Lab {
public:
    static constexpr std::uint64_t default_budget = 850'000;

    /// Both outlive the lab. `original` is the outcome of the run that `reruns` repeats.
    Lab(const Reruns& reruns, const Outcome& original, std::uint64_t budget = default_budget);

    /// A lab with its own budget, in which the finished reruns of this one cost nothing.
    /// It must not outlive this one.
    Lab annex(std::uint64_t budget) const;

    const scenario::Scenario& scenario() const { return reruns_.scenario; }
    std::size_t edits() const { return reruns_.edits; }
    const Outcome& original() const { return original_; }

    /// Whether the unchanged scenario still has `harm`. If not, no experiment means anything.
    bool reproduces(const Harm& harm);
    /// One result per scenario, valid as long as the lab; null if the budget did not cover it. A
    /// scenario that has run before costs nothing. Enough is left for `spare` more reruns.
    std::vector<const Rerun*> run(const std::vector<scenario::Scenario>& scenarios,
                                  std::size_t spare = 0);
    const Rerun* run(const scenario::Scenario& scenario, std::size_t spare = 0);
    /// For a scenario that may be much shorter than the original: gives it only a small part of
    /// the budget. Null if not even that is left.
    const Rerun* run_briefly(const scenario::Scenario& scenario);

    /// Whether the budget covers `count` more reruns of the usual cost.
    bool can_afford(std::size_t count = 1) const;
    bool is_half_spent() const { return work_ >= budget_ / 2; }
    std::size_t reruns() const { return done_.size(); }
    std::uint64_t work() const { return work_; }
    bool was_interrupted() const { return interrupted_; }

private:
    struct Done {
        scenario::Scenario scenario;
        Rerun rerun;
    };
    const Rerun* find(const scenario::Scenario& scenario) const;
    std::uint64_t usual_work() const;
    std::uint64_t work_left() const;
    void run_together(const std::vector<const scenario::Scenario*>& scenarios,
                      std::uint64_t work_max = UINT64_MAX);

    const Reruns& reruns_;
    const Outcome& original_;
    const Lab* parent_ = nullptr;
    std::uint64_t budget_;
    std::uint64_t work_ = 0;
    bool interrupted_ = false;
    std::vector<std::unique_ptr<Done>> done_;
};

}  // namespace brokerscope::sim::cause
