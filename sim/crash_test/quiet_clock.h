#pragma once
// How long a program has shown no sign of work.
//
// Signs are its requests, which the caller reports, and changes in its folder. Time during which it
// wants a CPU counts much less, so that a loaded machine does not make it look finished.

#include "sim/crash_test/spec.h"

#include <cstdint>
#include <string>
#include <utility>

namespace brokerscope::sim::crash_test {

/// Changes when a file in `folder` or below it changes.
std::uint64_t folder_signature(const std::string& folder);

class QuietClock {
public:
    explicit QuietClock(std::string folder) : folder_(std::move(folder)) {}

    bool is_sample_due() const;
    /// Adds the time since the last sample. Returns true if the folder has changed.
    bool sample(bool is_busy);
    void restart();
    /// Restarts all but `without_requests`.
    void restart_for_file();

    Seconds quiet() const { return quiet_; }
    Seconds without_requests() const { return without_requests_; }
    /// Has the program been busy nearly all the time since the restart?
    bool is_always_busy() const { return busy_samples_ > 9 * idle_samples_; }

private:
    std::string folder_;
    std::uint64_t signature_ = 0;
    Seconds sampled_at_ = clock_now();
    Seconds quiet_ = 0;
    Seconds without_requests_ = 0;
    int busy_samples_ = 0;
    int idle_samples_ = 0;
};

}  // namespace brokerscope::sim::crash_test
