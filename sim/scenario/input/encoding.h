#pragma once
// Text files as editors and spreadsheets save them: UTF-8 or UTF-16, with any line ends.

#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

/// UTF-8 without a byte order mark, whose lines end in \n or \r\n. Bytes that are neither UTF-8 nor
/// UTF-16 stay as they are.
std::string decode_text(std::string_view bytes);

/// `text`, or if it is not UTF-8, the same bytes read as Latin-1. Java reads properties like this.
std::string utf8_or_latin1(std::string text);

/// Nothing if a surrogate lacks its other half.
std::optional<std::string> from_utf16(std::u16string_view units);

}  // namespace brokerscope::sim::scenario
