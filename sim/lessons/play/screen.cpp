// What stands on the screen beside the pictures, in each phase.

#include "sim/language/speech.h"
#include "sim/lessons/model/challenge_words.h"
#include "sim/lessons/model/figure_value.h"
#include "sim/lessons/model/find_stop.h"
#include "sim/lessons/play/player.h"
#include "sim/lessons/play/staging.h"
#include "sim/lessons/play/subject.h"
#include "sim/tell/report/figure_text.h"
#include "sim/tell/report/figure_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::lesson {

namespace {

/// The lines of a lesson's table: the longer the bar, the more is lost without it.
scene::FigureChart table_of(const PreparedStep& step, std::string_view language) {
    const Translatable title = msg("How much slower or busier without each technique");
    scene::FigureChart table{.title = std::string(title.in(language)), .bars = {}};
    std::vector<std::string> measures;  // oldest first, so that each keeps its color
    for (const Figure& figure : std::views::reverse(step.figures)) {
        const auto [less, more] = std::minmax(figure.first, figure.second);
        if (less <= 0) continue;
        const FigureRow row = row_of(figure, language);
        table.bars.push_back(
            {fmt::format("{}: {}, {} → {}", row.line, row.name, row.first, row.second),
             factor_text(more, less), more * 1000 / less});
        if (!std::ranges::contains(measures, figure.name)) measures.push_back(figure.name);
        table.bars.back().series =
            static_cast<std::size_t>(std::ranges::find(measures, figure.name) - measures.begin());
        table.bars.back().is_new = figure.line == step.figures.front().line;
    }
    std::ranges::stable_sort(table.bars, std::greater{}, &scene::FigureBar::amount);
    return table;
}

/// What a changed setting has done to the first figure of the goal that was amiss.
scene::FigureChart gain_of(const Try& challenge, const Recording& before, const Recording& after,
                           std::string_view language) {
    scenario::Expect figures;
    figures.metrics = challenge.goal.metrics;
    const std::vector<Finding> was = hold_against(figures, before);
    const auto amiss = std::ranges::find(was, false, &Finding::holds);
    if (amiss == was.end()) return {};
    const auto bar = [&](const Translatable& name, std::int64_t value) {
        return scene::FigureBar{std::string(name.in(language)), figure_text(amiss->name, value),
                                value};
    };
    const std::int64_t is = find_metric(after.report().metrics, amiss->name).value_or(0);
    return {
        .title = figure_words(amiss->name, language),
        .bars = {bar(msg("Before the change"), amiss->found), bar(msg("After the change"), is)}};
}

/// Each symptom has two bars on a scale of its own: without the fault, and with it.
scene::FigureChart symptoms_of(const PreparedStep& step, std::string_view language) {
    const Speech say(language);
    scene::FigureChart chart{.title = say("Symptoms")};
    for (const Figure& figure : step.symptoms) {
        const FigureRow row = row_of(figure, language);
        const std::int64_t most = std::max<std::int64_t>({figure.first, figure.second, 1});
        chart.bars.push_back({say("{}, normally", row.name), row.first, figure.first * 100 / most});
        chart.bars.push_back({say("{}, now", row.name), row.second, figure.second * 100 / most, 1});
    }
    return chart;
}

/// A question that no run decides: it has no stop and no chart, and its answers are fixed.
bool is_conceptual(const Step& step) {
    const auto* ask = std::get_if<Ask>(&step.what);
    if (ask == nullptr || step.until || step.chart || ask->question.answers.empty()) return false;
    return std::ranges::all_of(ask->question.answers, [](const Answer& answer) {
        return std::holds_alternative<std::monostate>(answer.right) ||
               std::holds_alternative<Always>(answer.right);
    });
}

}  // namespace

FigureRow row_of(const Figure& figure, std::string_view language) {
    FigureRow row{.name = figure_words(figure.name, language),
                  .first = figure_text(figure.name, figure.first),
                  .second = figure_text(figure.name, figure.second)};
    if (figure.line.by_language.empty()) return row;
    row.line = figure.line.in(language);
    const auto [less, more] = std::minmax(figure.first, figure.second);
    row.factor = factor_text(more, less);  // as on its bar
    return row;
}

scene::FigureChart chart_of(const PreparedLesson& prepared, const PreparedStep& step,
                            const Chart& chart, std::string_view language) {
    scene::FigureChart drawn{.title = figure_words(chart.figure, language), .bars = {}};
    for (const Bar& bar : step.bars)
        drawn.bars.push_back({title_of(prepared, bar.variant, language),
                              figure_text(chart.figure, bar.value), bar.value});
    return drawn;
}

std::optional<std::size_t> LessonPlayer::charted() const {
    const auto has_chart = [&](std::size_t step) {
        return lesson().steps[step].chart ||
               (lesson().has_table && !prepared_->steps[step].figures.empty());
    };
    if (yours_ != nullptr) return std::nullopt;
    if (const std::size_t last = pictured_step(); now() == nullptr)
        return has_chart(last) ? std::optional(last) : std::nullopt;
    if (phase_ == Phase::told && has_chart(step_)) return step_;
    if (phase_ != Phase::asking) return std::nullopt;
    const Step& step = lesson().steps[step_];
    if (step.chart && !step.until && std::holds_alternative<Ask>(step.what)) return step_;
    if (step_ > 0 && has_chart(step_ - 1) && is_conceptual(step)) return step_ - 1;
    return std::nullopt;
}

void LessonPlayer::fill_chart(Screen& screen, std::string_view language) const {
    if (phase_ == Phase::asking && !now()->symptoms.empty()) {
        screen.chart = symptoms_of(*now(), language);
        return;
    }
    const auto charted = this->charted();
    if (!charted) return;
    const PreparedStep& drawn = prepared_->steps[*charted];
    const auto& chart = lesson().steps[*charted].chart;
    screen.chart =
        chart ? chart_of(*prepared_, drawn, *chart, language) : table_of(drawn, language);
    if (!chart || phase_ != Phase::asking || *charted != step_) return;
    // The question is about this chart. It has values only where an earlier chart had them.
    for (std::size_t i = 0; i < drawn.bars.size(); ++i) {
        const auto had_it = [&](const Step& step) {
            return step.chart && step.chart->figure == chart->figure &&
                   std::ranges::contains(step.chart->of, drawn.bars[i].variant);
        };
        if (std::ranges::none_of(std::span(lesson().steps).first(step_), had_it))
            screen.chart.bars[i] = {
                .name = screen.chart.bars[i].name, .value = "?", .is_open = true};
    }
}

namespace {

std::string earlier_text(const StepRecord& record, const Speech& say) {
    if (record.right)
        return *record.right ? say("Only your first answer counts, and it was right.")
                             : say("Only your first answer counts, and it was wrong.");
    if (record.reached) return say("You have solved this before, and that counts.");
    if (record.revealed)
        return say("You have seen the answer before, so this step does not count.");
    return record.attempts > 0 ? say("Earlier attempts: {}.", record.attempts) : "";
}

}  // namespace

Screen LessonPlayer::screen(const Cursor& cursor, const Glossary& glossary,
                            std::string_view language) const {
    Screen screen;
    screen.phase = phase_;
    screen.step = step_;
    screen.steps = lesson().steps.size();
    screen.title = lesson().title.in(language);
    screen.can_go_back = step_ > 0 || (phase_ == Phase::told && now()->stop != now()->begin);
    screen.can_go_on = phase_ != Phase::asking && phase_ != Phase::finished;
    screen.is_lab = lesson().lab.has_value();
    fill_chart(screen, language);
    screen.staging = staging_of(lesson(), pictured_step(), phase_ == Phase::asking);
    if (phase_ != Phase::trying) screen.staging.tools.emplace();
    screen.staging.may_swap = phase_ == Phase::trying && order_of_lines(*challenge()) != nullptr;
    if (now() == nullptr) {
        Subject subject = subject_of(*prepared_, pictured_step(), false, cursor);
        screen.kept = std::move(subject.kept);
        screen.focus = std::move(subject.pointed_at);
        fill_end(screen, cursor, glossary, language);
        return screen;
    }
    if (step_ < earlier_.size()) screen.earlier = earlier_text(earlier_[step_], Speech(language));
    const Step& step = lesson().steps[step_];
    screen.yours = yours_ != nullptr && challenge() == nullptr;
    screen.stop_missing = screen.yours && step.until && !stop_in_yours_;
    Subject subject = subject_of(*prepared_, step_, phase_ == Phase::asking, cursor);
    screen.kept = std::move(subject.kept);
    if (phase_ != Phase::going) screen.focus = std::move(subject.pointed_at);
    if (const auto* say = std::get_if<Say>(&step.what); say != nullptr && phase_ == Phase::told)
        screen.caption = runs_of(say->text, &cursor, glossary, language);
    fill_question(screen, cursor, glossary, language);
    fill_challenge(screen, cursor, glossary, language);
    return screen;
}

void LessonPlayer::fill_question(Screen& screen, const Cursor& cursor, const Glossary& glossary,
                                 std::string_view language) const {
    const Step& step = lesson().steps[step_];
    const StepRecord& record = records_[step_];
    const bool told = phase_ == Phase::told;
    const auto runs = [&](const Text& text) { return runs_of(text, &cursor, glossary, language); };
    if (told)
        for (const Figure& figure : now()->figures)
            screen.figures.push_back(row_of(figure, language));
    if (const auto* compare = std::get_if<Compare>(&step.what)) {
        screen.compares = phase_ != Phase::asking;
        if (told) screen.reveal = runs(compare->reveal);
    }
    if (const auto* ask = std::get_if<Ask>(&step.what); ask != nullptr && told)
        screen.reveal = runs(ask->reveal);
    for (std::size_t i = 0; i < record.hints; ++i) screen.hints.push_back(runs(step.hints[i]));
    screen.hints_left = step.hints.size() - record.hints;
    const Question* question = step.question();
    if (question == nullptr) return;
    // A value in the question is that of the moment at which it was put, also when it is over.
    const Target asked = where_asked();
    const StandingRun then(*asked.recording, asked.stop.event);
    const auto as_asked = [&](const Text& text) {
        return runs_of(text, &then.cursor, glossary, language);
    };
    screen.question = as_asked(question->text);
    screen.kind = question->kind;
    for (std::size_t i = 0; i < question->answers.size(); ++i) {
        AnswerRow row{.text = as_asked(question->answers[i].text)};
        row.chosen = std::ranges::contains(record.chosen, i);
        row.right = told && now()->right[i];
        if (told && row.chosen && !row.right) row.why = runs(question->answers[i].why);
        screen.answers.push_back(std::move(row));
    }
    screen.number = record.number;
    screen.pointed = record.pointed;
    if (!told) return;
    screen.right = record.right;
    screen.moved = now()->beside || (now()->stop && *now()->stop != now()->begin);
    screen.right_number = now()->number;
    screen.right_points = now()->points;
}

void LessonPlayer::fill_challenge(Screen& screen, const Cursor& cursor, const Glossary& glossary,
                                  std::string_view language) const {
    const Try* attempt = challenge();
    if (attempt == nullptr) return;
    const auto runs = [&](const Text& text) { return runs_of(text, &cursor, glossary, language); };
    screen.tries = true;
    screen.caption = runs(attempt->text);
    // The goal is a line of its own. In a story, the task says it in the story's words.
    const auto goal = hold_against(attempt->goal, *prepared_->runs[now()->run]);
    if (!lesson().is_chapter)
        screen.caption.push_back({.text = "\n" + goal_sentence(goal, language)});
    if (const std::optional<Search>& search = attempt->search)
        screen.caption.push_back(
            {.text = goal_sentence(hold_against(search->expect, *prepared_->runs[now()->run]),
                                   language, msg(" In the fault search: {}."))});
    // The result names what is missed, and needs the space.
    if (attempt->search && judged_seen_) screen.caption = runs(attempt->text);
    screen.allowed = attempt->allowed;
    screen.choices = attempt->settings;
    screen.chosen = sets_;
    screen.acts_max = attempt->acts_max;
    screen.attempts = records_[step_].attempts;
    screen.may_repeat = sets_.empty() && yours_ == nullptr && !stored_moves().empty();
    screen.being_judged = on_its_way();
    screen.may_say_impossible = phase_ == Phase::trying && !screen.is_lab;
    if (judged_seen_ && (shown_ || !exploration_)) screen.judged = judged_;
    if (exploration_) screen.explored = sentence_of(*exploration_, language);
    if (phase_ != Phase::told) return;
    screen.debrief = runs(attempt->impossible.empty() ? attempt->debrief : attempt->impossible);
    // What an act has done is seen in the world; what a setting has done to a figure is not.
    if (yours_ != nullptr && !sets_.empty() && !screen.is_lab)
        screen.chart = gain_of(*attempt, *prepared_->runs[now()->run], *yours_, language);
}

void LessonPlayer::fill_end(Screen& screen, const Cursor& cursor, const Glossary& glossary,
                            std::string_view language) const {
    const auto runs = [&](const Text& text) { return runs_of(text, &cursor, glossary, language); };
    // A lab's takeaway and settings name its solution.
    if (lesson().lab && !records_.back().reached && !records_.back().right) {
        screen.takeaway = {{std::string(
            msg("You have not solved this lab yet. Go back to try again.").in(language))}};
        return;
    }
    screen.takeaway = runs(lesson().takeaway);
    screen.signs = runs(lesson().practice.signs);
    screen.simplified = runs(lesson().simplified);
    screen.notes = runs(lesson().notes);
    screen.settings = lesson().practice.settings;
    screen.says = lesson().practice.says;
}

}  // namespace brokerscope::sim::lesson
