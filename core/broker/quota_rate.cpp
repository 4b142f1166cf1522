#include "core/broker/quota_rate.h"

#include "core/base/assert.h"
#include "core/base/int128.h"

#include <algorithm>

namespace brokerscope::core {

namespace {
constexpr std::int64_t ms_of(Instant now) { return now.ns / 1'000'000; }
constexpr std::int64_t ms_of(Duration span) { return span.ns / 1'000'000; }
}  // namespace

void QuotaRate::record(std::int64_t amount, Instant now, Windows windows) {
    const std::int64_t now_ms = ms_of(now);
    last_used_ = now;
    if (samples_.empty()) samples_.push_back({now_ms, now_ms, 0});
    if (now_ms - samples_[current_].begin_ms >= ms_of(windows.size)) {
        current_ = (current_ + 1) % (static_cast<std::size_t>(windows.count) + 1);
        if (current_ >= samples_.size()) {
            current_ = samples_.size();
            samples_.emplace_back();
        }
        samples_[current_] = {now_ms, now_ms, 0};
    }
    samples_[current_].sum += amount;
    samples_[current_].last_ms = now_ms;
}

void QuotaRate::forget_old(std::int64_t now_ms, Windows windows) {
    for (Sample& sample : samples_)
        if (now_ms - sample.last_ms >= windows.count * ms_of(windows.size))
            sample = {now_ms, now_ms, 0};
}

std::int64_t QuotaRate::elapsed(std::int64_t now_ms, Windows windows) const {
    const std::int64_t size = ms_of(windows.size);
    const std::int64_t since = std::ranges::min(samples_, {}, &Sample::begin_ms).begin_ms;
    const std::int64_t whole = (now_ms - since) / size;
    const std::int64_t missing = std::max<std::int64_t>(windows.count - 1 - whole, 0);
    return std::max<std::int64_t>(now_ms - since + missing * size, 1);
}

Duration QuotaRate::excess(std::int64_t limit, Instant now, Windows windows) {
    ASSERT(limit > 0);
    if (samples_.empty()) return {};
    const std::int64_t now_ms = ms_of(now);
    forget_old(now_ms, windows);
    const std::int64_t time = elapsed(now_ms, windows);
    std::int64_t sum = 0;
    for (const Sample& sample : samples_) sum += sample.sum;
    // sum / time is the rate. It has come down to the limit when time is sum / limit.
    const Int128 amount = Int128{sum} * 1'000;
    const Int128 a_second = limit;
    if (amount <= a_second * time) return {};
    const Int128 wanted = (2 * amount + a_second) / (2 * a_second);  // rounded
    return milliseconds(static_cast<std::int64_t>(wanted) - time);
}

bool QuotaRate::is_above(std::int64_t limit, Instant now, Windows windows) {
    if (samples_.empty()) return false;
    const std::int64_t now_ms = ms_of(now);
    forget_old(now_ms, windows);
    const std::int64_t since = std::ranges::min(samples_, {}, &Sample::begin_ms).begin_ms;
    std::int64_t sum = 0;
    for (const Sample& sample : samples_) sum += sample.sum;
    return Int128{sum} * 1'000 > Int128{limit} * std::max(now_ms - since, ms_of(windows.size));
}

}  // namespace brokerscope::core
