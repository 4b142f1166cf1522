#pragma once
// The JSON of a progress file, shared by the lenient reader and the strict checks.

#include <nlohmann/json.hpp>

#include <cstddef>
#include <string_view>

namespace brokerscope::sim::lesson {

inline constexpr std::size_t progress_format_version = 1;

/// The result `is_discarded()` if `text` is not JSON, or is nested so deeply that copying it could
/// overflow the stack.
nlohmann::ordered_json parse_progress_json(std::string_view text);

}  // namespace brokerscope::sim::lesson
