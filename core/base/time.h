#pragma once
// Time as the core sees it: whole nanoseconds, never floating point.
//
// `Duration` is a length, `Instant` a place on the run's monotonic clock (0 is where a run's story
// begins; a cluster boots at negative instants). `WallTime` is what a record's timestamp holds:
// milliseconds since 1970-01-01T00:00:00Z, as Kafka counts them.
//
// Kafka's longest durations exceed this clock, and mean "never". So a sum or a product that would
// overflow is the largest value.

#include "core/base/strong.h"

namespace brokerscope::core {

constexpr std::int64_t saturated_sum(std::int64_t a, std::int64_t b) {
    std::int64_t sum = 0;
    if (__builtin_add_overflow(a, b, &sum)) [[unlikely]]
        return b < 0 ? INT64_MIN : INT64_MAX;
    return sum;
}

constexpr std::int64_t saturated_product(std::int64_t a, std::int64_t b) {
    std::int64_t product = 0;
    if (__builtin_mul_overflow(a, b, &product)) [[unlikely]]
        return (a < 0) != (b < 0) ? INT64_MIN : INT64_MAX;
    return product;
}

struct Duration {
    std::int64_t ns{};

    constexpr Duration() = default;
    constexpr explicit Duration(std::int64_t nanoseconds) : ns(nanoseconds) {}
    friend constexpr auto operator<=>(Duration, Duration) = default;
    friend constexpr Duration operator+(Duration a, Duration b) {
        return Duration{saturated_sum(a.ns, b.ns)};
    }
    friend constexpr Duration operator-(Duration a, Duration b) { return Duration{a.ns - b.ns}; }
    friend constexpr Duration operator*(Duration a, std::int64_t n) {
        return Duration{saturated_product(a.ns, n)};
    }
    friend constexpr Duration operator*(std::int64_t n, Duration a) { return a * n; }
    friend constexpr Duration operator/(Duration a, std::int64_t n) { return Duration{a.ns / n}; }
    constexpr Duration& operator+=(Duration d) { return *this = *this + d; }
};

struct Instant {
    std::int64_t ns{};

    constexpr Instant() = default;
    constexpr explicit Instant(std::int64_t nanoseconds) : ns(nanoseconds) {}
    friend constexpr auto operator<=>(Instant, Instant) = default;
    friend constexpr Instant operator+(Instant t, Duration d) {
        return Instant{saturated_sum(t.ns, d.ns)};
    }
    friend constexpr Instant operator-(Instant t, Duration d) { return Instant{t.ns - d.ns}; }
    friend constexpr Duration operator-(Instant a, Instant b) { return Duration{a.ns - b.ns}; }

    static constexpr Instant never() { return Instant{INT64_MAX}; }
};

constexpr Duration nanoseconds(std::int64_t n) { return Duration{n}; }
constexpr Duration microseconds(std::int64_t n) { return Duration{n * 1'000}; }
constexpr Duration milliseconds(std::int64_t n) { return Duration{1'000'000} * n; }
constexpr Duration seconds(std::int64_t n) { return Duration{1'000'000'000} * n; }

/// Milliseconds since the Unix epoch, UTC; -1 where Kafka has no timestamp.
using WallTime = Id<struct WallTimeTag, std::int64_t>;

}  // namespace brokerscope::core
