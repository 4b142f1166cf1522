#pragma once
// The labels of an explanation, for the terminal, the GUI and the web page.

#include "sim/language/catalog.h"

namespace brokerscope::sim::narrative {

namespace title {

inline constexpr Translatable cause = msg("Cause:");
inline constexpr Translatable fix = msg("Fix:");
inline constexpr Translatable reruns = msg("Reruns");
inline constexpr Translatable delivered = msg("delivered");
inline constexpr Translatable story = msg("What happened");
inline constexpr Translatable marks = msg("(* marks the needed faults and the decisive steps)");
inline constexpr Translatable why = msg("Why");
inline constexpr Translatable prevention = msg("Changes that were tried");
inline constexpr Translatable groups = msg("All findings");
inline constexpr Translatable logs = msg("What a real cluster would log");
inline constexpr Translatable metrics =
    msg("What its metrics would show (start → peak → end; rates as counts)");

}  // namespace title

}  // namespace brokerscope::sim::narrative
