// Every translation fits its English pattern, and the formatter uses it.

#include "sim/language/plural.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <set>

namespace brokerscope::sim {
namespace {

struct Placeholder {
    char type = ' ';         ///< the last letter of its format, as in `{:.1f}`
    bool is_suffix = false;  ///< as in `record{}`
};

/// By name or number. The key is empty if fmt would reject the pattern.
std::map<std::string, Placeholder> placeholders_of(std::string_view pattern) {
    std::map<std::string, Placeholder> found;
    int automatic = 0;
    bool is_numbered = false;
    for (std::size_t at = 0; (at = pattern.find_first_of("{}", at)) != std::string_view::npos;) {
        if (at + 1 < pattern.size() && pattern[at + 1] == pattern[at]) {
            at += 2;
            continue;
        }
        const std::size_t end = pattern.find('}', at);
        if (end == at || end == std::string_view::npos) return {{"", {}}};
        const std::string_view inside = pattern.substr(at + 1, end - at - 1);
        const std::string name(inside.substr(0, inside.find(':')));
        is_numbered |= !name.empty() && std::isdigit(name.front()) != 0;
        found[name.empty() ? std::to_string(automatic++) : name] = {
            .type = inside.contains(':') && std::isalpha(inside.back()) != 0 ? inside.back() : ' ',
            .is_suffix = at > 0 && std::isalpha(static_cast<unsigned char>(pattern[at - 1])) != 0};
        at = end + 1;
    }
    if (is_numbered && automatic > 0) return {{"", {}}};
    return found;
}

/// Whether only English needs this value: a plural suffix, a verb form or a pronoun.
bool is_english_grammar(std::string_view english, const std::string& name,
                        const Placeholder& placeholder) {
    static const std::set<std::pair<std::string_view, std::string_view>> listed{
        {"; {0} {1} guaranteed in no run{2}: {3}", "1"},
        {"Rebalance ({0}): {1} {3} for {2} to {4}.", "3"},
        // It describes the check, and that description exists only in English.
        {"  allowed: {0} in {1} of {2} ({3})\n      first with seed {4}: {5}\n", "3"}};
    return placeholder.is_suffix || name == "them" || listed.contains({english, name});
}

/// Empty if nothing is wrong.
std::string fault_of(std::string_view english, std::string_view translation) {
    const auto offered = placeholders_of(english), used = placeholders_of(translation);
    if (offered.contains("") || used.contains("")) return "is not a pattern";
    for (const auto& [name, placeholder] : used) {
        if (!offered.contains(name)) return "adds {" + name + "}";
        if (offered.at(name).type != placeholder.type) return "reformats {" + name + "}";
    }
    for (const auto& [name, placeholder] : offered)
        if (!used.contains(name) && !is_english_grammar(english, name, placeholder))
            return "omits {" + name + "}";
    return {};
}

TEST(Catalog, every_translation_has_the_placeholders_of_its_message) {
    for (const CompiledCatalog& catalog : compiled_catalogs())
        for (const CatalogEntry& entry : catalog.entries)
            EXPECT_EQ(fault_of(entry.english, entry.translation), "")
                << catalog.language << ".po: " << entry.english;
}

TEST(Catalog, a_translation_that_does_not_fit_is_noticed) {
    EXPECT_EQ(fault_of("{} of {}", "{1} {0}"), "");
    EXPECT_EQ(fault_of("{} record{}", "{} x"), "");
    EXPECT_EQ(fault_of("{} of {}", "{}"), "omits {1}");
    EXPECT_EQ(fault_of("{who} stops", "{woh}"), "adds {woh}");
    EXPECT_EQ(fault_of("{} s", "{:.1f}"), "reformats {0}");
    EXPECT_EQ(fault_of("{} of {}", "{1} {}"), "is not a pattern");
    EXPECT_EQ(fault_of("{}", "{} }"), "is not a pattern");
}

TEST(Speech, fills_in_the_pattern_of_its_language) {
    EXPECT_EQ(Speech("en")("{} records", 3), "3 records");
    EXPECT_EQ(Speech("zh")("{} records", 3), "3 条消息");
    EXPECT_EQ(Speech("zh")("group {group}", {{"group", "billing"}}), "组 billing");
    EXPECT_EQ(translations("{} records", 3).in("zh"), "3 条消息");
}

TEST(Speech, a_number_selects_the_form_of_its_language) {
    constexpr PluralMessage cycles = msgs("{n} read cycle", "{n} read cycles");
    for (const char* language : {"en", "xx"}) {
        EXPECT_EQ(with_count(Speech(language), cycles, 0), "0 read cycles");
        EXPECT_EQ(with_count(Speech(language), cycles, 1), "1 read cycle");
    }
    EXPECT_EQ(with_count(Speech("zh"), cycles, 1), "1 处读取成环");
    EXPECT_EQ(with_count(Speech("zh"), cycles, 2), "2 处读取成环");
    EXPECT_EQ(with_count(Speech("zh"), msgs("{n} {of}", "{n} {of}s"), 1, {{"of", "cat"}}), "1 cat");
}

TEST(Speech, a_context_tells_two_meanings_apart) {
    EXPECT_EQ(msg("lost").in("zh"), "丢失");
    EXPECT_EQ(msg("power", "lost").in("zh"), "断电");
    EXPECT_EQ(msg("power", "lost").in("en"), "lost");
}

TEST(Speech, what_has_no_translation_stays_english) {
    EXPECT_EQ(Speech("zh")("in no catalog: {}", 1), "in no catalog: 1");
    EXPECT_EQ(Speech("xx")("{} records", 3), "3 records");
}

TEST(Speech, a_value_is_never_taken_for_a_pattern) {
    EXPECT_EQ(Speech("zh")("{} records", "{} %1"), "{} %1 条消息");
}

TEST(Languages, a_locale_selects_its_catalog) {
    for (const char* locale : {"zh", "zh_CN", "zh-Hans"}) EXPECT_EQ(language_for(locale), "zh");
    for (const char* locale : {"", "C", "en_US", "zha"}) EXPECT_EQ(language_for(locale), "en");
}

TEST(Languages, the_button_visits_each_and_returns_to_english) {
    std::set<std::string_view> names;
    std::string_view language = "en";
    do {
        names.insert(name_of_language(language));
        language = next_language(language);
    } while (language != "en");
    EXPECT_EQ(names.size(), languages().size());
    EXPECT_TRUE(names.contains("中文"));
}

}  // namespace
}  // namespace brokerscope::sim
