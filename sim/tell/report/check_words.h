#pragma once
// What a check counts, in words instead of its name.

#include <cstdint>
#include <string>
#include <string_view>

namespace brokerscope::sim {

/// `3 acknowledged records lost`. Pre: `check` is the name of a check.
std::string violations_text(std::string_view check, std::int64_t count, std::string_view language);

}  // namespace brokerscope::sim
