#pragma once
// Line breaking for English and Chinese text on a terminal.

#include <cstddef>
#include <string>
#include <string_view>

namespace brokerscope::sim {

/// `text`, made printable and broken into lines, with a final line feed. It starts at
/// `first_column`; later lines start with `indent` spaces.
std::string wrapped(std::string_view text, std::size_t first_column, std::size_t indent,
                    std::size_t width = 98);

}  // namespace brokerscope::sim
