// What is no text, no YAML or no tree is refused before anything else looks at it.

#include "sim/scenario/yaml/document.h"

#include "tests/sim/scenario/files.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::scenario {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::SizeIs;

TEST(Document, empty_files_have_nothing_in_them) {
    for (const char* text : {"", "\n\n", "# only a comment\n", "\xef\xbb\xbf"})
        EXPECT_THAT(errors_in(text), ElementsAre("f:1:1: the file is empty")) << text;
}

TEST(Document, a_byte_order_mark_is_allowed) {
    EXPECT_THAT(errors_in("\xef\xbb\xbf" + std::string(good_file)), SizeIs(0));
}

TEST(Document, binary_and_other_encodings_are_refused_with_their_place) {
    EXPECT_THAT(errors_in(std::string("a: 1\nb: \0", 9)),
                ElementsAre("f:2:4: found a control character (0x00); in a value, write it as "
                            "\\x00 inside double quotes"));
    EXPECT_THAT(errors_in("a: \xb6\n"),
                ElementsAre("f:1:4: invalid UTF-8; save the file as UTF-8"));
    EXPECT_THAT(errors_in("a: \xed\xa0\x80\n"), SizeIs(1));  // a surrogate
    EXPECT_THAT(errors_in("a: \xc0\xaf\n"), SizeIs(1));      // an overlong form
    EXPECT_THAT(errors_in("\xff\xfe"
                          "a\0:\0",
                          {}),
                SizeIs(1));  // UTF-16
}

TEST(Document, columns_count_characters) {
    EXPECT_THAT(errors_in(with("title: {en: Small, zh: 小}", "title: {zh: 小小小, de-DE: x}")),
                ElementsAre("f:2:18: \"de-DE\" is not a language such as en or zh"));
}

TEST(Document, more_than_a_mebibyte_is_refused) {
    EXPECT_THAT(errors_in(std::string((1 << 20) + 1, '#')),
                ElementsAre("f:1:1: the file exceeds the limit of 1 MiB"));
}

TEST(Document, two_documents_are_one_too_many) {
    EXPECT_THAT(
        errors_in(std::string(good_file) + "---\na: 1\n"),
        ElementsAre(
            "f:24:1: a scenario file must contain only one YAML document; remove this \"---\""));
}

TEST(Document, duplicate_keys_name_the_first) {
    EXPECT_THAT(
        errors_in(with("  brokers: 3\n", "  brokers: 3\n  brokers: 4\n")),
        ElementsAre("f:5:3: duplicate key \"brokers\", first used on line 4; remove one of them"));
}

TEST(Document, keys_are_words) {
    EXPECT_THAT(errors_in("? [a]\n: 1\n"),
                ElementsAre("f:1:3: a key must be a string, not a list, a map or null"));
}

TEST(Document, tags_mean_nothing) {
    EXPECT_THAT(errors_in("scenario: !!binary aGVsbG8=\n"),
                Contains(HasSubstr("tags are not supported")));
}

TEST(Document, cycles_are_refused) {
    EXPECT_THAT(
        errors_in("a: &a [*a]\n"),
        ElementsAre("f:1:8: this alias refers to an anchor that contains it; write the value out"));
    EXPECT_THAT(errors_in("a: &a {b: &b {c: *a}}\n"), Contains(HasSubstr("contains it;")));
}

TEST(Document, anchors_that_explode_are_counted_and_not_expanded) {
    std::string text = "a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n";
    for (int i = 1; i < 40; ++i) {
        const std::string before = "*a" + std::to_string(i - 1);
        text += "a" + std::to_string(i) + ": &a" + std::to_string(i) + " [" + before;
        for (int j = 0; j < 9; ++j) text += ", " + before;
        text += "]\n";
    }
    EXPECT_THAT(errors_in(text),
                ElementsAre("f:6:55: the file is too large: its aliases copy more than 10 MiB"));
}

TEST(Document, anchors_may_not_nest_too_deeply_either) {
    std::string text = "a0: &a0 [[[[[[[[[[x]]]]]]]]]]\n";
    for (int i = 1; i < 10; ++i)
        text += "a" + std::to_string(i) + ": &a" + std::to_string(i) + " [[[[[[[[[[*a" +
                std::to_string(i - 1) + "]]]]]]]]]]\n";
    EXPECT_THAT(
        errors_in(text),
        ElementsAre(HasSubstr("the document is nested deeper than the limit of 64 levels")));
}

TEST(Document, nesting_is_bounded) {
    for (const char* bracket : {"[", "{a: ", "- ", "? "}) {
        std::string text;
        for (int i = 0; i < 100'000; ++i) text += bracket;
        EXPECT_THAT(
            errors_in(text),
            ElementsAre(HasSubstr("the document is nested deeper than the limit of 64 levels")))
            << bracket;
    }
}

// Places and nearest names are found in time that grows with the file, not with its square.
TEST(Document, long_lines_and_many_mistakes_are_told_in_time) {
    std::string line = "x: [";
    for (int i = 0; i < 300'000; ++i) line += "a, ";
    EXPECT_THAT(errors_in(line + "]\n"), Contains(HasSubstr("unknown key \"x\"")));
    std::string keys;
    for (int i = 0; i < 60'000; ++i) keys += "kxy" + std::to_string(i) + ": v\n";
    EXPECT_THAT(errors_in(keys), SizeIs(Diagnostics::limit + 1));
}

TEST(Document, an_anchor_saves_typing) {
    EXPECT_THAT(errors_in(with("    do: {crash: leader(orders/0)}\n    for: 2s\n",
                               "    do: &crash {crash: leader(orders/0)}\n    for: 2s\n"
                               "  - at: 5s\n    do: *crash\n")),
                SizeIs(0));
}

TEST(Document, a_merge_key_adds_the_entries_that_the_map_lacks) {
    const std::string orders = "{partitions: 2, replication.factor: 3}";
    const auto merged = load(with(orders, "&a " + orders +
                                              "\n    refunds: &b {partitions: 5, <<: *a}"
                                              "\n    returns: {<<: [*b, *a]}"),
                             "f");
    ASSERT_TRUE(merged) << merged.error().lines().front();
    const std::string five = ": {partitions: 5, replication.factor: 3}";
    EXPECT_EQ(*merged,
              *load(with(orders, orders + "\n    refunds" + five + "\n    returns" + five), "f"));
    EXPECT_THAT(errors_in("a: {<<: 1}"),
                ElementsAre("f:1:9: a merge key (<<) needs a map, or a list of maps"));
}

TEST(Document, json_has_escaped_emoji_tabs_and_places) {
    const auto json = [](const std::string& cluster) {
        return "{\"scenario\":\"a\",\"title\":\"\\ud83d\\udce6\",\n\t\"expect\":{},\"cluster\":" +
               cluster + ",\"clients\":{}}";
    };
    const auto loaded = load(json("{\"brokers\":2}"), "f");
    ASSERT_TRUE(loaded) << loaded.error().lines().front();
    EXPECT_EQ(loaded->title.in("en"), "📦");
    EXPECT_THAT(errors_in(json("{\"brokers\": 2.5\n}")),
                ElementsAre("f:2:36: \"2.5\" is not an integer"));
    EXPECT_THAT(errors_in(json("{\"brokers\" 2}")),
                ElementsAre("f:2:35: invalid JSON: unexpected number literal"));
}

TEST(Document, tabs_may_stand_wherever_they_indent_no_value) {
    EXPECT_EQ(*load(with("  brokers: 3\n", "\t# three\n \t\n  brokers:\t3\t\n"), "f"),
              *load(good_file, "f"));
}

TEST(Document, a_stored_text_opens_with_what_earlier_releases_accepted) {
    Diagnostics diagnostics({"f"});
    const auto stored = parse_stored_document("# \x7f\na: 'text\nb: 2\n", diagnostics);
    EXPECT_EQ(stored.value_or(Node{}).entries.at(0).value.scalar, "text b: 2 ");
}

}  // namespace
}  // namespace brokerscope::sim::scenario
