#pragma once
// What a YAML scalar looks like in the source text. The parser reports only the decoded value,
// which shows neither a missing closing quote nor which spaces stand for line breaks.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scenario {

/// Where a scalar starts, given the position of its node: after any anchor, tag and comments.
std::size_t scalar_start(std::string_view text, std::size_t node_position);

/// Whether a quote opens at `start` and lacks its closing quote. That includes a quote that runs
/// into the next entry of its map or list, whose entries start in `outer_column`: a later quote in
/// the file does not count as closing it.
bool is_unclosed_quote(std::string_view text, std::size_t start, std::size_t outer_column);

/// The positions in `value` of the spaces that replace a line break of the scalar at `start`.
std::vector<std::size_t> find_folds(std::string_view text, std::size_t start,
                                    std::string_view value);

/// `value` without the `folds` between two Chinese or Japanese characters: those languages do not
/// separate words with spaces, so a line break in the file must not add one.
std::string without_cjk_folds(std::string_view value, const std::vector<std::size_t>& folds);

}  // namespace brokerscope::sim::scenario
