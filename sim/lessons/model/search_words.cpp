#include "sim/lessons/model/search_words.h"

#include "sim/lessons/model/strings_in.h"
#include "sim/lessons/model/written_text.h"
#include "sim/scenario/format/shaped_value.h"
#include "sim/scenario/format/validate.h"
#include "sim/scenario/yaml/document.h"
#include "sim/session/library.h"

namespace brokerscope::sim::lesson {

namespace {

using namespace scenario;

const Shape phrases_shape{.what = "a list of phrases", .item = &words_shape, .items_least = 1};
const Shape synonyms_shape{.what = "a list of synonym groups", .item = &phrases_shape};
const Shape by_lesson_shape{
    .what = "search terms by lesson ID", .own_names = Form::id, .value = &phrases_shape};
constexpr Key search_keys[] = {
    {"ignore", &phrases_shape, {}, "words that say nothing about the topic"},
    {"broad", &phrases_shape, {}, "words that occur in many questions, and count half"},
    {"synonyms", &synonyms_shape, {}, "groups of words and phrases with the same meaning"},
    {"lessons", &by_lesson_shape, {}, "what people type when they want each lesson"},
};
const Shape search_shape{.what = "a search vocabulary", .keys = search_keys};

}  // namespace

std::expected<SearchWords, Diagnostics> load_search_words(std::string_view text,
                                                          std::string_view file) {
    Diagnostics diagnostics({std::string(file)});
    SearchWords words;
    if (const auto document = parse_document(text, 0, diagnostics)) {
        validate(*document, search_shape, diagnostics);
        const ShapedValue view(&*document, search_shape, document->place);
        words.ignore = strings_in(view["ignore"]);
        words.broad = strings_in(view["broad"]);
        for (const ShapedValue& group : view["synonyms"].items())
            words.synonyms.push_back(strings_in(group));
        for (const NamedValue& entry : view["lessons"].own_entries())
            words.lessons.emplace(*entry.name, strings_in(entry.value));
    }
    if (!diagnostics.empty()) return std::unexpected(std::move(diagnostics));
    return words;
}

const SearchWords& library_search_words() {
    static const SearchWords words = [] {
        const std::string path = library_folder() + "/search.yaml";
        return load_search_words(text_of_file(path).value_or("{}"), path).value_or(SearchWords{});
    }();
    return words;
}

}  // namespace brokerscope::sim::lesson
