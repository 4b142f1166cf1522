#pragma once
// Lets simulated time run ahead of real time while the program only waits for a timer of the
// cluster.

#include "sim/crash_test/trial/traffic.h"

namespace brokerscope::sim::crash_test {

/// After this long, a rebalance is completed without the members that have not rejoined.
inline constexpr Seconds join_wait_max = 6;

class TimeSkipper {
public:
    TimeSkipper(TrialContext& trial, Instances& instances, FaultAim& aim, Membership& membership,
                Traffic& traffic)
        : trial_(trial),
          instances_(instances),
          aim_(aim),
          membership_(membership),
          traffic_(traffic) {}

    /// Runs ahead without expiring a member whose process is running. It stops early if there is a
    /// `goes_on` that says no.
    void skip(core::Duration time, const std::function<bool()>& goes_on = {});
    void skip_rebalance_delay();
    /// Once for each part of the input.
    void skip_leftovers();
    void begin_part() { has_skipped_leftovers_ = false; }

private:
    TrialContext& trial_;
    Instances& instances_;
    FaultAim& aim_;
    Membership& membership_;
    Traffic& traffic_;
    bool has_skipped_leftovers_ = false;
};

}  // namespace brokerscope::sim::crash_test
