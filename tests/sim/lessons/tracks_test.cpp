#include "sim/lessons/model/tracks.h"
#include "sim/lessons/lint/track_rules.h"
#include "tests/sim/lessons/lessons.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::lesson {

namespace {

std::vector<const Lesson*> story() {
    std::vector<const Lesson*> chapters;
    for (const Module& module : modules_of(built_in_course().course, "class"))
        for (const std::string& id : module.lessons) chapters.push_back(built_in_course().find(id));
    return chapters;
}

std::int64_t challenges_in(const Lesson& lesson) {
    return std::ranges::count_if(
        lesson.steps, [](const Step& step) { return std::holds_alternative<Try>(step.what); });
}

TEST(Tracks, take_as_long_as_they_promise) {
    EXPECT_LE(schedule_of(built_in_course(), "taste").back(), 15);
    EXPECT_EQ(schedule_of(built_in_course(), "class").back(), 90);
}

TEST(Tracks, the_class_has_three_minutes_for_each_question_and_challenge) {
    const std::vector<std::int32_t> starts = schedule_of(built_in_course(), "class");
    ASSERT_EQ(starts.size(), story().size() + 1);
    for (std::size_t i = 0; const Lesson* chapter : story()) {
        const auto questions = std::ranges::count_if(
            chapter->steps, [](const Step& step) { return step.question() != nullptr; });
        EXPECT_GE(challenges_in(*chapter), 1) << chapter->id;
        EXPECT_GE(starts[i + 1] - starts[i], 3 * (questions + challenges_in(*chapter)))
            << chapter->id;
        ++i;
    }
}

TEST(Tracks, the_next_lesson_is_that_of_the_track) {
    EXPECT_EQ(built_in_course().next("the-log", "taste")->id, "commit-and-crash");
    EXPECT_EQ(built_in_course().next("commit-and-crash", "taste"), nullptr);
    EXPECT_EQ(built_in_course().next("commit-and-crash", "gone")->id, "send-and-retry");
}

TEST(Tracks, the_story_explains_each_term_before_it_uses_it) {
    const Library& library = built_in_course();
    for (const Lesson* chapter : story())
        EXPECT_THAT(unexplained_terms(library, *chapter, "class"), testing::IsEmpty())
            << chapter->id;
    EXPECT_THAT(unexplained_terms(library, *library.find("life-of-a-record"), "on-call"),
                testing::Contains("broker"));
}

TEST(Tracks, a_lesson_cannot_come_before_one_that_it_needs) {
    Library library = built_in_course();
    for (const Lesson& lesson : library.lessons)
        EXPECT_THAT(unmet_needs(lesson, library), testing::IsEmpty()) << lesson.id;
    library.course.tracks.push_back(
        {.id = "mine", .modules = {{.id = "all", .lessons = {"the-log", "why-a-queue"}}}});
    EXPECT_THAT(unmet_needs(*library.find("the-log"), library),
                testing::ElementsAre(testing::HasSubstr("why-a-queue, which the track \"mine\"")));
}

}  // namespace

}  // namespace brokerscope::sim::lesson
