#include "sim/teach/lesson/model/tracks.h"
#include "tests/sim/teach/lesson/lessons.h"

#include <set>

namespace brokerscope::sim::lesson {

namespace {

TEST(Tracks, take_as_long_as_they_promise) {
    EXPECT_LE(schedule_of(built_in_course(), "taste").back(), 15);
    EXPECT_EQ(schedule_of(built_in_course(), "class").back(), 90);
}

TEST(Tracks, the_next_lesson_is_that_of_the_track) {
    EXPECT_EQ(built_in_course().next("order-by-key", "taste")->id, "crash-before-commit");
    EXPECT_EQ(built_in_course().next("order-by-key", "gone")->id, "one-line-for-all");
    EXPECT_EQ(built_in_course().next("commit-first", "taste"), nullptr);
}

/// Reads the lessons as they are printed, which is not how `in_track` finds their terms.
TEST(Tracks, no_question_has_a_term_that_was_not_introduced) {
    const Library& library = built_in_course();
    for (const Track& track : library.course.tracks) {
        std::set<std::string> known;
        const auto learn = [&](const Text& text) {
            for (const TextRun& run : runs_of(text, nullptr, library.glossary, "en"))
                known.insert(run.term);
        };
        const auto check = [&](const Text& text) {
            const std::string words = plain(runs_of(text, nullptr, library.glossary, "en"));
            for (const Term& term : library.glossary.terms)
                EXPECT_TRUE(known.contains(term.id) ||
                            !words.contains(" " + std::string(term.short_name("en")) + " "))
                    << track.id << ", " << term.id << ": " << words;
        };
        for (const Module& module : modules_of(library.course, track.id))
            for (const std::string& id : module.lessons) {
                const Lesson lesson = in_track(library, *library.find(id), track.id);
                for (const std::string& term : lesson.new_terms)
                    EXPECT_TRUE(known.insert(term).second) << term << " is introduced twice";
                for (const Step& step : lesson.steps) {
                    if (step.question() != nullptr) check(step.question()->text);
                    if (const auto* say = std::get_if<Say>(&step.what)) learn(say->text);
                    if (const auto* ask = std::get_if<Ask>(&step.what)) learn(ask->reveal);
                    if (const auto* compare = std::get_if<Compare>(&step.what))
                        learn(compare->reveal);
                    if (const auto* task = std::get_if<Try>(&step.what)) {
                        check(task->text);
                        learn(task->debrief);
                        learn(task->impossible);
                    }
                }
                learn(lesson.takeaway);
            }
    }
}

}  // namespace

}  // namespace brokerscope::sim::lesson
