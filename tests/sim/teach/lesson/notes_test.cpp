// What a stop shows besides the cluster, and that it never shows an answer early.

#include "sim/teach/lesson/lint/spoilers.h"
#include "sim/teach/lesson/play/mentions.h"
#include "sim/teach/lesson/play/player.h"
#include "tests/sim/teach/lesson/lessons.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

#include <algorithm>

namespace brokerscope::sim::lesson {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::Not;

Screen shown_by(const LessonPlayer& player) {
    const Target target = player.own_target();
    const StandingRun standing(*target.recording, target.stop.event);
    return player.screen(standing.cursor, the_glossary(), "en");
}

std::vector<std::string> lines_in(const scene::StopNotes& notes) {
    std::vector<std::string> lines;
    lines.reserve(notes.happenings.size() + notes.tags.size());
    for (const scene::Happening& one : notes.happenings) lines.push_back(one.text);
    for (const scene::NoteTag& tag : notes.tags) lines.push_back(tag.name + "|" + tag.value);
    return lines;
}

Lesson from_library(const char* file, std::string_view id) {
    const std::string path = source_path("scenarios/") + file;
    const auto lessons = load_lessons(read_file(path), path).value();
    return *std::ranges::find(lessons, id, &Lesson::id);
}

TEST(Notes, show_what_a_deduplication_table_holds_and_who_asks_it) {
    LessonPlayer player(
        prepare(from_library("duplicates/dup-inbox-race.yaml", "look-before-you-write")).value());
    const auto lines_after = [&](std::size_t step, bool is_right = false) {
        player.stand_at(step);
        if (player.phase() == Phase::asking) player.pass();
        player.arrived();
        const Screen screen = shown_by(player);
        return lines_in(is_right ? screen.notes_beside.value() : screen.notes_below);
    };
    EXPECT_THAT(lines_after(1), Contains("table payments:|empty"));
    EXPECT_THAT(lines_after(1), Contains("billing-1 looks up #1 in table payments"));
    EXPECT_THAT(lines_after(3), Contains(HasSubstr("table payments:|#1, #1")));
    EXPECT_THAT(lines_after(5, true), Contains(HasSubstr("the unique key rejects it")));
}

TEST(Notes, show_the_event_and_the_quoted_values_only_once_they_are_told) {
    LessonPlayer player(the_prepared());
    player.stand_at(1);
    EXPECT_THAT(lines_in(shown_by(player).notes_below), Not(Contains(HasSubstr("retries"))));
    player.pass();
    EXPECT_TRUE(shown_by(player).notes_below.happenings.empty()) << "the run is still playing";
    player.arrived();
    const scene::StopNotes notes = shown_by(player).notes_below;
    ASSERT_NE(notes.callout(), nullptr);
    EXPECT_THAT(notes.callout()->text, testing::StartsWith("shop retries #3"));
    EXPECT_EQ(notes.callout()->node, "shop");
    EXPECT_THAT(lines_in(notes), Contains("retries|1"));
}

TEST(Notes, of_a_comparison_name_the_setting_first_and_the_results_last) {
    LessonPlayer player(the_prepared());
    player.stand_at(4);
    const Screen asked = shown_by(player);
    EXPECT_THAT(lines_in(asked.notes_below), Contains("enable.idempotence=|false"));
    EXPECT_THAT(lines_in(asked.notes_beside.value_or(scene::StopNotes{})),
                testing::AllOf(Contains("enable.idempotence=|true"),
                               Not(Contains(HasSubstr("duplicate")))));
    player.pass();
    player.arrived();
    const Screen told = shown_by(player);
    EXPECT_THAT(lines_in(told.notes_below), Contains("duplicates in log|1"));
    EXPECT_THAT(lines_in(told.notes_beside.value_or(scene::StopNotes{})),
                testing::AllOf(Contains("duplicates in log|0"),
                               Contains(HasSubstr("detects a duplicate"))));
}

TEST(Notes, of_a_solution_name_the_changed_setting_and_its_result) {
    const auto prepared =
        prepare(from_library("duplicates/dup-crash-before-commit.yaml", "crash-before-commit"))
            .value();
    LessonPlayer player(prepared);
    player.stand_at(6);
    const Try& attempt = *player.challenge();
    player.choose_settings(attempt.solution_sets);
    player.student_acted(
        solve(attempt, with_settings(prepared->lesson, attempt, attempt.solution_sets).value()));
    EXPECT_THAT(lines_in(shown_by(player).notes_below), Not(Contains(HasSubstr("3 → 1"))));
    player.arrived();
    EXPECT_THAT(lines_in(shown_by(player).notes_below),
                testing::IsSupersetOf({"max.poll.records:|5 → 1", "duplicate effects|3 → 1"}));
}

TEST(Notes, of_a_conceptual_question_give_a_verdict_on_each_answer) {
    Lesson lesson = the_lesson();
    lesson.steps.resize(2);
    lesson.steps[1].until.reset();
    std::get<Ask>(lesson.steps[1].what).question.answers[1].right = Always{};
    LessonPlayer player(prepare(lesson).value());
    player.stand_at(1);
    player.pass();
    const std::vector<scene::Happening> lines = shown_by(player).notes_below.happenings;
    ASSERT_EQ(lines.size(), 2U);
    EXPECT_EQ(lines[0].kind, scene::Happening::Kind::wrong);
    EXPECT_THAT(lines[0].text, HasSubstr("It would not know"));
    EXPECT_EQ(lines[1].kind, scene::Happening::Kind::right);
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

TEST(Notes, of_a_takeaway_are_those_of_the_last_result_with_its_idle_thread) {
    const Screen screen =
        shown_by(at_the_end_of("ordering/order-consumer-workers.yaml", "many-hands"));
    EXPECT_THAT(lines_in(screen.notes_below), Contains("thread 2:|#2, #4"));
    EXPECT_THAT(lines_in(screen.notes_beside.value_or(scene::StopNotes{})),
                Contains("thread 2:|idle"));
}

TEST(Notes, show_stored_input_after_a_crash_and_do_not_call_it_lost) {
    LessonPlayer player(
        prepare(from_library("patterns/store-then-ack.yaml", "store-then-ack")).value());
    player.stand_at(2);
    const std::vector<std::string> lines = lines_in(shown_by(player).notes_below);
    EXPECT_THAT(lines, Contains("unfinished rows in the input table of billing:|#3–5"));
    EXPECT_THAT(lines, Not(Contains(HasSubstr("never processed"))));
}

TEST(Notes, count_every_record_that_a_second_group_skipped_and_say_when_a_node_was_back) {
    const Screen screen =
        shown_by(at_the_end_of("patterns/flow-decouple-async.yaml", "one-more-reader"));
    EXPECT_THAT(lines_in(screen.notes_beside.value_or(scene::StopNotes{})),
                Contains("skipped, never processed: #1–29"));
    EXPECT_THAT(lines_in(screen.notes_below), Contains("mail crashes (back at 13.500 s)"));
}

TEST(Notes, of_a_takeaway_are_those_of_the_recap_step) {
    const Screen screen = shown_by(at_the_end_of("offsets/commit-regress.yaml", "the-late-note"));
    ASSERT_NE(screen.notes_below.callout(), nullptr);
    EXPECT_THAT(screen.notes_below.callout()->text, HasSubstr("commits offset 6"));
}

TEST(Notes, say_how_much_of_a_torn_batch_is_on_disk) {
    LessonPlayer player(prepare(from_library("disk/disk-torn-tail.yaml", "half-an-order")).value());
    player.arrived();
    EXPECT_THAT(lines_in(shown_by(player).notes_below),
                Contains("torn write on broker-2: only 42 of the 85 bytes of #5 are on disk"));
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

TEST(Mentions, records_that_a_text_names_are_kept_in_the_picture) {
    const Text text{.by_language = {{"en", parse_caption("Orders 1, 6 and 11 follow order 20; "
                                                         "orders 3 to 5 and shop/8 take 100 ms.")
                                               .value()}}};
    const std::vector<const Text*> texts{&text};
    std::vector<std::int64_t> numbers;
    for (const Thing& thing : records_named(texts, the_prepared()->runs[0]->scenario()))
        numbers.push_back(std::get<scenario::RecordName>(thing).number);
    EXPECT_THAT(numbers, testing::ElementsAre(1, 3, 4, 5, 6, 8, 11, 20));
    LessonPlayer player(the_prepared());
    player.arrived();
    EXPECT_THAT(shown_by(player).kept, Contains("record:orders/0@broker-1#2")) << "order 3";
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
