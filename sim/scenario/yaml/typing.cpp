#include "sim/scenario/yaml/typing.h"

#include <fmt/format.h>

#include <array>

namespace brokerscope::sim::scenario {
namespace {

struct Twin {
    std::string_view written;
    std::string_view meant;
    std::string_view name;
};

constexpr std::array<Twin, 26> twins = {{
    {"：", ":", "a full-width colon"},
    {"，", ",", "a full-width comma"},
    {"、", ",", "an ideographic comma"},
    {"；", ";", "a full-width semicolon"},
    {"（", "(", "a full-width bracket"},
    {"）", ")", "a full-width bracket"},
    {"｛", "{", "a full-width brace"},
    {"｝", "}", "a full-width brace"},
    {"［", "[", "a full-width bracket"},
    {"］", "]", "a full-width bracket"},
    {"【", "[", "a full-width bracket"},
    {"】", "]", "a full-width bracket"},
    {"％", "%", "a full-width percent sign"},
    {"“", "\"", "a curly quote"},
    {"”", "\"", "a curly quote"},
    {"„", "\"", "a curly quote"},
    {"‘", "'", "a curly quote"},
    {"’", "'", "a curly quote"},
    {"－", "-", "a full-width hyphen"},
    {"–", "-", "a typographic dash"},
    {"—", "-", "a typographic dash"},
    {"−", "-", "a Unicode minus sign"},
    {"\u00a0", " ", "a no-break space"},
    {"\u202f", " ", "a narrow no-break space"},
    {"\u3000", " ", "a full-width space"},
    {"\u200b", "", "a zero-width space"},
}};

const Twin* find_twin(std::string_view text) {
    if (text.empty() || static_cast<unsigned char>(text.front()) < 0x80) return nullptr;
    for (const Twin& twin : twins)
        if (text.starts_with(twin.written)) return &twin;
    return nullptr;
}

/// `ｇ` and `３` as g and 3: the letters and digits from U+FF10 to U+FF5A; 0 if none begins `text`.
char wide_letter(std::string_view text) {
    if (text.size() < 3 || text[0] != '\xef') return 0;
    const auto second = static_cast<unsigned char>(text[1]);
    const auto third = static_cast<unsigned char>(text[2]);
    if (second != 0xbc && second != 0xbd) return 0;
    const auto plain = static_cast<char>((second - 0xbc) * 0x40 + third - 0x80 + 0x20);
    const bool is_letter = (plain >= '0' && plain <= '9') || (plain >= 'A' && plain <= 'Z') ||
                           (plain >= 'a' && plain <= 'z');
    return is_letter ? plain : '\0';
}

}  // namespace

TwinSign twin_sign(std::string_view text) {
    const Twin* twin = find_twin(text);
    return twin == nullptr ? TwinSign{} : TwinSign{twin->written, twin->meant};
}

std::string as_meant(std::string_view text) {
    std::string meant;
    while (!text.empty()) {
        if (const char letter = wide_letter(text)) {
            meant += letter;
            text.remove_prefix(3);
            continue;
        }
        const Twin* twin = find_twin(text);
        meant += twin == nullptr ? text.substr(0, 1) : twin->meant;
        text.remove_prefix(twin == nullptr ? 1 : twin->written.size());
    }
    const std::size_t first = meant.find_first_not_of(' ');
    if (first == std::string::npos) return {};
    return meant.substr(first, meant.find_last_not_of(' ') - first + 1);
}

std::string name_of(const TwinSign& sign) {
    const Twin* twin = find_twin(sign.written);
    if (twin == nullptr) return std::string(sign.written);
    const bool is_seen = !twin->name.ends_with("space") && !twin->meant.empty();
    return is_seen ? fmt::format("\"{}\" ({})", twin->written, twin->name)
                   : std::string(twin->name);
}

}  // namespace brokerscope::sim::scenario
