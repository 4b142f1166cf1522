#pragma once
// Users' text inside a JUnit XML report.

#include <string>
#include <string_view>

namespace brokerscope::sim {

/// `text` as the content of an element or of an attribute in double quotes.
std::string junit_text(std::string_view text);

}  // namespace brokerscope::sim
