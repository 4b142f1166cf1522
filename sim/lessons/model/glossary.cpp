#include "sim/lessons/model/glossary.h"

#include "sim/language/catalog.h"
#include "sim/lessons/model/lesson.h"
#include "sim/scenario/format/shaped_value.h"
#include "sim/scenario/format/validate.h"
#include "sim/scenario/yaml/document.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::lesson {

namespace {

using namespace scenario;

struct LanguageKeys {
    std::string_view language;
    std::string name;
    std::string definition;
};

std::vector<LanguageKeys> keys_of_languages() {
    std::vector<LanguageKeys> all;
    for (const std::string_view language : languages())
        all.push_back({language, language == "en" ? "en" : fmt::format("{}_term", language),
                       fmt::format("{}_text", language)});
    return all;
}

/// They point into `by_language`.
std::vector<Key> keys_of_a_term(const std::vector<LanguageKeys>& by_language) {
    std::vector<Key> keys{{"term", &id_shape, required, "the term ID"}};
    for (const LanguageKeys& one : by_language) {
        const bool is_required = std::ranges::count(course_languages, one.language) > 0;
        for (Key key : {Key{one.name, &words_shape, {}, "the name"},
                        Key{one.definition, &words_shape, {}, "a one-sentence definition"}}) {
            key.required = is_required;
            keys.push_back(key);
        }
    }
    return keys;
}

}  // namespace

std::string_view Term::short_name(std::string_view language) const {
    const std::string_view whole = name(language);
    std::size_t end = whole.size();
    for (const std::string_view bracket : {" (", "（", "("})
        if (const std::size_t at = whole.find(bracket); at != 0) end = std::min(end, at);
    return whole.substr(0, end);
}

const Term* Glossary::find(std::string_view id) const {
    const auto at = std::ranges::find(terms, id, &Term::id);
    return at == terms.end() ? nullptr : &*at;
}

std::string Glossary::did_you_mean(std::string_view word) const {
    std::vector<std::string_view> ids;
    for (const Term& term : terms) ids.push_back(term.id);
    if (std::string alike = scenario::did_you_mean(word, ids); !alike.empty()) return alike;
    std::erase_if(ids, [&](std::string_view id) { return !id.contains(word); });
    return ids.empty() ? std::string() : fmt::format(", did you mean \"{}\"?", ids.front());
}

std::expected<Glossary, Diagnostics> load_glossary(std::string_view text, std::string_view file) {
    Diagnostics diagnostics({std::string(file)});
    const std::vector<LanguageKeys> by_language = keys_of_languages();
    const std::vector<Key> term_keys = keys_of_a_term(by_language);
    const Shape term_shape{.what = "a term", .keys = term_keys};
    const Shape terms_shape{.what = "a list of terms", .item = &term_shape};
    Glossary glossary;
    const auto document = parse_document(text, 0, diagnostics);
    if (document) {
        validate(*document, terms_shape, diagnostics);
        for (const ShapedValue& item :
             ShapedValue(&*document, terms_shape, document->place).items()) {
            Term term{.id = item["term"].string()};
            for (const LanguageKeys& keys : by_language) {
                if (std::string name = item[keys.name].string(); !name.empty())
                    term.names.by_language.emplace(keys.language, std::move(name));
                if (std::string words = item[keys.definition].string(); !words.empty())
                    term.definitions.by_language.emplace(keys.language, std::move(words));
            }
            if (glossary.find(term.id) != nullptr)
                diagnostics.add(item.place(), fmt::format("duplicate term \"{}\"", term.id));
            glossary.terms.push_back(std::move(term));
        }
    }
    if (!diagnostics.empty()) return std::unexpected(std::move(diagnostics));
    return glossary;
}

}  // namespace brokerscope::sim::lesson
