#pragma once
// Fixed-point numbers as text. Virtual time is negative while the cluster starts up.

#include <fmt/format.h>

#include <cstdint>
#include <string>

namespace brokerscope::sim {

/// `value` / 1000 with three decimals: 1500 is `1.500`, -250 is `-0.250`.
inline std::string thousandths_text(std::int64_t value) {
    const std::int64_t sign = value < 0 ? -1 : 1;
    return fmt::format("{}{}.{:03}", value < 0 ? "-" : "", sign * (value / 1'000),
                       sign * (value % 1'000));
}

}  // namespace brokerscope::sim
