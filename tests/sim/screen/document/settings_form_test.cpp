// A document's settings as a form.

#include "sim/screen/document/settings_form.h"
#include "sim/scenario/load.h"
#include "sim/screen/document/setting_meanings.h"
#include "sim/screen/document/settings_page.h"
#include "sim/session/library.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

std::string change_of(const SettingField& field, const std::string& text) {
    return ui::setting_of({ui::Verb::set, text, field.path});
}

using testing::HasSubstr;

constexpr const char* shop_text = R"(scenario: shop
title: Shop
cluster:
  config: {min.insync.replicas: 2, log.segment.bytes: 2000000, log.roll.hours: 1}  # real
  topics:
    orders.v1: {replication.factor: 3}
clients:
  shop:
    producer: {acks: 1}  # for speed
    send: {topic: orders.v1, count: 10}
  legacy:
    profile: librdkafka-2.0
    producer: {message.timeout.ms: 5s}
    send: {topic: orders.v1, count: 1}
expect: {}
variants:
  - {name: safe, title: Safe, set: {clients.shop.producer.acks: all}}
)";

RunDocument shop() { return {.path = "shop.yaml", .text = shop_text}; }

SettingField field_in(const RunDocument& document, const std::string& filter) {
    const SettingsForm form = settings_form(document, filter, "en");
    if (form.sections.empty()) return {};
    const std::vector<SettingField>& fields = form.sections.front().fields;
    const auto named =
        std::ranges::find(fields, filter.substr(filter.rfind(' ') + 1), &SettingField::name);
    return named != fields.end() ? *named : fields.front();
}

TEST(SettingsForm, every_modeled_setting_has_a_meaning_in_both_languages) {
    using enum core::ConfigRole;
    for (const core::ConfigRole role : {broker, topic, producer, consumer})
        for (const core::ConfigKey& key : core::config_table(role))
            if (key.modelled) {
                EXPECT_THAT(meaning_of(role, key.name, "en"), testing::EndsWith(".")) << key.name;
                EXPECT_THAT(meaning_of(role, key.name, "zh"), testing::EndsWith("。")) << key.name;
            }
}

TEST(SettingsForm, shows_what_holds_if_a_setting_is_not_set) {
    EXPECT_EQ(field_in(shop(), "topic orders min.insync").fallback, "2");
    EXPECT_EQ(field_in(shop(), "topic orders segment.bytes").fallback, "2000000");
    EXPECT_EQ(field_in(shop(), "topic orders segment.ms").fallback, "log.roll.hours=1");
    EXPECT_EQ(field_in(shop(), "producer shop acks").value, "1");
    EXPECT_NE(field_in(shop(), "shop enable.idempotence").fallback, "true")
        << "acks=1 turns it off";
    EXPECT_EQ(field_in(shop(), "legacy enable.idempotence").fallback, "false");
    EXPECT_EQ(field_in(shop(), "legacy message.timeout").value, "5s");
    EXPECT_EQ(field_in(shop(), "topic orders fsynced records").name, "flush.messages");
}

TEST(SettingsForm, a_change_keeps_the_comments_or_is_refused) {
    const SettingField flush = field_in(shop(), "topic orders flush.messages");
    const RunDocument changed = with_setting(shop(), change_of(flush, "1")).value();
    EXPECT_EQ(changed.path, "shop.yaml");
    EXPECT_THAT(changed.text, HasSubstr("{replication.factor: 3, config: {flush.messages: 1}}"));
    EXPECT_THAT(changed.text, HasSubstr("{acks: 1}  # for speed"));
    EXPECT_EQ(
        field_in(with_setting(changed, change_of(flush, "")).value(), "topic orders flush.messages")
            .value,
        "");
    EXPECT_THAT(with_setting(shop(), change_of(flush, "often")).error(),
                HasSubstr("flush.messages"));
}

TEST(SettingsForm, a_change_that_the_variant_overrides_still_takes_effect) {
    RunDocument safe = shop();
    safe.variant = "safe";
    const SettingField acks = field_in(safe, "producer shop acks");
    EXPECT_EQ(acks.value, "all");
    const RunDocument changed = with_setting(safe, change_of(acks, "0")).value();
    EXPECT_EQ(field_in(changed, "producer shop acks").value, "0");
    EXPECT_EQ(changed.path, "shop.yaml");
    EXPECT_THAT(changed.text, HasSubstr("{acks: 1}  # for speed"));
}

TEST(SettingsForm, adds_and_removes_topics_and_clients) {
    RunDocument document = with_new_part(shop(), NewPart::topic, "refunds", "en").value();
    for (const NewPart part : {NewPart::producer, NewPart::consumer})
        document = with_new_part(document, part, "", "en").value();
    const auto run = Recording::make(load(document, "en").value());
    EXPECT_EQ(run->report().account.back().topic, "refunds");
    EXPECT_EQ(run->report().account.back().count(RecordClass::once), 10);
    EXPECT_THAT(with_new_part(document, NewPart::consumer, "shop", "en").error(),
                HasSubstr("taken"));

    const auto removal = [&](const std::string& filter) {
        return settings_form(document, filter, "en").sections.at(0).removal + "=null";
    };
    EXPECT_THAT(with_setting(document, removal("topic refunds")).error(), HasSubstr("refunds"));
    for (const std::string filter : {"consumer consumer-1", "producer producer-1", "topic refunds"})
        document = with_setting(document, removal(filter)).value();
    EXPECT_EQ(document.text, shop_text);
}

TEST(SettingsForm, every_library_value_can_be_entered_as_it_is_shown) {
    const std::vector<LibraryEntry> entries = list_library(library_folder());
    for (std::size_t i = 0; i < entries.size(); i += 12) {
        const scenario::Scenario story = scenario::load_file(entries[i].path).value();
        const RunDocument document{.text = Recording::make(story)->save()};
        for (const SettingSection& section : settings_form(document, "", "en").sections)
            for (const SettingField& field : section.fields) {
                EXPECT_NE(field.meaning, "") << field.path;
                const auto same = with_setting(document, change_of(field, field.value));
                ASSERT_TRUE(same) << entries[i].id << ' ' << field.path << ": " << same.error();
                EXPECT_TRUE(load(*same, "en").value() == load(document, "en").value())
                    << field.path;
            }
    }
}

TEST(MinimizedRun, a_fix_reaches_the_users_text_even_if_its_settings_need_each_other) {
    const std::string text =
        "scenario: a\ntitle: A\ncluster: {topics: {orders: {}}}\nexpect: {}\nclients:  # mine\n"
        "  shop: {producer: {acks: 1, enable.idempotence: false}, send: {topic: orders, count: "
        "1}}\n";
    const std::vector<std::string> fix{R"(clients.shop.producer."enable.idempotence"=true)",
                                       "clients.shop.producer.acks=all"};
    const auto fixed = sim::Recording::make(sim::scenario::load(text, "a", {.sets = fix}).value());
    const sim::RunDocument view = with_fix(sim::as_view_of({.text = text}, text), fix, *fixed);
    EXPECT_TRUE(view.subject->text.contains("{acks: all, enable.idempotence: true}"))
        << view.subject->text;
}

}  // namespace
}  // namespace brokerscope::sim
