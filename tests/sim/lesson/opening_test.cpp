// A challenge opens just before its deciding moment, states its goal, and has a solution to show.

#include "sim/lesson/model/load.h"
#include "sim/lesson/play/player.h"
#include "sim/lesson/play/solution.h"
#include "sim/session/library.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace brokerscope::sim::lesson {
namespace {

std::shared_ptr<const PreparedLesson> library_lesson(std::string_view id) {
    static const Library all = load_library(library_folder());
    return prepare(*all.find(id)).value();
}

/// The last challenge that has a solution.
std::size_t solvable_step(const Lesson& lesson) {
    std::size_t found = 0;
    for (std::size_t i = 0; i < lesson.steps.size(); ++i)
        if (const auto* one = std::get_if<Try>(&lesson.steps[i].what);
            one != nullptr && one->impossible.empty())
            found = i;
    return found;
}

TEST(Opening, is_shortly_before_the_solution_acts) {
    for (const char* id : {"once-or-twice", "pull-the-plug", "shuffle", "try-again-later"}) {
        const auto prepared = library_lesson(id);
        const std::size_t step = solvable_step(prepared->lesson);
        const Exploration solved = run_solution(*prepared, step);
        ASSERT_NE(solved.counterexample, nullptr) << id;
        const core::Instant acts = solution_acts_at(*prepared, step, *solved.counterexample);
        const core::Instant opens = prepared->steps[step].begin.time;
        EXPECT_GT(opens, core::Instant{0}) << id;
        EXPECT_LE(opens, acts) << id;
        EXPECT_LE(acts - opens, core::milliseconds(200)) << id;
    }
}

TEST(Opening, is_time_0_if_a_setting_solves_the_challenge) {
    const auto prepared = library_lesson("the-poison");
    const std::size_t step = solvable_step(prepared->lesson);
    EXPECT_LE(prepared->steps[step].begin.time, core::Instant{0});
    EXPECT_EQ(sentence_of(run_solution(*prepared, step), "en"),
              "It can be done: on.error=park-key.");
}

TEST(Opening, states_the_goal) {
    LessonPlayer player(library_lesson("pull-the-plug"));
    player.stand_at(solvable_step(player.lesson()));
    const Target target = player.target();
    const StandingRun there(*target.recording, target.stop.event);
    EXPECT_THAT(plain(player.screen(there.cursor, {}, "en").caption),
                testing::EndsWith("\nGoal: acknowledged but lost (at least 1)."));
}

TEST(Solution, refutes_a_claim_that_a_search_could_not) {
    const auto prepared = library_lesson("pull-the-plug");
    const std::size_t step = solvable_step(prepared->lesson);
    EXPECT_EQ(run_solution(*prepared, step).done.size(), 3U);
    EXPECT_EQ(run_solution(*prepared, step - 1).counterexample, nullptr);  // really impossible
}

}  // namespace
}  // namespace brokerscope::sim::lesson
