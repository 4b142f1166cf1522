#include "sim/lessons/publish/search_json.h"

#include <nlohmann/json.hpp>

namespace brokerscope::sim::lesson {

std::string search_json(const SearchIndex& index) {
    using Json = nlohmann::json;
    auto entries = Json::array();
    for (const SearchIndex::Entry& entry : index.entries) {
        auto phrases = Json::array();
        for (const SearchIndex::Phrase& phrase : entry.phrases)
            phrases.push_back({{"terms", phrase.terms}, {"weight", phrase.weight}});
        entries.push_back({{"lesson", entry.lesson},
                           {"percent", entry.percent},
                           {"weights", entry.weights},
                           {"phrases", std::move(phrases)}});
    }
    return Json{{"vocabulary", index.vocabulary},
                {"stems", index.stems},
                {"rarity", index.rarity},
                {"entries", std::move(entries)}}
        .dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace brokerscope::sim::lesson
