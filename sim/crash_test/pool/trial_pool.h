#pragma once
// Runs trials in other processes, each in a folder of its own.

#include "sim/crash_test/outcome.h"

#include <cstddef>
#include <list>
#include <optional>
#include <string>
#include <utility>

namespace brokerscope::sim::crash_test {

struct FinishedTrial {
    std::size_t tag = 0;
    std::string folder;  ///< the caller's to keep or remove
    Outcome outcome;
};

class TrialPool {
public:
    /// `spec` outlives it. The trials' folders are made in `folder`.
    TrialPool(const Spec& spec, std::string folder) : spec_(spec), folder_(std::move(folder)) {}
    ~TrialPool() { cancel(); }
    TrialPool(const TrialPool&) = delete;
    TrialPool& operator=(const TrialPool&) = delete;

    /// Pre: this process has one thread.
    void start(TrialPlan plan, std::size_t tag);
    /// Waits briefly for a trial to end.
    std::optional<FinishedTrial> next();
    /// Returns when the running trials and their programs have ended.
    void cancel();
    std::size_t running() const { return running_.size(); }

private:
    struct Running {
        std::unique_ptr<platform::Worker> worker;  ///< null: the system had no process for it
        FinishedTrial trial;
    };

    const Spec& spec_;
    std::string folder_;
    std::list<Running> running_;
    std::size_t started_ = 0;
};

}  // namespace brokerscope::sim::crash_test
