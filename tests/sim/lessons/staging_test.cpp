// What a step shows on the stage, and that it never shows an answer early.

#include "sim/lessons/play/staging.h"
#include "sim/lessons/lint/mentions.h"
#include "sim/lessons/lint/spoilers.h"
#include "sim/lessons/play/player.h"
#include "sim/lessons/play/steering.h"
#include "sim/picture/stage/stage.h"
#include "sim/session/library.h"
#include "tests/sim/lessons/lessons.h"
#include "tests/sim/picture/stage/reading.h"
#include "tests/support/paths.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <algorithm>

namespace brokerscope::sim::lesson {
namespace {

using testing::HasSubstr;
using testing::Not;

Screen shown_by(const LessonPlayer& player) {
    const Target target = player.own_target();
    const StandingRun standing(*target.recording, target.stop.event);
    return player.screen(standing.cursor, the_glossary(), "en");
}

/// The stage of the first or the second run.
std::string stage_of(const LessonPlayer& player, bool is_second = false) {
    const Target target = player.target();
    Playhead playhead(is_second ? target.beside : target.recording);
    playhead.seek((is_second ? target.stop_beside : target.stop).event);
    return scene::words_in(stage::draw(playhead.moment(), {scene::light_theme(), "en", {1366, 390}},
                                       shown_by(player).staging));
}

Lesson from_library(const char* file, std::string_view id) {
    const std::string path = source_path("scenarios/") + file;
    const auto lessons = load_lessons(read_file(path), path).value();
    return *std::ranges::find(lessons, id, &Lesson::id);
}

TEST(Comparison, does_not_stop_before_the_first_run_has_sent_anything) {
    const auto prepared =
        prepare(from_library("basics/life-of-a-record.yaml", "life-of-a-record")).value();
    const PreparedStep& step = prepared->steps[8];
    const StandingRun left(*prepared->runs[step.run], step.stop.value_or(Stop{}).event);
    EXPECT_EQ(number_at(parse_value("leo(orders/0)").value(), left.cursor), 3);
    EXPECT_EQ(number_at(parse_value("count(acked)").value(), left.cursor), 0)
        << "it waits for replicas";
}

TEST(Story, the_first_chapter_shows_the_orders_that_fail_and_those_that_wait) {
    LessonPlayer player(prepare(from_library("basics/shop-1-queue.yaml", "why-a-queue")).value());
    player.stand_at(3);
    ASSERT_EQ(player.phase(), Phase::asking);
    EXPECT_THAT(stage_of(player), testing::AllOf(HasSubstr("2 failed"), HasSubstr("#3 #4"),
                                                 HasSubstr("Charged: 2 #1 #2")));
    EXPECT_THAT(stage_of(player, true),
                testing::AllOf(HasSubstr("2 waiting"), HasSubstr("#1 #2 #3 #4")));
}

/// What cannot be read in one run of the player's step, on a stage of this size.
std::vector<std::string> faults_of(const LessonPlayer& player, bool is_second, scene::Size size,
                                   double least_card, std::string_view language) {
    const Target target = player.target();
    const stage::Options staging = shown_by(player).staging;
    // A phone shows one of two runs at a time.
    if (target.beside != nullptr && size.width > 700)
        (staging.shown.has(stage::Layer::flow) ? size.height : size.width) /= 2;
    if (target.beside != nullptr) size.height -= 22;
    Playhead playhead(is_second ? target.beside : target.recording);
    playhead.seek((is_second ? target.stop_beside : target.stop).event);
    const scene::DrawList list = scene::without_messages(
        stage::draw(playhead.moment(), {scene::light_theme(), language, size}, staging));
    std::vector<std::string> found = scene::unreadable_in(list);
    double least = 1e9;
    for (const scene::Entity& one : list.entities)
        if (one.kind == scene::EntityKind::record) least = std::min(least, one.bounds.height);
    // A low stage and half of a stage are scaled down, so that they still have every node.
    if (least < least_card) found.push_back(fmt::format("a card is {:.0f} high", least));
    return found;
}

TEST(Story, every_step_can_be_read_at_every_size_in_both_languages) {
    // Those of the stage in windows of 1920×1080, 1366×768 and 960×540, and on a phone of 375×553.
    // Each with its least card.
    constexpr std::pair<scene::Size, double> sizes[] = {
        {{1920, 760}, 36}, {{1366, 500}, 31.5}, {{960, 300}, 18.5}, {{375, 230}, 13.5}};
    int chapters = 0;
    for (const LibraryEntry& entry : list_library(library_folder())) {
        if (!entry.id.starts_with("shop-")) continue;
        ++chapters;
        const Lesson chapter = load_lessons(read_file(entry.path), entry.path).value().front();
        LessonPlayer player(prepare(chapter).value());
        for (std::size_t step = 0; step < chapter.steps.size(); ++step) {
            player.stand_at(step);
            for (const auto& [size, least] : sizes)
                for (const char* language : {"en", "zh"})
                    for (int side = 0; side < (player.target().beside != nullptr ? 2 : 1); ++side)
                        for (const std::string& fault :
                             faults_of(player, side == 1, size, least, language))
                            ADD_FAILURE() << chapter.id << ", step " << step + 1 << ", " << language
                                          << ", " << size.width << ": " << fault;
        }
    }
    EXPECT_EQ(chapters, 7);
}

TEST(Story, a_crash_in_a_challenge_lasts_as_long_as_the_solution_needs) {
    const Lesson lesson = from_library("basics/shop-2-log.yaml", "the-log");
    EXPECT_EQ(staging_of(lesson, lesson.steps.size() - 1, false).fault_length, core::seconds(60));
}

/// At the takeaway, with every challenge skipped.
LessonPlayer at_the_end_of(const char* file, std::string_view id) {
    LessonPlayer player(prepare(from_library(file, id)).value());
    player.stand_at(player.lesson().steps.size());
    while (!player.finished()) {
        player.pass();
        player.arrived();
        player.go_on();
    }
    return player;
}

TEST(Staging, a_deduplication_table_is_drawn_with_its_rows) {
    LessonPlayer player(
        prepare(from_library("duplicates/dup-inbox-race.yaml", "look-before-you-write")).value());
    const auto after = [&](std::size_t step, bool is_second = false) {
        player.stand_at(step);
        if (player.phase() == Phase::asking) player.pass();
        player.arrived();
        return stage_of(player, is_second);
    };
    EXPECT_THAT(after(1), HasSubstr("Table payments: 0"));
    EXPECT_THAT(after(3), HasSubstr("Table payments: 4 #1 #2 #3 #1"));
    EXPECT_THAT(after(5, true), HasSubstr("Duplicates caught: 1 #1"));
}

TEST(Staging, names_no_cause_while_a_question_is_open) {
    LessonPlayer player(
        prepare(from_library("durability/kraft-controller-down.yaml", "what-the-controller-does"))
            .value());
    player.stand_at(2);
    player.arrived();
    EXPECT_THAT(stage_of(player), HasSubstr("no controller is active"));
    player.go_on();
    EXPECT_THAT(stage_of(player), Not(HasSubstr("no controller is active")));
}

TEST(Staging, layers_last_from_their_step_on_and_the_titles_name_the_setting) {
    LessonPlayer player(
        prepare(from_library("duplicates/dup-lost-response.yaml", "once-or-twice")).value());
    player.stand_at(5);
    EXPECT_THAT(stage_of(player), Not(HasSubstr("producer ID")));
    player.stand_at(7);
    EXPECT_THAT(stage_of(player, true), HasSubstr("seq 2 #3"));
    EXPECT_EQ(title_of_run(player, false, "en"), "Original run · enable.idempotence=false");
}

TEST(Staging, of_a_takeaway_is_that_of_the_last_result_or_of_the_recap_step) {
    const LessonPlayer hands = at_the_end_of("ordering/order-consumer-workers.yaml", "many-hands");
    EXPECT_THAT(stage_of(hands), HasSubstr("Thread 2 cust 2 #2 cust 2 #4"));
    EXPECT_THAT(stage_of(hands, true), HasSubstr("Thread 2 Charged"));
    EXPECT_THAT(
        stage_of(at_the_end_of("patterns/flow-decouple-async.yaml", "one-more-reader"), true),
        HasSubstr("29 skipped"));
    EXPECT_THAT(stage_of(at_the_end_of("offsets/commit-regress.yaml", "the-late-note")),
                HasSubstr("Committed offset 6"));
}

TEST(Opening, of_a_comparison_can_be_an_event_that_only_the_second_run_has) {
    const auto move =
        prepare(from_library("durability/reassign-partition.yaml", "moving-a-partition")).value();
    const PreparedStep& step = move->steps[4];
    EXPECT_EQ(step.opening.time, core::Instant{} + core::seconds(5));
    TraceReader reader(move->runs[step.beside.value_or(0)]->store());
    EXPECT_EQ(trace::kind_of(reader.at(reader.lower_bound(step.opening_beside.event)).payload),
              "node.crashed");
}

TEST(Comparison, until_the_end_plays_each_run_to_its_own_end) {
    Lesson lesson = from_library("durability/repl-unclean-election.yaml", "all-gone");
    auto& compare = std::get<Compare>(lesson.steps[3].what);
    std::swap(compare.first, compare.second);  // the longer run is now on the left
    lesson.steps[3].until = StopAt{};
    const auto prepared = prepare(lesson).value();
    const PreparedStep& step = prepared->steps[3];
    EXPECT_TRUE(step.stop == end_of(*prepared->runs[step.run]));
}

TEST(Opening, of_a_comparison_comes_after_what_both_runs_have_in_common) {
    const auto bitrot = prepare(from_library("disk/disk-bitrot.yaml", "one-bit")).value();
    EXPECT_GT(bitrot->steps[2].opening.time, core::Instant{} + core::seconds(1))
        << "the bit has flipped";
    const auto backlog =
        prepare(from_library("patterns/flow-backlog-drain.yaml", "clear-the-backlog")).value();
    const PreparedStep& step = backlog->steps[2];
    const StandingRun left(*backlog->runs[step.run], step.opening.event);
    EXPECT_EQ(number_at(parse_value("count(acked)").value(), left.cursor), 2400);
    EXPECT_EQ(number_at(parse_value("count(processed)").value(), left.cursor), 0);
}

TEST(Mentions, records_that_a_text_names_are_found) {
    const Text text{.by_language = {{"en", parse_caption("Orders 1, 6 and 11 follow order 20; "
                                                         "orders 3 to 5 and shop/8 take 100 ms.")
                                               .value()}}};
    std::vector<std::int64_t> numbers;
    for (const scenario::RecordName& record :
         records_named({.what = Say{text}}, true, the_prepared()->runs[0]->scenario()))
        numbers.push_back(record.number);
    EXPECT_THAT(numbers, testing::ElementsAre(1, 3, 4, 5, 6, 8, 11, 20));
}

TEST(Spoilers, an_answer_that_the_picture_already_shows_is_found) {
    Lesson lesson = the_lesson();
    lesson.steps.resize(4);
    const auto sound = prepare(lesson).value();
    for (std::size_t step = 0; step < 4; ++step) EXPECT_EQ(spoiler_in(*sound, step), "");
    lesson.steps[0].until = lesson.steps[1].until = lesson.steps[2].until;
    std::get<Ask>(lesson.steps[2].what).question.number = parse_value("count(dup-log)").value();
    const auto late = prepare(lesson).value();
    EXPECT_THAT(spoiler_in(*late, 1), HasSubstr("has already happened"));
    EXPECT_EQ(spoiler_in(*late, 2), "the stage already counts 1");
}

}  // namespace
}  // namespace brokerscope::sim::lesson
