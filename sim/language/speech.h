#pragma once
// The one formatter of messages. A message is a pattern in fmt's syntax. Its translation may
// reorder the values by number or name, and need not use them all.
//
// xgettext finds the literal in `say("…")`, `say_("…")` and `translations("…")` by those names, so
// give a `Speech` no other name. Everywhere else, mark a message with `msg`.

#include "sim/language/catalog.h"
#include "sim/language/text.h"

#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace brokerscope::sim {

/// The value for `{name}` in a pattern.
struct Argument {
    Argument(std::string_view placeholder, std::string_view text)
        : name(placeholder), value(text) {}
    Argument(std::string_view placeholder, std::int64_t number)
        : name(placeholder), value(std::to_string(number)) {}

    std::string name;
    std::string value;
};
using Arguments = std::vector<Argument>;

/// A marked message, or a literal that the compiler checks against `Values`.
template <class... Values>
struct CheckedPattern {
    constexpr CheckedPattern(Translatable marked) : message(marked) {}
    template <std::size_t size>
    consteval CheckedPattern(const char (&english)[size]) : message(msg(english)) {
        // Names cannot be checked, because `Arguments` gets them at run time.
        if constexpr (!(std::is_same_v<Values, Arguments> || ...))
            static_cast<void>(fmt::format_string<const Values&...>(english));
    }

    Translatable message;
};

/// As a parameter, it leaves the deduction of `Values` to the values.
template <class... Values>
using PatternFor = CheckedPattern<std::type_identity_t<Values>...>;

class Speech {
public:
    explicit Speech(std::string_view language) : language_(language) {}
    const std::string& language() const { return language_; }

    template <class... Values>
    std::string operator()(PatternFor<Values...> pattern, const Values&... values) const {
        return fmt::vformat(pattern.message.in(language_), fmt::make_format_args(values...));
    }
    std::string operator()(PatternFor<Arguments> pattern, const Arguments& arguments) const;

    /// `1 time`, `2 times`.
    std::string times(std::int64_t count) const;
    /// What separates two sentences: a space, or nothing in a language that writes none.
    std::string space() const;

private:
    std::string language_;
};

/// A message in every language.
scenario::Text format_in_every_language(Translatable message, fmt::format_args values);

template <class... Values>
scenario::Text translations(PatternFor<Values...> pattern, const Values&... values) {
    return format_in_every_language(pattern.message, fmt::make_format_args(values...));
}

}  // namespace brokerscope::sim
