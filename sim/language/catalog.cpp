#include "sim/language/catalog.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <vector>

namespace brokerscope::sim {
namespace {

/// The English text is first, because it nearly always decides a comparison.
using MessageKey = std::tuple<std::string_view, std::string_view, std::string_view>;

std::map<MessageKey, std::string_view> index_catalogs() {
    std::map<MessageKey, std::string_view> index;
    for (const CompiledCatalog& catalog : compiled_catalogs())
        for (const CatalogEntry& entry : catalog.entries)
            index.try_emplace({entry.english, entry.context, catalog.language}, entry.translation);
    return index;
}

}  // namespace

std::string_view Translatable::in(std::string_view language) const {
    if (language == "en") return english;  // so that English output never builds the index
    static const auto index = index_catalogs();
    const auto found = index.find({english, context, language});
    return found == index.end() ? english : found->second;
}

std::span<const std::string_view> languages() {
    static const std::vector<std::string_view> codes = [] {
        std::vector<std::string_view> all{"en"};
        for (const CompiledCatalog& catalog : compiled_catalogs()) all.push_back(catalog.language);
        return all;
    }();
    return codes;
}

std::string_view language_for(std::string_view locale) {
    const auto all = languages();
    const auto found = std::ranges::find(all, locale.substr(0, locale.find_first_of("_-")));
    return found == all.end() ? all.front() : *found;
}

std::string_view next_language(std::string_view language) {
    const auto all = languages();
    const auto next = std::ranges::find(all, language_for(language)) + 1;
    return next == all.end() ? all.front() : *next;
}

std::string_view name_of_language(std::string_view language) {
    return msg("the name of this language", "English").in(language);
}

}  // namespace brokerscope::sim
