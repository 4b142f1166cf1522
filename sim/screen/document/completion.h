#pragma once
// What can be typed at a place in a scenario, from the table of its format. The text need not be
// valid, since it is being written.

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

struct Completions {
    struct Choice {
        std::string text;           ///< a key has its colon
        std::string help;           ///< may be empty
        std::string fallback = {};  ///< its default; empty: none
    };
    std::size_t typed = 0;  ///< the bytes before the cursor that a choice replaces
    /// Those that start with what is typed, and then those that contain it.
    std::vector<Choice> choices;
};

/// `before` is the text up to the cursor.
Completions completions_after(std::string_view before, std::string_view language = "en");

}  // namespace brokerscope::sim
