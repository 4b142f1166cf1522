#include "sim/language/line_breaks.h"

#include <string_view>

namespace brokerscope::sim {

bool may_break_between(char32_t before, char32_t after) {
    constexpr std::u32string_view opening = U"（【《「『〈〔“‘([{";
    constexpr std::u32string_view closing = U"、。，．：；？！）】》」』〉〕％…—·”’,.;:!?)]}%";
    const auto is_wide = [](char32_t one) { return one >= 0x2e80 && one < 0xff60; };
    return (is_wide(before) || is_wide(after)) && !opening.contains(before) &&
           !closing.contains(after);
}

}  // namespace brokerscope::sim
