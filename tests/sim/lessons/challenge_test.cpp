// Challenges: goals, acts that count, saved solutions, and what cannot be done.

#include "sim/lessons/challenge/challenge.h"
#include "sim/lessons/challenge/exploration.h"
#include "sim/lessons/challenge/placements.h"
#include "sim/lessons/model/challenge_words.h"
#include "sim/lessons/model/load.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/session/library.h"
#include "tests/sim/lessons/lessons.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

#include <set>

namespace brokerscope::sim::lesson {
namespace {

const Try& possible() { return std::get<Try>(the_prepared()->lesson.steps[5].what); }
const Try& impossible() { return std::get<Try>(the_prepared()->lesson.steps[6].what); }
const Recording& own() { return *the_prepared()->runs[0]; }
std::size_t own_faults() { return own().scenario().faults.size(); }

TEST(Challenge, its_solution_reaches_the_goal) {
    const Judged judged = judge(possible(), *solve(possible(), own().scenario()), own_faults());
    EXPECT_TRUE(judged.reached);
    EXPECT_EQ(judged.used, 1);
    EXPECT_EQ(judged.goal.at(0).found, 2);
}

TEST(Challenge, doing_nothing_does_not) {
    const Judged judged = judge(possible(), own(), own_faults());
    EXPECT_FALSE(judged.reached);
    EXPECT_EQ(judged.used, 0);
}

TEST(Challenge, an_act_that_touches_nothing_does_not_count) {
    // It runs already.
    const auto idle = Recording::act(own(), core::Instant{0},
                                     scenario::Action{scenario::Start{{{.name = "shop"}}}});
    Try start = possible();
    start.allowed = {"start"};
    start.goal = own().scenario().expect;
    const Judged judged = judge(start, *idle, own_faults());
    EXPECT_TRUE(judged.goal_holds);
    EXPECT_FALSE(judged.reached);
    ASSERT_EQ(judged.acts.size(), 1u);
    EXPECT_TRUE(judged.acts[0].vacuous);
}

TEST(Challenge, an_act_that_is_not_allowed_is_refused) {
    Try narrow = possible();
    narrow.allowed = {"crash"};
    const Judged judged = judge(narrow, *solve(narrow, own().scenario()), own_faults());
    EXPECT_TRUE(judged.goal_holds);
    EXPECT_FALSE(judged.reached);
    EXPECT_FALSE(judged.acts.at(0).allowed);
}

TEST(Challenge, an_act_on_another_node_is_refused) {
    // The solution loses an answer on its way from the leader to the shop.
    Try narrow = possible();
    narrow.on = {"shop"};
    EXPECT_TRUE(judge(narrow, *solve(narrow, own().scenario()), own_faults()).reached);
    narrow.on = {"controller-1"};
    const Judged judged = judge(narrow, *solve(narrow, own().scenario()), own_faults());
    EXPECT_FALSE(judged.reached);
    EXPECT_FALSE(judged.acts.at(0).allowed);

    narrow.allowed = {"crash"};
    narrow.on = {"shop"};
    const auto crash = [&](const char* node) {
        const auto run = Recording::act(own(), core::Instant{0} + core::milliseconds(1),
                                        scenario::Action{scenario::Crash{{{.name = node}}}});
        return judge(narrow, *run, own_faults()).acts.at(0).allowed;
    };
    EXPECT_TRUE(crash("shop"));
    const auto crashed = Recording::act(own(), core::Instant{0} + core::milliseconds(1),
                                        scenario::Action{scenario::Crash{{{.name = "shop"}}}});
    EXPECT_TRUE(judge(narrow, *crashed, own_faults()).acts.at(0).is_undone);
    EXPECT_FALSE(crash("broker-1"));
    const ClusterView nothing(own().names());
    EXPECT_TRUE(may_strike(narrow, "node:shop", nothing));
    EXPECT_FALSE(may_strike(narrow, "node:broker-1", nothing));
    EXPECT_TRUE(may_strike(narrow, "link:broker-1~shop", nothing));
    EXPECT_FALSE(may_strike(narrow, "record:orders/0@broker-1#3", nothing));
    for (const scenario::Fault& act : placements_of({"crash"}, own(), core::Instant{0}, {"shop"}))
        EXPECT_NE(scenario::to_yaml(act).find("crash: shop"), std::string::npos);
}

TEST(Challenge, its_result_is_shown_before_all_is_brought_back) {
    const std::string path = source_path("scenarios/basics/group-basics.yaml");
    const auto lessons = load_lessons(read_file(path), path);
    ASSERT_TRUE(lessons);
    const auto* attempt = std::get_if<Try>(&lessons->front().steps.back().what);
    ASSERT_NE(attempt, nullptr);
    const auto story = Recording::make(*scenario::load_file(path));
    const auto crashed = Recording::act(*story, core::Instant{0} + core::seconds(14),
                                        scenario::Action{scenario::Crash{{{.name = "billing-2"}}}});
    const Judged judged = judge(*attempt, *crashed, story->scenario().faults.size());
    EXPECT_TRUE(judged.reached);
    ASSERT_TRUE(judged.shown_at);
    const StandingRun shown(*crashed, judged.shown_at->event);
    const ClusterView& view = shown.cursor.view;
    EXPECT_EQ(view.node(*view.names().find("billing-2"))->state, ProcessState::crashed);
}

TEST(Challenge, a_saved_solution_is_judged) {
    const auto solved = solve(possible(), own().scenario());
    const auto file = scenario::load(solved->save(), "saved");
    ASSERT_TRUE(file);
    const auto judged = judge_file(the_lesson(), *file);
    ASSERT_TRUE(judged) << judged.error();
    EXPECT_TRUE(judged->reached);
    scenario::Scenario other = *file;
    other.clients.pop_back();
    EXPECT_FALSE(judge_file(the_lesson(), other)) << "another story";
}

TEST(ChallengeWords, speak_in_units_of_people) {
    using Relation = scenario::Comparison::Relation;
    using Unit = scenario::Comparison::Unit;
    Finding latency{.name = "produce.latency.max",
                    .must = ">= 1s",
                    .wanted = {Relation::at_least, 1'000'000'000, Unit::nanoseconds},
                    .found = 1'945'024'449,
                    .holds = true};
    EXPECT_EQ(goal_words(latency, "en"), "Longest wait for a response: 1.94 s");
    latency.found = 17'900'000;
    latency.holds = false;
    EXPECT_EQ(goal_words(latency, "en"),
              "Longest wait for a response: 17.9 ms; goal: at least 1 s");
    const Finding charges{.name = "dup-effect charge",
                          .must = ">= 1",
                          .wanted = {Relation::at_least, 1},
                          .found = 0,
                          .untouched = 0,
                          .holds = false};
    EXPECT_EQ(goal_words(charges, "en"),
              "Duplicate charges: 0, unchanged by your action; goal: at least 1");
    EXPECT_EQ(goal_words(charges, "zh"), "多扣款的次数：0，和没操作时一样；目标：至少 1");
    EXPECT_EQ(time_words(core::nanoseconds(0)), "0 s");
    EXPECT_EQ(time_words(core::microseconds(60)), "60 µs");
    EXPECT_EQ(time_words(core::seconds(72)), "72 s");
}

TEST(ChallengeWords, have_a_name_for_every_goal_of_the_library) {
    for (const Lesson& lesson : load_library(library_folder()).lessons)
        for (const Step& step : lesson.steps) {
            const auto* attempt = std::get_if<Try>(&step.what);
            if (attempt == nullptr) continue;
            for (const auto* all :
                 {&attempt->goal.checks, &attempt->goal.counts, &attempt->goal.metrics})
                for (const scenario::Expectation& wanted : *all) {
                    const std::string scope = wanted.scope.empty() ? "" : " " + wanted.scope;
                    const std::string words =
                        goal_words({.name = wanted.name + scope, .wanted = wanted.must}, "en");
                    EXPECT_FALSE(words.front() >= 'a' && words.front() <= 'z') << words;
                }
            for (const std::string& act : attempt->allowed) EXPECT_NE(act_words(act, "zh"), act);
        }
}

TEST(Exploration, finds_what_can_be_done) {
    Try lose_only = possible();
    lose_only.allowed = {"lose"};
    const Exploration found = explore(lose_only, own());
    ASSERT_NE(found.counterexample, nullptr);
    EXPECT_TRUE(judge(lose_only, *found.counterexample, own_faults()).reached);
    EXPECT_THAT(found.acts, testing::HasSubstr("lose"));
    EXPECT_THAT(sentence_of(found, "en"),
                testing::MatchesRegex("It can be done: lose a message.* at [0-9.]+ m?s\\."));
}

TEST(Exploration, tries_every_placement_of_what_cannot) {
    Try lose_only = impossible();
    lose_only.allowed = {"hold"};
    const Recording& idempotent = *the_prepared()->runs[1];
    const Exploration found = explore(lose_only, idempotent);
    EXPECT_EQ(found.counterexample, nullptr);
    EXPECT_TRUE(found.complete);
    EXPECT_EQ(found.runs, placements_of({"hold"}, idempotent, core::Instant{0}).size());
    EXPECT_EQ(sentence_of(found, "en"),
              "Not possible: all " + std::to_string(found.runs) + " options were tried.");
}

TEST(Exploration, tries_the_settings_that_are_offered) {
    const std::string path = source_path("scenarios/duplicates/dup-crash-before-commit.yaml");
    const auto lessons = load_lessons(read_file(path), path);
    ASSERT_TRUE(lessons);
    const Lesson& lesson = lessons->front();
    const auto offers = [](const Step& step) {
        const auto* attempt = std::get_if<Try>(&step.what);
        return attempt != nullptr && !attempt->settings.empty();
    };
    const auto step = std::ranges::find_if(lesson.steps, offers);
    ASSERT_NE(step, lesson.steps.end());
    const Try& attempt = std::get<Try>(step->what);
    const auto own_run = Recording::make(*scenario::load_file(path));
    const Exploration found = explore(lesson, attempt, *own_run);
    EXPECT_EQ(sentence_of(found, "en"), "It can be done: max.poll.records=1.");
}

TEST(Exploration, strikes_a_thing_only_where_it_makes_a_difference) {
    const auto crashes = placements_of({"crash"}, own(), core::Instant{0});
    std::set<core::Instant> of_shop;
    std::set<core::Instant> of_all;
    for (const scenario::Fault& crash : crashes) {
        const core::Instant at = std::get<scenario::AtInstant>(crash.trigger).at;
        of_all.insert(at);
        if (scenario::to_yaml(crash).find("crash: shop") != std::string::npos) of_shop.insert(at);
    }
    EXPECT_GE(of_shop.size(), 5u);
    EXPECT_LT(2 * of_shop.size(), of_all.size()) << "what others do makes no difference to it";
}

TEST(Exploration, is_bounded_and_can_be_stopped) {
    const Recording& idempotent = *the_prepared()->runs[1];
    const Exploration few = explore(impossible(), idempotent, {}, 10);
    EXPECT_LE(few.runs, 10u);
    EXPECT_FALSE(few.complete);
    EXPECT_THAT(sentence_of(few, "en"), testing::StartsWith("No solution found in "));
    const Exploration stopped = explore(impossible(), idempotent,
                                        [](const Exploration& so_far) { return so_far.runs < 3; });
    EXPECT_EQ(stopped.runs, 3u);
    EXPECT_FALSE(stopped.complete);
}

}  // namespace
}  // namespace brokerscope::sim::lesson
