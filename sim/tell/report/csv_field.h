#pragma once
// One cell of a CSV file (RFC 4180).

#include <string>
#include <string_view>

namespace brokerscope::sim {

/// Text that a spreadsheet would compute as a formula gets an apostrophe in front.
inline std::string csv_field(const std::string& text) {
    if (!text.empty() && std::string_view("=+-@\t\r").contains(text.front()) &&
        text.find_first_not_of("-0123456789") != std::string::npos)
        return csv_field("'" + text);
    if (text.find_first_of(",\"\n\r") == std::string::npos) return text;
    std::string quoted = "\"";
    for (const char c : text) quoted += c == '"' ? std::string("\"\"") : std::string(1, c);
    return quoted + "\"";
}

}  // namespace brokerscope::sim
