#pragma once
// The JSON of a progress file, shared by the lenient reader and the strict checks.

#include <nlohmann/json.hpp>

#include <cstddef>
#include <string_view>

namespace brokerscope::sim::lesson {

/// Version 1 has the actions of a lab by time and message number, and none of other challenges.
inline constexpr std::size_t progress_format_version = 2;

/// The result `is_discarded()` if `text` is not JSON, or is nested so deeply that copying it could
/// overflow the stack.
nlohmann::ordered_json parse_progress_json(std::string_view text);

/// Indented, and valid UTF-8 even if a name is not.
inline std::string document_text(const nlohmann::ordered_json& json) {
    return json.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace brokerscope::sim::lesson
