#pragma once
// The words of the product, each with a name and a sentence in each language, in the order in
// which a learner meets them.

#include "sim/scenario/diagnostics.h"

#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

struct Term {
    std::string id;  ///< `high-watermark`, as [[id]] in texts
    scenario::Text names;
    scenario::Text definitions;

    const std::string& name(std::string_view language) const { return names.in(language); }
    const std::string& text(std::string_view language) const { return definitions.in(language); }
    /// Its name within a sentence: without what stands in brackets behind it.
    std::string_view short_name(std::string_view language) const;
};

struct Glossary {
    std::vector<Term> terms;
    const Term* find(std::string_view id) const;
    /// `, did you mean "x"?`: the id that is spelt alike, or else one with `word` in it; or
    /// nothing.
    std::string did_you_mean(std::string_view word) const;
};

/// A list of `{term, en, en_text}`, with `zh_term`, `zh_text` and so on for the other languages.
std::expected<Glossary, scenario::Diagnostics> load_glossary(std::string_view text,
                                                             std::string_view file);

}  // namespace brokerscope::sim::lesson
