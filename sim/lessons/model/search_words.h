#pragma once
// The vocabulary of the lesson search, as scenarios/search.yaml has it.

#include "sim/scenario/diagnostics.h"

#include <expected>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

/// Every entry is a word or a phrase, in either language.
struct SearchWords {
    std::vector<std::string> ignore;                          ///< stop words
    std::vector<std::string> broad;                           ///< rarely the point of a question
    std::vector<std::vector<std::string>> synonyms;           ///< the first of each group names it
    std::map<std::string, std::vector<std::string>> lessons;  ///< search terms, by lesson ID
};

/// `{ignore: [...], broad: [...], synonyms: [[...], ...], lessons: {ID: [...]}}`.
std::expected<SearchWords, scenario::Diagnostics> load_search_words(std::string_view text,
                                                                    std::string_view file);

/// The library's search.yaml, read once. Empty if the file is missing or invalid: the search then
/// has only the lessons' own texts.
const SearchWords& library_search_words();

}  // namespace brokerscope::sim::lesson
