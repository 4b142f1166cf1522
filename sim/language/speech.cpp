#include "sim/language/speech.h"

#include <fmt/args.h>

namespace brokerscope::sim {

std::string Speech::operator()(PatternFor<Arguments> pattern, const Arguments& arguments) const {
    fmt::dynamic_format_arg_store<fmt::format_context> values;
    for (const Argument& one : arguments) values.push_back(fmt::arg(one.name.c_str(), one.value));
    return fmt::vformat(pattern.message.in(language_), values);
}

std::string Speech::times(std::int64_t count) const {
    return (*this)(count == 1 ? msg("{} time") : msg("{} times"), count);
}

std::string Speech::space() const {
    // An empty translation would count as none, so the message includes its two sentences.
    return (*this)(msg("two sentences", "{} {}"), "", "");
}

scenario::Text format_in_every_language(Translatable message, fmt::format_args values) {
    scenario::Text text;
    for (const std::string_view language : languages())
        text.by_language.emplace(language, fmt::vformat(message.in(language), values));
    return text;
}

}  // namespace brokerscope::sim
