// Lessons that people bring: files and folders beside the library, in one language at first.

#include "sim/lessons/lint/rules.h"
#include "sim/lessons/model/new_lesson.h"
#include "sim/lessons/play/setting_names.h"
#include "sim/lessons/publish/page.h"
#include "sim/lessons/publish/written_lesson.h"
#include "tests/sim/lessons/lessons.h"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

namespace brokerscope::sim::lesson {
namespace {

using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;
using testing::IsEmpty;

class OwnLessons : public testing::Test {
protected:
    OwnLessons() { std::filesystem::create_directories(folder_); }
    ~OwnLessons() override { std::filesystem::remove_all(folder_); }

    std::string write(const std::string& name, const std::string& text) const {
        const std::string path = (folder_ / name).string();
        std::ofstream(path, std::ios::binary) << text;
        return path;
    }
    std::string write_new(const std::string& name) const {
        return write(name, new_lesson(name, "en"));
    }
    std::string folder() const { return folder_.string(); }

    Library library_{
        .lessons = {the_lesson()}, .course = {}, .glossary = the_glossary(), .errors = {}};

private:
    std::filesystem::path folder_ =
        std::filesystem::path(testing::TempDir()) /
        (std::string("own-") + testing::UnitTest::GetInstance()->current_test_info()->name());
};

TEST_F(OwnLessons, a_new_one_keeps_every_rule_in_either_language) {
    for (const std::string language : {"en", "zh"}) {
        const std::string path = write("First Try.yaml", new_lesson("First Try.yaml", language));
        const auto found = find_lesson(library_, path);
        ASSERT_TRUE(found) << found.error().front();
        EXPECT_EQ((*found)->id, "first-try");
        const RuleReport report = hold_rules(**found, library_, {.seeds = 2});
        EXPECT_THAT(report.complaints, IsEmpty());
        EXPECT_THAT(report.remarks, ElementsAre(HasSubstr("texts have no \"")));
    }
}

TEST_F(OwnLessons, a_comparison_that_changes_more_than_it_names_gets_a_note) {
    const auto found = find_lesson(library_, write("unfair.yaml", R"(
scenario: unfair
title: Unfair
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients: {shop: {send: {topic: orders, count: 3}}}
expect: {acked: 3}
variants:
  - name: other
    title: Another run
    set: {clients.shop.producer.acks: 1, 'clients.shop.producer."linger.ms"': 0}
lesson:
  id: unfair
  title: Unfair
  takeaway: Compare fairly.
  steps:
    - compare: other
      ask: Is acks=1 faster?
      answers: [{text: It is, right: true}, {text: It is not, why: Look again.}]
      reveal: Here, the ack comes sooner.
)"));
    ASSERT_TRUE(found) << found.error().front();
    const RuleReport report = hold_rules(**found, library_, {.seeds = 1});
    EXPECT_THAT(report.complaints, IsEmpty());
    EXPECT_THAT(report.remarks,
                testing::Contains(HasSubstr("also differ in enable.idempotence, linger.ms:")));
}

TEST(SettingLabels, only_settings_of_kafka_look_like_them) {
    EXPECT_EQ(setting_label(R"(clients.shop.producer."linger.ms")"), "linger.ms=");
    EXPECT_EQ(setting_label("clients.producer.producer.acks"), "acks=");
    EXPECT_EQ(setting_label("clients.producer.instances"), "producer instances:");
    EXPECT_EQ(setting_label("clients.billing.process.commit.when"), "commit when:");
    EXPECT_EQ(setting_label(R"(cluster.disk.profile."page.cache")"), "page cache:");
    EXPECT_EQ(setting_name("clients.billing.process.commit.rescan"), "billing: commit rescan");
}

TEST_F(OwnLessons, one_in_english_is_in_english_for_every_reader) {
    std::string text = new_lesson("mine.yaml", "en");
    const std::string_view said = "Billing has charged two orders and committed their offsets.";
    const std::string_view longer =
        "Billing has charged two orders, and said so: both lie below the [[high-watermark]].";
    text.replace(text.find(said), said.size(), longer);
    const auto found = find_lesson(library_, write("mine.yaml", text));
    ASSERT_TRUE(found) << found.error().front();
    EXPECT_THAT(hold_rules(**found, library_, {.seeds = 1}).complaints, IsEmpty());
    const auto prepared = prepare(**found);
    ASSERT_TRUE(prepared);
    const LessonPage page = page_of(**prepared, library_.glossary, "zh");
    EXPECT_THAT(plain(page.steps[0].text), HasSubstr("below the high watermark."));
    EXPECT_THAT(html_of(**prepared, library_.glossary, "en", scene::theme_named("light")),
                HasSubstr("brokerscope gui --lesson mine.yaml"));
}

TEST_F(OwnLessons, a_word_that_the_glossary_does_not_have_is_answered_with_one_that_it_has) {
    std::string text = new_lesson("mine.yaml", "en");
    const std::string_view takeaway = "After a crash";
    text.replace(text.find(takeaway), takeaway.size(), "[[watermark]] [[irs]] [[zebra]]");
    const auto found = find_lesson(library_, write("mine.yaml", text));
    ASSERT_TRUE(found) << found.error().front();
    EXPECT_THAT(hold_rules(**found, library_, {.seeds = 1}).complaints,
                ElementsAre(HasSubstr("\"watermark\" is not in the glossary, did you mean "
                                      "\"high-watermark\"?"),
                            HasSubstr("\"irs\" is not in the glossary, did you mean \"isr\"?"),
                            EndsWith("\"zebra\" is not in the glossary")));
}

TEST_F(OwnLessons, a_figure_is_not_told_before_the_run_is_over) {
    std::string text = new_lesson("mine.yaml", "en");
    const std::string_view said = "Billing has charged two orders and committed their offsets.";
    text.replace(text.find(said), said.size(), "The disk wrote {figure(device.writes)} times.");
    const auto found = find_lesson(library_, write("mine.yaml", text));
    ASSERT_TRUE(found) << found.error().front();
    EXPECT_THAT(hold_rules(**found, library_, {.seeds = 1}).complaints,
                ElementsAre(EndsWith("this step needs `until: end`")));
}

TEST_F(OwnLessons, a_folder_of_them_comes_before_the_course) {
    write_new("b.yaml");
    write_new("a.yaml");
    write("other.yaml", "colour: blue\n");
    EXPECT_THAT(add_own(library_, folder()), ElementsAre("a", "b"));
    EXPECT_THAT(library_.errors, IsEmpty());
    EXPECT_EQ(library_.lessons.size(), 3u);
    EXPECT_THAT(library_.course.modules.front().lessons, ElementsAre("a", "b"));
}

TEST_F(OwnLessons, a_course_mixes_them_with_those_of_the_library) {
    write_new("mine.yaml");
    const std::string known = library_.lessons.front().id;
    const std::string course =
        write("term.yaml",
              "course: term\ntitle: Term\nmodules: [{id: week-1, title: Week 1, question: Why, "
              "lessons: [" +
                  known + ", mine, gone]}]\n");
    add_own(library_, course);
    EXPECT_THAT(library_.errors, ElementsAre(HasSubstr("there is no lesson \"gone\"")));
    EXPECT_EQ(library_.course.modules.front().id, "week-1");
    EXPECT_NE(library_.find("mine"), nullptr);
}

TEST_F(OwnLessons, what_is_wrong_with_a_file_is_said) {
    const auto error_of = [&](const std::string& name) {
        const auto found = find_lesson(library_, name);
        return found ? std::string() : found.error().front();
    };
    EXPECT_THAT(error_of(folder() + "/none.yaml"), HasSubstr("there is no such file"));
    EXPECT_THAT(error_of("the-leson"), HasSubstr("there is no lesson"));
    const std::string broken = write("broken.yaml", "lesson: {\n");
    EXPECT_THAT(error_of(broken), HasSubstr("broken.yaml:1:9"));
    std::string two = new_lesson("two.yaml", "en");
    const std::string_view beginning = "lesson:\n  id: two";
    two.replace(two.find(beginning), beginning.size(),
                "lesson:\n- {id: one, title: a, takeaway: b, steps: [{say: c}]}\n- id: two");
    const std::string path = write("two.yaml", two);
    EXPECT_THAT(error_of(path), HasSubstr("Choose one with " + path + "#one or " + path + "#two"));
    EXPECT_EQ(error_of(path + "#two"), "");
}

TEST(LessonFile, a_comparison_may_name_what_only_its_variant_has) {
    std::string text = new_lesson("x.yaml", "en");
    const auto put = [&](std::string_view what, std::string_view by) {
        text.replace(text.find(what), what.size(), by);
    };
    put("set: {clients.billing", "set: {clients.billing.instances: 2, clients.billing");
    put("faults: [{when: {record.taken: {node: billing}",
        "faults: [{when: {record.taken: {node: billing-1}");
    put("do: {crash: billing}, for: 1s}]", "do: {crash: billing-1}, for: 1s}]");
    put("{lost-effect: \">= 1\"}}", "{node.started: {node: billing-2}}}");
    const auto lessons = load_lessons(text, "x.yaml");
    EXPECT_TRUE(lessons) << lessons.error().lines().front();
}

}  // namespace
}  // namespace brokerscope::sim::lesson
