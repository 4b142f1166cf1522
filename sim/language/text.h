#pragma once
// A text that is kept in several languages, because its reader's language is not yet known.

#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

/// Text for people, by language; the key of a text without languages is empty.
struct Text {
    std::map<std::string, std::string, std::less<>> by_language;

    /// In `language` if it is there, else as it was written without one, else in English, else in
    /// any language.
    const std::string& in(std::string_view language) const;
    friend bool operator==(const Text&, const Text&) = default;
};

}  // namespace brokerscope::sim::scenario
