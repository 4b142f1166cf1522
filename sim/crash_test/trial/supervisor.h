#pragma once
// Starts, restarts and kills the instances of the program.

#include "sim/crash_test/trial/traffic.h"

namespace brokerscope::sim::crash_test {

class Supervisor {
public:
    Supervisor(TrialContext& trial, Instances& instances, History& history, Outage& outage,
               ProcessingWatch& processing, Consumption& consumption, Membership& membership,
               Traffic& traffic)
        : trial_(trial),
          instances_(instances),
          history_(history),
          outage_(outage),
          processing_(processing),
          consumption_(consumption),
          membership_(membership),
          traffic_(traffic) {}

    void start(Instance& instance);
    /// Notices that its process has ended, and starts it again when that is due.
    void supervise(Instance& instance);
    void kill(Instance& instance);

private:
    void on_exit(Instance& instance, ExitStatus status);
    void retire(Instance& instance);

    TrialContext& trial_;
    Instances& instances_;
    History& history_;
    Outage& outage_;
    ProcessingWatch& processing_;
    Consumption& consumption_;
    Membership& membership_;
    Traffic& traffic_;
    int lives_ = 0;
    int exits_without_progress_ = 0;
    std::int64_t committed_at_exit_ = 0;
};

}  // namespace brokerscope::sim::crash_test
