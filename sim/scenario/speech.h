#pragma once
// The formatter for all text in English and Chinese. Patterns have fmt's syntax. They may number or
// name their values to reorder them, and need not use them all.

#include "sim/scenario/bilingual.h"

#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <string_view>

namespace brokerscope::sim {

class Speech {
public:
    /// `language` outlives the object.
    explicit Speech(std::string_view language) : language_(language) {}
    std::string_view language() const { return language_; }

    std::string_view operator()(std::string_view english, std::string_view chinese) const {
        return Bilingual{english, chinese}.in(language_);
    }
    std::string format(Bilingual pattern, fmt::format_args values) const {
        return fmt::vformat(pattern.in(language_), values);
    }
    /// The compiler checks both patterns.
    template <class... Values>
    std::string fill(fmt::format_string<const Values&...> english,
                     fmt::format_string<const Values&...> chinese, const Values&... values) const {
        const fmt::string_view en = english, zh = chinese;
        return format({{en.data(), en.size()}, {zh.data(), zh.size()}},
                      fmt::make_format_args(values...));
    }
    /// `1 time`, `2 times`.
    std::string times(std::int64_t count) const {
        return fmt::format("{} {}", count, (*this)(count == 1 ? "time" : "times", "次"));
    }

private:
    std::string_view language_;
};

}  // namespace brokerscope::sim
