// Lessons are read with all that is wrong with them, and prepared: stops, answers, figures.

#include "sim/lessons/model/find_stop.h"
#include "tests/sim/lessons/lessons.h"

#include <gmock/gmock.h>

#include <set>

namespace brokerscope::sim::lesson {
namespace {

using testing::ElementsAre;

constexpr std::string_view story = R"(scenario: s
title: t
cluster: {topics: {orders: {}}}
clients:
  shop: {producer: {}, send: {topic: orders, count: 1}}
expect: {sent: 1}
variants: [{name: other}]
)";

/// What is said about a lesson with these lines.
std::vector<std::string> faults(std::string_view lesson) {
    const auto lessons = load_lessons(std::string(story) + std::string(lesson), "f");
    return lessons ? std::vector<std::string>() : lessons.error().lines();
}

std::vector<std::string> faults_of_step(std::string_view step) {
    return faults("lesson: {title: t, takeaway: t, steps: [" + std::string(step) + "]}\n");
}

TEST(LessonFile, without_a_lesson_gives_none) {
    const auto lessons = load_lessons(story, "f");
    ASSERT_TRUE(lessons);
    EXPECT_TRUE(lessons->empty());
}

TEST(LessonFile, unknown_keys_are_told_with_the_nearest_name) {
    EXPECT_THAT(faults_of_step("{sya: hello}"),
                ElementsAre("f:8:42: unknown key \"sya\" in a step, did you mean \"say\"?"));
    EXPECT_THAT(faults("lesson: {title: t}\n"), ElementsAre("f:8:9: a lesson needs \"steps\"",
                                                            "f:8:9: a lesson needs \"takeaway\""));
}

TEST(LessonFile, a_step_is_one_thing_with_what_goes_with_it) {
    EXPECT_THAT(faults_of_step("{say: a, ask: b}"),
                ElementsAre("f:8:41: a step needs exactly one of say, ask, compare or try (compare "
                            "can be combined with ask)"));
    EXPECT_THAT(faults_of_step("{say: a, look: [dup-log]}"),
                ElementsAre("f:8:56: \"look\" is allowed only with compare"));
    EXPECT_THAT(faults_of_step("{ask: a}"),
                ElementsAre("f:8:47: a multiple-choice question needs \"answers\""));
    EXPECT_THAT(faults_of_step("{ask: a, kind: number, answer: lo(orders/0)}"),
                ElementsAre("f:8:72: unknown value \"lo\", did you mean \"leo\"?"));
    EXPECT_THAT(faults_of_step("{ask: a, kind: number, answer: 5}"),
                ElementsAre("f:8:72: \"5\" is not a value such as leo(orders/0) or "
                            "count(dup-effect)"));
    EXPECT_THAT(faults_of_step("{ask: a, answer: shop}"),
                ElementsAre("f:8:47: \"answer\" needs `kind: number` or `kind: point`"));
    EXPECT_THAT(
        faults_of_step("{try: a, goal: {sent: 1}, acts: {allow: [lose]}}"),
        ElementsAre(
            "f:8:41: a try step needs either \"solution\" or \"impossible\", but not both"));
}

TEST(LessonFile, dangling_names_are_told) {
    EXPECT_THAT(faults_of_step("{say: a, until: {node.crashed: {node: shp}}}"),
                ElementsAre(testing::HasSubstr("did you mean \"shop\"?")));
    EXPECT_THAT(faults_of_step("{say: '{leo(order/0)}'}"),
                ElementsAre(testing::HasSubstr("did you mean \"orders\"?")));
    EXPECT_THAT(faults_of_step("{compare: othr}"),
                ElementsAre("f:8:51: there is no variant \"othr\", did you mean \"other\"?"));
    EXPECT_THAT(faults_of_step("{compare: other, look: [dup-lgo]}"),
                ElementsAre(testing::HasSubstr("did you mean \"dup-log\"?")));
    EXPECT_THAT(faults_of_step("{say: a, focus: ['?!']}"),
                ElementsAre(testing::HasSubstr("is not a node, a partition")));
}

TEST(LessonFile, one_that_is_good_is_read_whole) {
    const Lesson lesson = the_lesson();
    EXPECT_EQ(lesson.id, "once-or-twice");
    EXPECT_EQ(lesson.steps.size(), 7u);
    EXPECT_THAT(lesson.nodes, ElementsAre("shop", "broker-1", "billing"));
    EXPECT_THAT(lesson.practice.says, ElementsAre("REQUEST_TIMED_OUT", "NETWORK_EXCEPTION"));
    const auto& attempt = std::get<Try>(lesson.steps[6].what);
    EXPECT_EQ(attempt.variant, "idempotence");
    EXPECT_FALSE(attempt.impossible.empty());
}

TEST(Preparation, finds_the_stops_in_order) {
    const auto prepared = the_prepared();
    EXPECT_EQ(prepared->runs.size(), 2u);
    trace::EventId last{0};
    for (std::size_t i = 0; i < 4; ++i) {
        ASSERT_TRUE(prepared->steps[i].stop);
        EXPECT_GT(prepared->steps[i].stop->event, last);
        last = prepared->steps[i].stop->event;
        if (i > 0) {
            EXPECT_EQ(prepared->steps[i].begin, *prepared->steps[i - 1].stop);
        }
    }
    EXPECT_EQ(*prepared->steps[3].stop, end_of(*prepared->runs[0]));
}

/// A stop that is copied from an event leads back to it, whatever the event.
TEST(Preparation, a_copied_stop_leads_back_to_its_event) {
    const Recording& run = *the_prepared()->runs[0];
    TraceReader reader(run.store());
    std::set<std::size_t> kinds;
    std::size_t earlier = 0;
    const Stop end = end_of(run);
    for (std::size_t place = reader.lower_bound(core::Instant{0}); place < reader.size(); ++place) {
        const trace::Event event = reader.at(place);
        if (event.id >= end.event) break;
        const std::string stop = stop_here(run, event.id);
        std::string text = read_file(lesson_file());
        text = text.substr(0, text.find("\nlesson:")) +
               "\nlesson: {title: t, takeaway: t, steps: [{say: a, " + stop + "}]}\n";
        const auto lessons = load_lessons(text, "f");
        ASSERT_TRUE(lessons) << stop << "\n" << lessons.error().lines().front();
        const auto found = find_stop(*lessons->front().steps[0].until, run);
        ASSERT_TRUE(found) << stop;
        EXPECT_LE(found->event, event.id) << stop;
        if (found->event == event.id)
            kinds.insert(event.payload.index());
        else
            ++earlier;
    }
    EXPECT_GT(kinds.size(), 15u);
    EXPECT_LT(earlier, 20u) << "only idle traffic cannot be waited for";
}

TEST(Preparation, computes_what_is_right) {
    const auto prepared = the_prepared();
    EXPECT_THAT(prepared->steps[1].right, ElementsAre(false, true));
    EXPECT_EQ(prepared->steps[2].number, 4);
    EXPECT_THAT(prepared->steps[3].points, ElementsAre("node:broker-1"));
    EXPECT_THAT(prepared->steps[4].right, ElementsAre(true, false)) << "judged on the second run";
    ASSERT_EQ(prepared->steps[4].figures.size(), 2u);
    EXPECT_EQ(prepared->steps[4].figures[0].first, 1);
    EXPECT_EQ(prepared->steps[4].figures[0].second, 0);
}

/// A figure of the second run, held against the first one's.
Right times_the_first(std::optional<std::int64_t> at_least, std::optional<std::int64_t> at_most) {
    ComesOut comes;
    comes.expect.compare.push_back({"requests.produce", "", at_least, at_most});
    return comes;
}

TEST(Preparation, a_table_gets_a_line_from_each_comparison) {
    Lesson lesson = the_lesson();
    Step comparison = lesson.steps[4];
    auto& answers = std::get<Compare>(comparison.what).question->answers;
    answers[0].right = times_the_first(500, 2'000);
    answers[1].right = times_the_first({}, 500);
    lesson.has_table = true;
    lesson.steps = {lesson.steps[0], comparison, comparison};
    const auto prepared = prepare(lesson);
    ASSERT_TRUE(prepared) << prepared.error();
    const auto& steps = (*prepared)->steps;
    EXPECT_EQ(steps[0].figures.size(), 0u);
    ASSERT_EQ(steps[1].figures.size(), 2u);
    EXPECT_FALSE(steps[1].figures[0].line.by_language.empty());
    EXPECT_EQ(steps[2].figures.size(), 4u);
    EXPECT_THAT(steps[1].right, ElementsAre(true, false));
}

TEST(Glossary, names_are_short_within_sentences) {
    const Glossary glossary = the_glossary();
    EXPECT_EQ(glossary.find("high-watermark")->short_name("en"), "high watermark");
    EXPECT_EQ(glossary.find("high-watermark")->short_name("zh"), "高水位");
    EXPECT_EQ(glossary.find("isr")->short_name("en"), "in-sync replicas");
    EXPECT_EQ(glossary.find("none"), nullptr);
}

TEST(Course, names_its_modules) {
    const auto course = load_course(
        "course: c\ntitle: t\nmodules: [{id: a, title: t, question: q, lessons: [x, y]}]\n", "f");
    ASSERT_TRUE(course);
    EXPECT_THAT(course->modules.at(0).lessons, ElementsAre("x", "y"));
    const auto bad = load_course("course: c\ntitle: t\nmodlues: []\n", "f");
    ASSERT_FALSE(bad);
    EXPECT_THAT(bad.error().lines().back(), testing::HasSubstr("did you mean \"modules\"?"));
}

TEST(Course, leads_on_from_lessons_that_go_further_too) {
    Library library;
    for (const char* id : {"x", "y", "far", "farther", "z"}) {
        library.lessons.emplace_back();
        library.lessons.back().id = id;
    }
    library.course.modules.resize(2);
    library.course.modules[0].lessons = {"x", "y"};
    library.course.modules[0].further = {"far", "farther"};
    library.course.modules[1].lessons = {"z"};
    const std::pair<const char*, const char*> ways[] = {
        {"x", "y"}, {"y", "z"}, {"far", "farther"}, {"farther", "z"}};
    for (const auto& [from, to] : ways) {
        const Lesson* next = library.next(from);
        ASSERT_NE(next, nullptr) << from;
        EXPECT_EQ(next->id, to);
    }
    EXPECT_EQ(library.next("z"), nullptr);
}

}  // namespace
}  // namespace brokerscope::sim::lesson
