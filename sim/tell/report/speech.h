#pragma once
// Text in the language that the user has chosen.

#include "sim/tell/report/report_text.h"

#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <string_view>

namespace brokerscope::sim {

/// Says things in the reader's language.
class Speech {
public:
    explicit Speech(std::string_view language) : language_(language) {}
    std::string_view operator()(std::string_view english, std::string_view chinese) const {
        return language_ == "zh" ? chinese : english;
    }
    template <class... Values>
    std::string fill(fmt::format_string<const Values&...> english,
                     fmt::format_string<const Values&...> chinese, const Values&... values) const {
        return language_ == "zh" ? fmt::format(chinese, values...)
                                 : fmt::format(english, values...);
    }
    /// `1 time`, `2 times`.
    std::string times(std::int64_t count) const {
        return fmt::format("{} {}", count, (*this)(count == 1 ? "time" : "times", "次"));
    }
    std::string reason(const Promise& promise) const { return in_words(promise, language_); }

private:
    std::string_view language_;
};

}  // namespace brokerscope::sim
