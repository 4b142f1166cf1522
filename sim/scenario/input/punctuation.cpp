#include "sim/scenario/input/punctuation.h"

#include "core/base/utf8.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {
namespace {

struct SignNames {
    std::string_view signs;
    std::string_view name;
};

constexpr auto foreign_signs = std::to_array<SignNames>({
    {"：", "a full-width colon"},
    {"，、", "a full-width comma"},
    {"；", "a full-width semicolon"},
    {"（）［］【】", "a full-width bracket"},
    {"｛｝", "a full-width brace"},
    {"％", "a full-width percent sign"},
    {"“”„‘’", "a curly quote"},
    {"－–—−", "a long dash"},
    {"\u00a0\u202f", "a no-break space"},
    {"\u3000", "a full-width space"},
    {"\u200b", "a zero-width space"},
});

}  // namespace

std::optional<ForeignSign> find_foreign_sign(std::string_view text) {
    for (std::size_t at = 0, previous = 1; at < text.size(); at += previous) {
        const std::size_t length = core::utf8_character_length(text.substr(at));
        if (length > 1 && previous == 1)
            for (const auto& [signs, name] : foreign_signs)
                if (const std::string_view sign = text.substr(at, length); signs.contains(sign))
                    return ForeignSign{at, name.ends_with("space")
                                               ? std::string(name)
                                               : fmt::format("\"{}\" ({})", sign, name)};
        previous = std::max<std::size_t>(length, 1);
    }
    return std::nullopt;
}

std::string foreign_sign_hint(std::string_view text) {
    const auto sign = find_foreign_sign(text);
    return sign ? ": it contains " + sign->name : "";
}

}  // namespace brokerscope::sim::scenario
