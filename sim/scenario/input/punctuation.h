#pragma once
// What a Chinese keyboard or a word processor writes instead of YAML's punctuation. It looks almost
// the same, so an error has to name it.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

struct ForeignSign {
    std::size_t offset = 0;
    std::string name;  ///< such as `"：" (a full-width colon)`
};

/// The first one at the start of `text` or after an ASCII character. In Chinese prose they are
/// right.
std::optional<ForeignSign> find_foreign_sign(std::string_view text);

/// `: it contains "：" (a full-width colon)`, or nothing.
std::string foreign_sign_hint(std::string_view text);

}  // namespace brokerscope::sim::scenario
