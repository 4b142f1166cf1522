#pragma once
// What keyboards and word processors write instead of the signs that a scenario file has: the colon
// and comma of a Chinese keyboard, spaces that do not break, curly quotes, a long minus.

#include <cstddef>
#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

/// One character of a text and what is written for it.
struct TwinSign {
    std::string_view written;  ///< `：`; empty: the text has an ordinary character there
    std::string_view meant;    ///< `:`
};

/// The sign at the start of `text`, if it is one that stands for another.
TwinSign twin_sign(std::string_view text);

/// `text` with every such sign as it is meant, without spaces at its ends.
std::string as_meant(std::string_view text);

/// `"：" (the colon of a Chinese keyboard)`; for messages. Pre: `sign` is one.
std::string name_of(const TwinSign& sign);

}  // namespace brokerscope::sim::scenario
