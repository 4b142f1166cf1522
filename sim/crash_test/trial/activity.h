#pragma once
// Signs that the program is ready, at work, or idle. The reference run also measures its silences.

#include "sim/crash_test/trial/fault_aim.h"

namespace brokerscope::sim::crash_test {

/// Longer than the 60 s of Kafka Connect, and the 30 s of Kafka Streams.
inline constexpr Seconds first_commit_wait = 65;
/// Longer than the default of heartbeat.interval.ms.
inline constexpr Seconds heartbeat_wait = 4;

class Activity {
public:
    Activity(TrialContext& trial, Instances& instances, FaultAim& aim)
        : trial_(trial), instances_(instances), aim_(aim) {}

    /// Starts the driver when the program is ready for it.
    void watch_start();
    /// Looks at the processes and the working folder.
    void sample();
    void on_activity();
    /// `source` is a proxy, or "" for the working folder.
    void on_weak_sign(const std::string& source);
    /// Returns true if these bytes have not passed the proxy before.
    bool note_data(const RelayInput& input);
    void begin_work();
    void set_caught_up(bool is_caught_up) { was_caught_up_ = is_caught_up; }

    const std::optional<Seconds>& ready_at() const { return ready_at_; }
    Seconds active_at() const { return active_at_; }
    bool is_driving() const { return is_driving_; }
    bool has_begun_work() const { return has_begun_work_; }
    bool was_caught_up() const { return was_caught_up_; }

private:
    void on_gap();

    TrialContext& trial_;
    Instances& instances_;
    FaultAim& aim_;
    std::optional<Seconds> ready_at_;
    Seconds active_at_ = 0;
    std::size_t steps_at_activity_ = 0;
    std::set<std::size_t> seen_data_;  ///< hashes
    bool is_driving_ = false;
    bool has_begun_work_ = false;
    bool was_caught_up_ = false;
};

}  // namespace brokerscope::sim::crash_test
