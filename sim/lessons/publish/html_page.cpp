#include "sim/lessons/publish/html_page.h"

#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/judge/view/records/program_account.h"
#include "sim/lessons/play/staging.h"
#include "sim/lessons/publish/page.h"
#include "sim/picture/export/html.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/scenario/variant_title.h"

#include <fmt/format.h>

#include <utility>

namespace brokerscope::sim::lesson {

namespace {

class HtmlWriter {
public:
    HtmlWriter(const PreparedLesson& prepared, const Glossary& glossary, std::string_view language,
               const scene::Theme& theme)
        : prepared_(prepared),
          page_(page_of(prepared, glossary, language)),
          language_(language),
          theme_(theme) {}

    std::string write(std::optional<PagePlace> place) {
        HtmlPage html{.title = page_.title,
                      .language = std::string(language_),
                      .dark = theme_.name == "dark",
                      .command = "brokerscope gui --lesson " + core::shell_word(name_for_others())};
        for (std::size_t run = 0; run < prepared_.runs.size(); ++run) {
            html.films.push_back(film(run));
            html.film_names.push_back(prepared_.runs.size() < 2 ? std::string() : name_of(run));
        }
        for (const PageStep& step : page_.steps) html.scenes.push_back(scene_of(step, html.films));
        html.takeaway = text_of(page_.takeaway);
        html.simplified = text_of(page_.simplified);
        html.place = std::move(place);
        return to_html(html);
    }

private:
    /// Of a lesson that is in no library the window asks for its file.
    std::string name_for_others() const {
        const std::string& path = prepared_.lesson.path;
        return prepared_.lesson.is_own ? core::printable(path.substr(path.rfind('/') + 1))
                                       : page_.id;
    }

    PageText text_of(const Runs& runs) const {
        PageText text;
        for (const TextRun& run : runs) {
            std::string tip;
            for (const Term& term : page_.terms)
                if (!run.term.empty() && term.id == run.term) tip = term.text(language_);
            text.push_back({run.text, std::move(tip)});
        }
        return text;
    }

    std::string name_of(std::size_t run) const {
        const scenario::Scenario& scenario = prepared_.runs[run]->scenario();
        return scenario::title_of(scenario, scenario.variant).in(language_);
    }

    Film film(std::size_t run) const {
        const Recording& recording = *prepared_.runs[run];
        std::vector<trace::EventId> stops;
        for (const PageStep& step : page_.steps) {
            if (step.run == run) stops.push_back(step.begin.event);
            if (step.run == run) stops.push_back(step.stop.event);
            if (step.beside == run) stops.push_back(step.stop_beside.event);
        }
        // One film serves every step, and any of its frames may be behind a question.
        Film film({.theme = &theme_,
                   .language = std::string(language_),
                   .options = staging_of(prepared_.lesson, 0, true)});
        scene::Camera camera(recording.scenario(), recording.store(), recording.index(),
                             recording.flights(), recording.harms());
        film.shoot(camera, beginning_of(recording).time, end_of(recording).time, stops);
        return film;
    }

    PageScene scene_of(const PageStep& step, const std::vector<Film>& films) const {
        PageScene scene{.text = text_of(step.text),
                        .question = text_of(step.question),
                        .several = step.question_kind == QuestionKind::several,
                        .reveal = text_of(step.reveal),
                        .focus = step.focus,
                        .challenge = step.kind == PageStep::Kind::attempt,
                        .film = step.run,
                        .begin = films[step.run].frame_at(step.begin.event),
                        .stop = films[step.run].frame_at(step.stop.event),
                        .name = step.variant,
                        .name_beside = step.variant_beside};
        for (const PageAnswer& answer : step.answers)
            scene.choices.push_back({text_of(answer.text), text_of(answer.why), answer.right});
        if (step.question_kind == QuestionKind::number) scene.number = step.number;
        scene.within = step.within;
        if (step.question_kind == QuestionKind::point) scene.points = step.points;
        for (const Runs& hint : step.hints) scene.hints.push_back(text_of(hint));
        for (const FigureRow& row : step.figures)
            scene.figures.push_back({row.name, row.first, row.second, row.line, row.factor});
        scene.chart_title = step.chart.title;
        for (const scene::FigureBar& bar : step.chart.bars)
            scene.bars.push_back({bar.name, bar.value, bar.amount});
        if (step.beside) {
            scene.film_beside = step.beside;
            scene.stop_beside = films[*step.beside].frame_at(step.stop_beside.event);
        }
        if (step.pace == Pace::slow) scene.speed = 0.5;
        if (step.pace == Pace::express) scene.speed = 4;
        return scene;
    }

    const PreparedLesson& prepared_;
    LessonPage page_;
    std::string_view language_;
    const scene::Theme& theme_;
};

std::string story_of(const ProgramAccount& program) {
    std::string text = fmt::format("{} {}\n", program.headline, program.cause);
    for (const ProgramAccount::Step& step : program.steps)
        if (!step.text.empty())
            text += fmt::format("\n{}: {}", scene::clock_text(step.time), step.text);
    return text;
}

}  // namespace

std::string html_of(const PreparedLesson& prepared, const Glossary& glossary,
                    std::string_view language, const scene::Theme& theme,
                    std::optional<PagePlace> place) {
    return HtmlWriter(prepared, glossary, language, theme).write(std::move(place));
}

std::string html_of(const Recording& recording, std::string_view language,
                    const scene::Theme& theme) {
    HtmlPage html{.title = recording.scenario().title.in(language),
                  .language = std::string(language),
                  .dark = theme.name == "dark",
                  .command = "brokerscope gui " + recording.scenario().id};
    const ProgramAccount* program = recording.program();
    Film film(
        {.theme = &theme, .language = std::string(language), .options = {.program = program}});
    scene::Camera camera(recording.scenario(), recording.store(), recording.index(),
                         recording.flights(), recording.harms());
    std::vector<trace::EventId> stops;
    if (program != nullptr) {
        TraceReader& reader = camera.reader();
        if (const std::size_t place = reader.lower_bound(program->moment()); place < reader.size())
            stops.push_back(reader.at(place).id);
    }
    film.shoot(camera, beginning_of(recording).time, recording.end(), stops);
    if (program != nullptr) {
        const std::size_t stop = stops.empty() ? 0 : film.frame_at(stops.front());
        html.command = "brokerscope gui recording.trace";
        html.scenes.push_back({.text = {{story_of(*program)}}, .stop = stop});
        html.scenes.back().reveal = html.takeaway = {{program->fix}};
        html.opens_at_stop = true;
    }
    html.films.push_back(std::move(film));
    html.film_names.emplace_back();
    return to_html(html);
}

}  // namespace brokerscope::sim::lesson
