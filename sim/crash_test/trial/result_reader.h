#pragma once
// Collects what the program has left behind.

#include "sim/crash_test/trial/history.h"

namespace brokerscope::sim::crash_test {

class ResultReader {
public:
    ResultReader(TrialContext& trial, History& history) : trial_(trial), history_(history) {}

    void run_query(const ResultCheck& check, const WaitUntil& wait_until);
    void read_topics();
    /// Also takes over what the cluster's own checks have found.
    void save_run();

private:
    TrialContext& trial_;
    History& history_;
};

}  // namespace brokerscope::sim::crash_test
