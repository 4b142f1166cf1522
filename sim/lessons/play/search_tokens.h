#pragma once
// Splits text for the lesson search.

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

/// Lowercase words and single ideographs, in order. Everything else only separates them.
std::vector<std::string> tokens_of(std::string_view text);

bool is_ideograph(std::string_view token);

/// A word without its English inflection: `rebalances` and `rebalancing` give `rebalanc`.
std::string stem_of(std::string word);

/// Whether one inserted, missing, wrong or swapped letter turns one word into the other.
bool is_one_typo_apart(std::string_view one, std::string_view other);

}  // namespace brokerscope::sim::lesson
