#pragma once
// The device itself: it serves one request after the other, whoever asked.
//
//   request   latency │ seek │ half a turn │ transfer        the parts of its time, see DiskProfile
//                      ^^^^^^^^^^^^^^^^^^^ not where it continues the one before
//
// A longer transfer goes in several requests, as Linux cuts them (max_sectors_kb).

#include "core/base/time.h"
#include "sim/world/disk/profile.h"
#include "sim/world/disk/speed_change.h"

#include <cstdint>
#include <deque>

namespace brokerscope::sim {

/// `count` bytes at `throughput` bytes a second, rounded up; 0 takes no time.
core::Duration transfer_time(std::int64_t count, std::int64_t throughput);

/// Bytes [position, position + count) of a file, which lies on the device as the profile says.
struct Request {
    std::uint64_t file = 0;
    std::int64_t position = 0;
    std::int64_t count = 0;
};

class RequestQueue {
public:
    static constexpr std::int64_t request_bytes_max = std::int64_t{1280} * 1024;

    struct Counters {
        std::int64_t reads = 0;  ///< requests
        std::int64_t writes = 0;
        std::int64_t seeks = 0;  ///< requests that did not continue the one before
        std::int64_t read_bytes = 0;
        std::int64_t written_bytes = 0;
    };

    explicit RequestQueue(const DiskProfile& profile) : profile_(profile) {}

    /// Queues it behind the others, in requests of at most `count_max` bytes. Returns when it is
    /// done.
    core::Instant read(core::Instant now, const Request& request,
                       std::int64_t count_max = request_bytes_max);
    core::Instant write(core::Instant now, const Request& request);
    /// Whatever comes next begins elsewhere.
    void leave() { head_position_ = -1; }

    /// Bytes that wait to be written, or are being written.
    std::int64_t unwritten(core::Instant now);
    /// When the first `count` of them are written. Pre: there are as many.
    core::Instant when_written(std::int64_t count) const;

    /// Everything takes `factor` times as long from `now` on, including what is queued.
    /// Pre: factor >= 1.
    SpeedChange set_slowdown(core::Instant now, std::int64_t factor);
    void power_loss();
    const Counters& counters() const { return counters_; }
    /// Where the last request that was asked for ends, and when it is done.
    struct Head {
        std::uint64_t file = 0;
        std::int64_t position = -1;  ///< -1: it goes elsewhere then
        core::Instant done;
    };
    Head head() const { return {head_file_, head_position_, busy_until_}; }
    const DiskProfile& profile() const { return profile_; }

private:
    std::int64_t at_once(std::int64_t position, std::int64_t count, std::int64_t count_max) const;
    core::Instant serve(core::Instant now, std::uint64_t file, std::int64_t position,
                        std::int64_t count);

    struct Write {
        core::Instant done;
        std::int64_t count = 0;
    };

    DiskProfile profile_;
    std::int64_t slowdown_ = 1;
    core::Instant busy_until_{INT64_MIN};
    /// What a next request would continue.
    std::uint64_t head_file_ = 0;
    std::int64_t head_position_ = -1;
    std::deque<Write> writes_;
    std::int64_t unwritten_ = 0;
    Counters counters_;
};

}  // namespace brokerscope::sim
