#include "sim/crash_test/quiet_clock.h"

#include <algorithm>
#include <filesystem>

namespace brokerscope::sim::crash_test {

namespace {

constexpr Seconds sample_interval = 0.04;
/// A longer time between two samples means that the cluster did not get to serve the program.
constexpr Seconds sample_max = 3 * sample_interval;
constexpr double busy_weight = 0.2;
constexpr int files_max = 2'000;

}  // namespace

std::uint64_t folder_signature(const std::string& folder) {
    std::uint64_t signature = 0;
    int files = 0;
    std::error_code error;
    for (std::filesystem::recursive_directory_iterator entry(folder, error), end;
         !error && entry != end && files++ < files_max; entry.increment(error)) {
        std::error_code ignored;
        if (entry->is_symlink(ignored)) continue;
        // By its path: on Windows, a listing lags behind a file that is open.
        signature +=
            static_cast<std::uint64_t>(std::filesystem::last_write_time(entry->path(), ignored)
                                           .time_since_epoch()
                                           .count()) +
            std::filesystem::file_size(entry->path(), ignored);
    }
    return signature;
}

bool QuietClock::is_sample_due() const { return clock_now() >= sampled_at_ + sample_interval; }

bool QuietClock::sample(bool is_busy) {
    const Seconds now = clock_now();
    const Seconds passed =
        std::min(now - std::exchange(sampled_at_, now), sample_max) * (is_busy ? busy_weight : 1);
    quiet_ += passed;
    without_requests_ += passed;
    ++(is_busy ? busy_samples_ : idle_samples_);
    const std::uint64_t signature = folder_signature(folder_);
    return std::exchange(signature_, signature) != signature;
}

void QuietClock::restart() {
    restart_for_file();
    without_requests_ = 0;
}

void QuietClock::restart_for_file() {
    quiet_ = 0;
    busy_samples_ = idle_samples_ = 0;
}

}  // namespace brokerscope::sim::crash_test
