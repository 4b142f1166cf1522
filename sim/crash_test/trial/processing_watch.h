#pragma once
// Finds the moment at which each service processes its first records. No request marks that step.

#include "sim/crash_test/trial/activity.h"

namespace brokerscope::sim::crash_test {

class ProcessingWatch {
public:
    ProcessingWatch(TrialContext& trial, Instances& instances, FaultAim& aim, Activity& activity)
        : trial_(trial), instances_(instances), aim_(aim), activity_(activity) {}

    /// A Fetch of this instance finds records.
    void note_records(Instance& instance);
    /// `is_timed`: the reference run measures the delay before it.
    void note_commit(const Instance& instance, bool is_timed);
    /// `worker` has just shown that it processes records; it may be null.
    void look_for_processing(const Instance* worker);
    /// Whether a service has records, and has not reached the step yet.
    bool is_expected() const;
    /// The groups of each service that has got records, but has committed nothing.
    std::set<std::string> silent_groups() const;

    void forget(const Instance& ended);
    void restart() { first_fetches_.clear(); }

private:
    /// A service's first Fetch that finds records.
    struct FirstFetch {
        Instance* instance = nullptr;  ///< null after the processing step
        Seconds at = 0;
        std::uint64_t signature = 0;  ///< of the working folder
        bool has_committed = false;
    };

    TrialContext& trial_;
    Instances& instances_;
    FaultAim& aim_;
    Activity& activity_;
    std::map<std::string, FirstFetch> first_fetches_;  ///< by service
};

}  // namespace brokerscope::sim::crash_test
