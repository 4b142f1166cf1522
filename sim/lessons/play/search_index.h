#pragma once
// The index behind the lesson search. Build it once, then query it on every keystroke.
//
//   text ──▶ stems and ideographs ──▶ longest phrase of the vocabulary ──▶ terms
//
// A stop word gives no term, a synonym gives the name of its group, and other ideographs give
// overlapping pairs. A lesson scores rarity × field weight for each term of the question, and a
// bonus for each of its phrases that the question contains in full.

#include "sim/lessons/model/load.h"
#include "sim/lessons/model/search_words.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

struct SearchIndex {
    struct Phrase {
        std::vector<std::string> terms;
        int weight = 0;
    };
    struct Entry {
        std::string lesson;
        int percent = 100;                   ///< of its score: less for an optional lesson
        std::map<std::string, int> weights;  ///< by term
        std::vector<Phrase> phrases;
    };

    /// Stems joined by spaces, and their term; an empty term for a stop word.
    std::map<std::string, std::string> vocabulary;
    /// Every known English stem, and how likely it is meant by an unfinished or mistyped word.
    std::map<std::string, int> stems;
    std::map<std::string, int> rarity;  ///< by term
    std::vector<Entry> entries;         ///< in the order of the course

    /// IDs of the lessons that answer the question, the best first. A question of stop words alone
    /// gives the whole course; one without any known word gives nothing.
    std::vector<std::string> find(std::string_view asked) const;
};

SearchIndex index_of(const Library& library, const SearchWords& words = library_search_words());

}  // namespace brokerscope::sim::lesson
