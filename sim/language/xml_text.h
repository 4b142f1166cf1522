#pragma once
// Arbitrary bytes as text in an XML or HTML document.

#include <string>
#include <string_view>

namespace brokerscope::sim {

/// `text` for element content or a double-quoted attribute. Characters that XML 1.0 does not allow
/// are dropped, and bytes that are not UTF-8 become U+FFFD.
std::string xml_text(std::string_view text);

/// Likewise, but control characters stay visible as escapes, because a test report quotes them.
std::string junit_text(std::string_view text);

}  // namespace brokerscope::sim
