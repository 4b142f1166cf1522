#pragma once
// Why a text is no YAML, in words that help. A parser tells where it gave up, often a line or more
// behind the cause; this looks for what people do: tabs in the indent, quotes that are missing or
// never closed, the colon of another keyboard, a line that is indented by one space too few.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

inline constexpr std::string_view unclosed_quote_message =
    "this quote is never closed; add the closing quote, and indent any continuation lines";

struct YamlMistake {
    std::size_t position = 0;  ///< in bytes
    std::string message;       ///< the cause and what to write
};

/// The first mistake in `text`; nothing if it is of no kind that is known here. Pre: a parser has
/// refused the text.
std::optional<YamlMistake> find_yaml_mistake(std::string_view text);

}  // namespace brokerscope::sim::scenario
