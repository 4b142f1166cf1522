// Quotes, escapes and line folding: a value is what the user wrote, or the file is rejected.

#include "core/base/random.h"
#include "sim/scenario/write/differences.h"
#include "sim/scenario/write/writer.h"
#include "sim/scenario/yaml/document.h"
#include "sim/scenario/yaml/yaml_text.h"
#include "tests/sim/scenario/files.h"

#include <gmock/gmock.h>

#include <array>

namespace brokerscope::sim::scenario {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

constexpr std::string_view title_line = "title: {en: Small, zh: 小}";

std::string replaced(std::string text, std::string_view from, std::string_view to) {
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
        text.replace(at, from.size(), to);
    return text;
}

std::string title_of(const std::string& yaml) {
    const auto loaded = load(with(title_line, "title: " + yaml), "f");
    return loaded ? loaded->title.in("en") : loaded.error().lines().front();
}

TEST(Quotes, an_unclosed_quote_is_reported_where_it_opens) {
    const std::pair<std::string, std::string> cases[] = {
        {"a: 1\nb: Qtext\nc: 2\n", "f:2:4: "},
        {"a: 1\nb: Qtext\n", "f:2:4: "},
        {"a: 1\nb: Qtext", "f:2:4: "},
        {"a: 1\nb: Qtext\n  more\n\n  ", "f:2:4: "},
        {"a: 1\nb: &anchor # note\n  Qtext\n", "f:3:3: "},
        {"a:\n  - x\n  - Qtext\n", "f:3:5: "},
        {"a: {b: Qtext}\nc: 2\n", "f:1:8: "},
        {"a: 1\nQb: 2\n", "f:2:1: "},
        {"a: Q\n", "f:1:4: "},
        // A stray quote further down does not close it.
        {"a: Qtext\nb: 2\nc: 5Q\n", "f:1:4: "},
        {"a:\n  - b: Qtext\n    c: 2  # Q\n", "f:2:8: "},
    };
    for (const auto& [text, place] : cases)
        for (const char* quote : {"\"", "'"})
            for (const char* line_end : {"\n", "\r\n", "\r"}) {
                const std::string file = replaced(replaced(text, "Q", quote), "\n", line_end);
                EXPECT_THAT(errors_in(file),
                            ElementsAre(StartsWith(place + "this quote is never closed")))
                    << file;
            }
}

TEST(Quotes, an_escaped_quote_does_not_close_a_value) {
    for (const char* text : {"a: \"text\\\"\n", "a: 'text''\n"})
        EXPECT_THAT(errors_in(text), ElementsAre(StartsWith("f:1:4: this quote is never closed")));
    EXPECT_THAT(errors_in(good_file, {.sets = {"title=\"text\n"}}),
                ElementsAre(StartsWith("--set title:1:7: this quote is never closed")));
}

TEST(Quotes, a_closed_value_may_span_lines) {
    EXPECT_EQ(title_of("\"one\n  note: two\n  - three\""), "one note: two - three");
    EXPECT_EQ(title_of("'it''s\n\n  two'"), "it's\ntwo");
    EXPECT_EQ(title_of("\"one\nnot indented\""), "one not indented");
    EXPECT_EQ(title_of("\n  \"one\n  note: two\""), "one note: two");
    EXPECT_EQ(title_of("{\n  en: \"one\n  note: two\"}"), "one note: two");
    EXPECT_EQ(title_of("\"back\\\\\""), "back\\");
    EXPECT_EQ(title_of("|-\n  \"one"), "\"one");
    EXPECT_EQ(title_of("the 5\" disk isn't full"), "the 5\" disk isn't full");
}

TEST(Escapes, give_valid_utf8) {
    EXPECT_EQ(title_of(R"("a\_b\Nc")"),
              "a\u00a0b\xc2\x85"
              "c");
    EXPECT_EQ(title_of(R"("\x85\xA0\xff\L\P")"), "\xc2\x85\u00a0\u00ff\u2028\u2029");
    EXPECT_EQ(title_of(R"("à\_小\_")"), "à\u00a0小\u00a0");
}

TEST(Folding, keeps_typed_spaces) {
    for (const std::string text : {"주문 결제 실패", "订单 支付", "注文 しはらい", "😀 😀"})
        EXPECT_EQ(title_of(text), text);
}

TEST(Folding, adds_no_space_to_chinese_or_japanese) {
    EXPECT_EQ(title_of("订 单\n  支付，\n  失败"), "订 单支付，失败");
    EXPECT_EQ(title_of(">- # 注 释\n  订 单\n  しはらい\n  Kafka"), "订 单しはらい Kafka");
    EXPECT_EQ(title_of("&a '订''单 订\r\n  单 订'"), "订'单 订单 订");
    EXPECT_EQ(title_of("\"\\u8ba2\\x20\\t\\_\\\"订 单\n  支 \\\n  付\""),
              "订 \t\u00a0\"订 单支 付");
    EXPECT_EQ(title_of("주문\n  결제"), "주문 결제");
}

TEST(Folding, leaves_record_keys_as_yaml_defines_them) {
    const auto loaded = load(with("customer-{n % 5}", "订\n      单"), "f");
    ASSERT_TRUE(loaded);
    EXPECT_EQ(loaded->clients[0].producer->send[0].key->expand(1), "订 单");
}

TEST(Diagnostics, quote_users_text_on_one_printable_line) {
    const auto loaded = load(with("brokers: 3", R"(brokers: "\e[31m\nverdict")"), "a\nb");
    ASSERT_FALSE(loaded);
    EXPECT_THAT(loaded.error().lines(),
                ElementsAre(R"(a\nb:4:12: "\u001b[31m\nverdict" is not an integer)"));
    std::string wide = "x";
    for (int i = 0; i < 70; ++i) wide += "小";
    EXPECT_THAT(errors_in(with("brokers: 3", "brokers: " + wide)), ElementsAre(HasSubstr("小...")));
}

/// YAML escapes and text with a meaning in YAML, for use inside double quotes.
std::string awkward_text(core::RandomStream& random) {
    static constexpr auto pieces = std::to_array<std::string_view>(
        {"\\0",   "\\x01", "\\x04",   "\\e",     "\\x7f", "\\N", "\\_",  "\\L",   "\\P", "\\n",
         "\\r",   "\\t",   "\\uFEFF", "\\u202e", "\\\"",  "'",   "\\\\", " ",     "#",   ": ",
         "- ",    "---",   "{{",      "}}",      "[",     "]",   "&a",   "*a",    "!",   "|",
         ">",     "%",     "?",       "~",       "null",  "007", "TRUE", "\\\\n", "订",  "订 单",
         "주 문", "😀",    "x",       "<<",      "@",     "`"});
    std::string text;
    for (auto count = random.below(5); count > 0; --count)
        text += pieces[random.below(pieces.size())];
    return text;
}

TEST(RoundTrip, any_text_in_any_free_text_field_reads_back) {
    constexpr std::string_view file = R"yaml(scenario: awkward
title: "$"
summary: {en: "$", zh: "$"}
source: ["$", "$"]
cluster:
  brokers: 1
  config: {log.dirs: "/a$a,/b", metadata.log.dir: "$"}
  topics: {orders: {}}
clients:
  shop: {send: {topic: orders, key: "$", value: "$"}}
  billing:
    consumer: {group.id: "g$", group.instance.id: "i$"}
    subscribe: orders
faults:
  - when: {record.effect: {effect: "$"}}
    do: {send: {client: shop, topic: orders, key: "$", value: "$"}}
choices: [{stream: "$", index: 0, value: 1}]
expect: {}
)yaml";
    core::RandomStream random = core::RandomStream::named(1, "awkward text");
    for (int i = 0; i < 400; ++i) {
        std::string text;
        for (const char c : file) text += c == '$' ? awkward_text(random) : std::string(1, c);
        const auto loaded = load(text, "f");
        ASSERT_TRUE(loaded) << loaded.error().lines().front() << "\n" << text;
        const std::string written = to_yaml(*loaded);
        const auto again = load(written, "written");
        ASSERT_TRUE(again) << again.error().lines().front() << "\n" << written;
        ASSERT_TRUE(*again == *loaded) << text << "\n" << written;
        if (i % 20 == 0) {
            ASSERT_THAT(differences(*loaded, *again), IsEmpty());
        }
    }
}

TEST(RoundTrip, a_scenario_that_outgrows_the_file_limit_can_be_compared) {
    std::string key;
    while (key.size() < document_bytes_max / 2) key += "\\0";
    const auto large = load(with("customer-{n % 5}", key), "f");
    ASSERT_TRUE(large);
    ASSERT_GT(to_yaml(*large).size(), document_bytes_max);
    EXPECT_EQ(differences(*large, *load(good_file, "f")).size(), 1u);
}

TEST(RoundTrip, text_that_json_would_retype_is_quoted) {
    EXPECT_EQ(yaml_scalar("007"), "\"007\"");
    EXPECT_EQ(yaml_scalar("TRUE"), "\"TRUE\"");
    EXPECT_EQ(yaml_scalar("7"), "7");
}

TEST(Scalars, a_group_id_that_needs_quotes_is_written_so_that_it_reads_back) {
    const auto loaded =
        load(with("  brokers: 3\n", "  groups: {my group: {consumer.session.timeout.ms: 50000}}\n"),
             "f");
    ASSERT_TRUE(loaded);
    const auto again = load(to_yaml(*loaded), "f");
    ASSERT_TRUE(again);
    EXPECT_TRUE(again->cluster.groups.contains("my group"));
}

TEST(Scalars, full_width_punctuation_does_not_hide_a_setting_in_another) {
    EXPECT_THAT(errors_in(with("acks: all, linger.ms: 5", "client.id: shop，acks：1")),
                ElementsAre(HasSubstr("a full-width comma")));
    EXPECT_THAT(errors_in(with("acks: all", "client.id: 'shop，east'")), IsEmpty());
}

TEST(Scalars, a_value_on_the_command_line_has_no_comment) {
    EXPECT_EQ(load(good_file, "f", {.sets = {"title=Order #1"}})->title.in("en"), "Order #1");
}

TEST(Scalars, an_editor_may_name_the_schema) {
    EXPECT_THAT(errors_in("$schema: schema.json\n" + std::string(good_file)), IsEmpty());
}

}  // namespace
}  // namespace brokerscope::sim::scenario
