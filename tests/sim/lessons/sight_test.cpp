// What a lesson asks about is in the picture; the rule notices when it is not.

#include "sim/lessons/lint/sight.h"
#include "sim/picture/scene/camera.h"
#include "sim/picture/stage/stage.h"
#include "sim/scenario/load.h"
#include "tests/sim/lessons/lessons.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <regex>

namespace brokerscope::sim::lesson {
namespace {

struct Taken {
    scene::DrawList picture;
    std::vector<std::string> missing;
};

/// The end of a scenario of the library, with what must be in sight.
Taken take(const char* path, scene::Size size, const Subject& subject) {
    auto scenario = scenario::load_file(source_path("scenarios/") + path);
    EXPECT_TRUE(scenario);
    const auto recording = Recording::make(std::move(*scenario));
    const Stop end = end_of(*recording);
    const StandingRun standing(*recording, end.event);
    scene::Camera camera(recording->scenario(), recording->store(), recording->index(),
                         recording->flights());
    const auto moment =
        camera.behind(camera.reader().lower_bound(trace::EventId{end.event.value + 1}), end.time);
    Taken taken{stage::draw(moment, {.theme = scene::light_theme(), .size = size}), {}};
    taken.missing = missing_from(taken.picture, subject, {}, standing.cursor);
    return taken;
}

TEST(Sight, both_copies_and_all_charges_are_there_in_half_a_window) {
    const Subject subject{.pointed_at = {"partition:orders/0"}, .kept = {"node:billing"}};
    const Taken taken = take("duplicates/dup-lost-response.yaml", {639, 478}, subject);
    EXPECT_TRUE(taken.missing.empty()) << taken.missing.front();
}

TEST(Sight, a_record_that_the_text_names_must_be_kept_in_view) {
    const std::string path = source_path("scenarios/basics/pull-or-push.yaml");
    PreparedLesson prepared = **prepare(load_lessons(read_file(path), path)->front());
    Step& step = prepared.lesson.steps[3];
    std::get<Ask>(step.what).reveal.by_language["en"] =
        parse_caption("Order 7 is long done.").value();
    EXPECT_THAT(unseen_in(prepared),
                testing::Contains(
                    testing::Field(&Unseen::what, testing::EndsWith("shop/7 is not visible"))));
    step.kept = {scenario::RecordName{"shop", 7}};
    EXPECT_TRUE(unseen_in(prepared).empty());
}

/// Six more partitions on each broker leave no room for offsets.
TEST(Sight, an_offset_that_is_asked_for_needs_offsets) {
    std::string text = read_file(source_path("scenarios/basics/first-use.yaml"));
    text.insert(text.find("\nclients:"),
                "\n  topics: {other: {partitions: 6, replication.factor: 3}}");
    const std::string path = testing::TempDir() + "crowded-first-use.yaml";
    std::ofstream(path) << text;
    const auto lessons = load_lessons(text, path);
    ASSERT_TRUE(lessons) << lessons.error().lines().front();
    PreparedLesson prepared = **prepare(lessons->front());
    std::filesystem::remove(path);
    const auto complains = [&] {
        return std::ranges::any_of(unseen_in(prepared), [](const Unseen& unseen) {
            return unseen.what.ends_with(
                "the question asks for an offset, but no offsets are shown");
        });
    };
    EXPECT_FALSE(complains()) << "the question tells one";
    for (Step& step : prepared.lesson.steps)
        if (auto* ask = std::get_if<Ask>(&step.what))
            for (auto& [language, words] : ask->question.text.by_language)
                for (Piece& piece : words) piece.value.reset();
    EXPECT_TRUE(complains());
}

/// A question of the library, on a screen that once hid what it asks about.
struct Hidden {
    const char* lesson;
    const char* file;
    std::size_t step;
    bool asked;
    const char* things;  ///< pattern of the entities that were not in the picture
};

class OnceHidden : public testing::TestWithParam<Hidden> {};

TEST_P(OnceHidden, is_noticed) {
    const Hidden& hidden = GetParam();
    const std::string path = source_path("scenarios/") + hidden.file;
    const auto lessons = load_lessons(read_file(path), path);
    ASSERT_TRUE(lessons);
    const auto one = std::ranges::find(*lessons, hidden.lesson, &Lesson::id);
    ASSERT_NE(one, lessons->end());
    const auto prepared = *prepare(*one);
    const PreparedStep& step = prepared->steps[hidden.step];
    const Stop stop = hidden.asked ? step.begin : step.stop.value();
    const Recording& recording = *prepared->runs[step.run];
    const StandingRun standing(recording, stop.event);
    const Subject subject = subject_of(*prepared, hidden.step, hidden.asked, standing.cursor);
    scene::Camera camera(recording.scenario(), recording.store(), recording.index(),
                         recording.flights(), recording.harms());
    const auto moment =
        camera.behind(camera.reader().lower_bound(trace::EventId{stop.event.value + 1}), stop.time);
    const Display& display = displays().front();
    scene::DrawList picture =
        stage::draw(moment, {.theme = scene::light_theme(),
                             .size = step.beside ? display.half : display.stage,
                             .focus = {subject.pointed_at.begin(), subject.pointed_at.end()},
                             .kept = {subject.kept.begin(), subject.kept.end()}});
    EXPECT_THAT(missing_from(picture, subject, {}, standing.cursor), testing::IsEmpty());
    for (scene::Entity& entity : picture.entities)
        if (std::regex_match(entity.id, std::regex(hidden.things))) entity.id.clear();
    EXPECT_THAT(missing_from(picture, subject, {}, standing.cursor),
                testing::Not(testing::IsEmpty()));
}

INSTANTIATE_TEST_SUITE_P(
    Sight, OnceHidden,
    testing::Values(Hidden{"once-or-twice", "duplicates/dup-lost-response.yaml", 6, false,
                           "record:orders/0@.*#[0-3]"},
                    Hidden{"who-is-in-sync", "durability/repl-isr-shrink-2013.yaml", 5, true,
                           "record:orders/0@broker-[23]#.*"},
                    Hidden{"crash-before-commit", "duplicates/dup-crash-before-commit.yaml", 3,
                           true, "record:orders/0@billing-1#.*"},
                    Hidden{"who-reads-what", "basics/group-basics.yaml", 2, false,
                           "node:billing-2"}),
    [](const auto& test) {
        std::string name = test.param.lesson;
        std::ranges::replace(name, '-', '_');
        return name;
    });

}  // namespace
}  // namespace brokerscope::sim::lesson
