#pragma once
// The file names of a site's pages. Teachers link to them, so both kinds of site have them.

#include <fmt/format.h>

#include <array>
#include <string>
#include <string_view>

namespace brokerscope::sim::lesson {

inline constexpr std::array<std::string_view, 2> page_languages = {"en", "zh"};

inline std::string home_of(std::string_view language) {
    return language == "zh" ? "zh.html" : "index.html";
}

inline std::string page_name(std::string_view id, std::string_view language) {
    if (language == "zh") return fmt::format("{}.zh.html", id);
    // The two home pages already have these names.
    return fmt::format("{}{}.html", id, id == "index" || id == "zh" ? ".en" : "");
}

}  // namespace brokerscope::sim::lesson
