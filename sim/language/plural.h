#pragma once
// Messages with a number, in as many forms as each language has: gettext's plural forms.

#include "sim/language/speech.h"

namespace brokerscope::sim {

/// The two English forms of a message. `{n}` stands for the number.
struct PluralMessage {
    std::string_view one;
    std::string_view many;
};

/// Marks two literals for `./dev messages`.
constexpr PluralMessage msgs(std::string_view one, std::string_view many) { return {one, many}; }

/// The form for `count`, filled in. It is in English if the catalog lacks that form.
std::string with_count(const Speech& say, PluralMessage message, std::int64_t count,
                       Arguments arguments = {});

/// The index of `msgstr` for `n`, by the catalog's Plural-Forms header, or else as in English.
std::size_t plural_form(std::string_view language, std::uint64_t n);

}  // namespace brokerscope::sim
