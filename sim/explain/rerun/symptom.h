#pragma once
// What can go wrong for a record. Each check counts records with one of a few of these symptoms.

#include <cstdint>

namespace brokerscope::sim::cause {

/// A set of the bits below.
using Symptoms = std::uint32_t;

namespace symptom {

inline constexpr Symptoms erased = 1U << 0U;     ///< it was acknowledged, and is in no log
inline constexpr Symptoms unwritten = 1U << 1U;  ///< its send failed, or never had a result
inline constexpr Symptoms rewritten = 1U << 2U;  ///< it was written twice
inline constexpr Symptoms reread = 1U << 3U;     ///< a consumer got the same offset twice
inline constexpr Symptoms skipped = 1U << 4U;    ///< a consumer went past it
inline constexpr Symptoms reordered = 1U << 5U;
inline constexpr Symptoms undecided = 1U << 6U;  ///< its transaction ended wrongly, or not yet
inline constexpr Symptoms slow_write = 1U << 7U;
inline constexpr Symptoms slow_read = 1U << 8U;
inline constexpr Symptoms stopped = 1U << 9U;  ///< an application stopped with an error

inline constexpr Symptoms slow = slow_write | slow_read;
inline constexpr Symptoms any = (stopped << 1U) - 1;

}  // namespace symptom

}  // namespace brokerscope::sim::cause
