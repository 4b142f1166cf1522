#include "sim/world/disk/request_queue.h"

#include "core/base/assert.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace {

/// The slowest device slowed down by a million: no run lasts that long, and no sum overflows.
constexpr std::int64_t longest_ns = std::int64_t{365} * 86'400 * 1'000'000'000;
constexpr core::Instant latest{INT64_MAX / 2};

}  // namespace

core::Duration transfer_time(std::int64_t count, std::int64_t throughput) {
    ASSERT(count >= 0 && count < INT64_MAX / 1'000'000'000);
    if (throughput == 0) return {};
    return core::Duration{(count * 1'000'000'000 + throughput - 1) / throughput};
}

core::Instant RequestQueue::serve(core::Instant now, std::uint64_t file, std::int64_t position,
                                  std::int64_t count) {
    core::Duration service = profile_.latency + transfer_time(count, profile_.throughput);
    const bool is_a_piece = profile_.piece > 0 && position % profile_.piece == 0;
    if (is_a_piece || file != head_file_ || position != head_position_) {
        service += profile_.seek + profile_.rotation / 2;
        ++counters_.seeks;
    }
    head_file_ = file;
    head_position_ = position + count;
    service.ns = std::min(service.ns, longest_ns / slowdown_) * slowdown_;
    busy_until_ = std::min(std::max(now, busy_until_) + service, latest);
    return busy_until_;
}

/// So many of `count` bytes from `position` on go in one request of at most `count_max`.
std::int64_t RequestQueue::at_once(std::int64_t position, std::int64_t count,
                                   std::int64_t count_max) const {
    const std::int64_t piece = profile_.piece;
    const std::int64_t together = piece > 0 ? piece - position % piece : count;
    return std::min({count, count_max, together});
}

core::Instant RequestQueue::read(core::Instant now, const Request& request,
                                 std::int64_t count_max) {
    core::Instant done = now;
    for (std::int64_t at = 0, count = 0; at < request.count; at += count) {
        count = at_once(request.position + at, request.count - at, count_max);
        done = serve(now, request.file, request.position + at, count);
        ++counters_.reads;
        counters_.read_bytes += count;
    }
    return done;
}

core::Instant RequestQueue::write(core::Instant now, const Request& request) {
    core::Instant done = now;
    (void)unwritten(now);  // forgets those that are done
    for (std::int64_t at = 0, count = 0; at < request.count; at += count) {
        count = at_once(request.position + at, request.count - at, request_bytes_max);
        done = serve(now, request.file, request.position + at, count);
        ++counters_.writes;
        counters_.written_bytes += count;
        writes_.push_back({done, count});
        unwritten_ += count;
    }
    return done;
}

std::int64_t RequestQueue::unwritten(core::Instant now) {
    while (!writes_.empty() && writes_.front().done <= now) {
        unwritten_ -= writes_.front().count;
        writes_.pop_front();
    }
    return unwritten_;
}

core::Instant RequestQueue::when_written(std::int64_t count) const {
    ASSERT(count > 0 && count <= unwritten_);
    auto write = writes_.begin();
    for (count -= write->count; count > 0; count -= write->count) ++write;
    return write->done;
}

SpeedChange RequestQueue::set_slowdown(core::Instant now, std::int64_t factor) {
    ASSERT(factor >= 1);
    const SpeedChange change{now, std::exchange(slowdown_, factor), factor};
    change.move(busy_until_);
    for (Write& write : writes_) change.move(write.done);
    return change;
}

void RequestQueue::power_loss() {
    writes_.clear();
    unwritten_ = 0;
    busy_until_ = core::Instant{INT64_MIN};
    leave();
}

}  // namespace brokerscope::sim
