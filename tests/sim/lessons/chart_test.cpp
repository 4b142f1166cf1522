// Figures of several runs in a lesson: as bars, as what makes an answer right, and in its texts.

#include "sim/lessons/model/figure_value.h"
#include "sim/lessons/play/player.h"
#include "tests/sim/lessons/lessons.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::lesson {
namespace {

std::shared_ptr<const PreparedLesson> with_chart() {
    const std::string file = source_path("tests/sim/lessons/chart.yaml");
    const auto lessons = load_lessons(read_file(file), file);
    if (!lessons) {
        for (const std::string& line : lessons.error().lines()) ADD_FAILURE() << line;
        return nullptr;
    }
    return prepare(lessons->front()).value_or(nullptr);
}

Screen screen_of(const LessonPlayer& player) {
    const Target target = player.target();
    const StandingRun standing(*target.recording, target.stop.event);
    return player.screen(standing.cursor, the_glossary(), "en");
}

TEST(Chart, is_drawn_once_it_is_told_and_stays_for_the_next_question) {
    const auto prepared = with_chart();
    ASSERT_NE(prepared, nullptr);
    LessonPlayer player(prepared);
    player.arrived();
    EXPECT_EQ(plain(screen_of(player).caption), "20 requests.");
    player.go_on();
    const scene::FigureChart asked = screen_of(player).chart;
    ASSERT_EQ(asked.bars.size(), 2u);
    for (const scene::FigureBar& bar : asked.bars)
        EXPECT_EQ(bar, (scene::FigureBar{.name = bar.name, .value = "?", .is_open = true}))
            << "the answer is not given away";
    player.answer({0});
    const scene::FigureChart chart = screen_of(player).chart;
    ASSERT_EQ(chart.bars.size(), 2u);
    EXPECT_EQ(chart.bars[0], (scene::FigureBar{"One by one", "20", 20}));
    EXPECT_EQ(chart.bars[1].name, "Together");
    EXPECT_LE(chart.bars[1].amount, 2);
    player.go_on();
    EXPECT_EQ(screen_of(player).chart, chart);
    player.answer({0});
    EXPECT_TRUE(screen_of(player).chart.bars.empty());
}

TEST(Chart, a_setting_that_reaches_a_figure_shows_what_it_has_brought) {
    const auto prepared = with_chart();
    ASSERT_NE(prepared, nullptr);
    LessonPlayer player(prepared);
    player.stand_at(3);
    const Try& attempt = *player.challenge();
    player.choose_settings(attempt.solution_sets);
    player.student_acted(
        solve(attempt, with_settings(prepared->lesson, attempt, attempt.solution_sets).value()));
    EXPECT_TRUE(screen_of(player).chart.bars.empty()) << "the run has not been seen yet";
    player.arrived();
    const scene::FigureChart chart = screen_of(player).chart;
    ASSERT_EQ(chart.bars.size(), 2u);
    EXPECT_EQ(chart.bars[0].amount, 20) << "of the figure that was amiss";
    EXPECT_LE(chart.bars[1].amount, 2);
}

TEST(Chart, an_answer_is_right_by_the_figures_of_two_runs) {
    const auto prepared = with_chart();
    ASSERT_NE(prepared, nullptr);
    EXPECT_THAT(prepared->steps[1].right, testing::ElementsAre(true, false));
}

TEST(Chart, a_table_is_drawn_with_what_is_lost_the_longest) {
    Lesson lesson = the_lesson();
    lesson.has_table = true;
    std::get<Compare>(lesson.steps[4].what).look = {"sent", "dup-log"};
    lesson.steps = {lesson.steps[0], lesson.steps[4]};
    auto prepared = prepare(lesson);
    ASSERT_TRUE(prepared) << prepared.error();
    LessonPlayer player(*prepared);
    player.arrived();
    player.go_on();
    EXPECT_TRUE(screen_of(player).chart.bars.empty());
    player.answer({0});
    player.arrived();
    const scene::FigureChart chart = screen_of(player).chart;
    ASSERT_EQ(chart.bars.size(), 1u) << "nothing is lost where one of both has nothing";
    EXPECT_EQ(chart.bars[0].name, "With an idempotent producer: sent, 5 → 5");
    EXPECT_EQ(chart.bars[0].amount, 1000);
    player.go_on();
    EXPECT_EQ(screen_of(player).chart, chart) << "all of it stays for the last word";
}

TEST(FigureText, has_the_unit_of_the_figure) {
    EXPECT_EQ(figure_text("device.writes", 9'798), "9798");
    EXPECT_EQ(figure_text("device.writes", 1'234'567), "1\u00a0234\u00a0567");
    EXPECT_EQ(figure_text("produce.throughput", 487'702), "487\u00a0000/s");
    EXPECT_EQ(figure_text("device.reads.bytes", 40'960), "41 KB");
    EXPECT_EQ(figure_text("device.reads.bytes", 1'740'000), "1.7 MB");
    EXPECT_EQ(figure_text("append.latency.p50", 52'289), "52.2 µs");
    EXPECT_EQ(figure_text("dup-log", 1), "1");
}

}  // namespace
}  // namespace brokerscope::sim::lesson
