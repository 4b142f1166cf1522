// A challenge opens just before its deciding moment, states its goal, and has a solution to show.

#include "sim/lessons/model/load.h"
#include "sim/lessons/play/player.h"
#include "sim/lessons/play/solution.h"
#include "sim/scenario/load.h"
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
                testing::EndsWith("\nGoal: an acknowledged record is lost."));
}

TEST(Solution, refutes_a_claim_that_a_search_could_not) {
    const auto prepared = library_lesson("pull-the-plug");
    const std::size_t step = solvable_step(prepared->lesson);
    EXPECT_EQ(run_solution(*prepared, step).done.size(), 3U);
    EXPECT_EQ(run_solution(*prepared, step - 1).counterexample, nullptr);  // really impossible
}

TEST(Stop, can_name_the_state_of_a_voter_and_its_leader) {
    const auto run = library_lesson("electing-a-controller")->runs[0];
    const auto load = [&](const std::string& event) {
        return scenario::load_fault("{when: {" + event + "}, do: {crash: broker-2}}",
                                    run->scenario());
    };
    const auto occurs = [&](const std::string& event) {
        const StopAt stop{.event = std::get<scenario::OnEvent>(load(event).value().trigger).event};
        return find_stop(stop, *run).has_value();
    };
    EXPECT_TRUE(occurs("voter.changed: {state: candidate, leader: none}"));
    EXPECT_FALSE(occurs("voter.changed: {state: follower, leader: none}"));
    EXPECT_TRUE(occurs("voter.changed: {state: follower, leader: 'controller()'}"));
    EXPECT_FALSE(
        occurs("voter.changed: {state: follower, node: controller-2, leader: controller-2}"));
    EXPECT_TRUE(occurs("vote.cast: {candidate: [controller-1, controller-2, controller-3]}"));
    EXPECT_FALSE(load("voter.changed: {state: leader}"));
    EXPECT_FALSE(load("voter.changed: {leader: shop}"));
    EXPECT_FALSE(load("leader.elected: {leader: controller-1}"));
}

TEST(Stop, of_a_comparison_includes_the_event_in_both_runs_unless_its_delay_is_the_point) {
    const auto first_run_has_it = [](std::string_view id, std::size_t index) {
        const auto prepared = library_lesson(id);
        const PreparedStep& step = prepared->steps[index];
        const auto own =
            find_stop(prepared->lesson.steps[index].until.value(), *prepared->runs[step.run]);
        return own.value().event <= step.stop.value().event;
    };
    EXPECT_TRUE(first_run_has_it("when-is-it-safe", 7));
    EXPECT_TRUE(first_run_has_it("moving-a-partition", 4));
    EXPECT_FALSE(first_run_has_it("life-of-a-record", 8)) << "acks=1 responds earlier";
    EXPECT_FALSE(first_run_has_it("the-poison", 5)) << "the first run is blocked for seconds";
}

}  // namespace
}  // namespace brokerscope::sim::lesson
