#include "sim/lessons/publish/written_lesson.h"

#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/language/speech.h"
#include "sim/lessons/play/staging.h"
#include "sim/lessons/publish/page_text.h"
#include "sim/picture/scene/camera.h"
#include "sim/picture/stage/stage.h"

#include <fmt/format.h>

#include <utility>

namespace brokerscope::sim::lesson {

namespace {

/// Both runs of a comparison, with a row for each figure.
StillPage::Table figures_table(const PageStep& step) {
    if (step.figures.empty()) return {};
    const bool has_lines = !step.figures.front().line.empty();
    StillPage::Table rows{has_lines
                              ? std::vector<std::string>(5)
                              : std::vector<std::string>{"", step.variant, step.variant_beside}};
    for (const FigureRow& row : step.figures)
        rows.push_back(has_lines
                           ? std::vector{row.line, row.name, row.first, row.second, row.factor}
                           : std::vector{row.name, row.first, row.second});
    return rows;
}

class LessonWriter {
public:
    LessonWriter(const PreparedLesson& prepared, const Glossary& glossary,
                 std::string_view language, const scene::Theme& theme, StillPage& out)
        : prepared_(prepared),
          lesson_(page_of(prepared, glossary, language)),
          say_(language),
          theme_(theme),
          out_(out) {}

    void write() {
        out_.heading(1, lesson_.title);
        for (std::size_t i = 0; i < lesson_.steps.size(); ++i) add_step(i);
        add_section(msg("Takeaway"), lesson_.takeaway);
        add_section(msg("In practice"), lesson_.signs);
        add_section(msg("Simplifications (≈)"), lesson_.simplified);
        std::vector<std::string> terms;
        terms.reserve(lesson_.terms.size());
        for (const Term& term : lesson_.terms)
            terms.push_back(say_("{}: {}", term.name(say_.language()), term.text(say_.language())));
        if (!terms.empty()) out_.heading(2, say_("Glossary"));
        out_.list(terms);
    }

private:
    void add_step(std::size_t index) {
        const PageStep& step = lesson_.steps[index];
        const bool tries = step.kind == PageStep::Kind::attempt;
        if (!tries) out_.paragraph(plain(step.text));
        if (step.question.empty() && !tries) return add_outcome(index);
        out_.strong(fmt::format("{}. {}", ++questions_,
                                plain(step.question.empty() ? step.text : step.question)));
        std::vector<std::string> choices;
        choices.reserve(step.answers.size());
        for (const PageAnswer& answer : step.answers)
            choices.push_back(
                fmt::format("{}: {}", static_cast<char>('A' + choices.size()), plain(answer.text)));
        out_.list(choices);
        if (prepared_.lesson.lab) out_.table(figures_table(step));  // its symptoms
        out_.answer(say_("Answer {}", questions_), [&] {
            out_.strong(right_text(step));
            add_outcome(index);
        });
    }

    void add_outcome(std::size_t index) {
        const PageStep& step = lesson_.steps[index];
        out_.paragraph(plain(step.reveal));
        out_.table(figures_table(step));
        StillPage::Table chart{{"", step.chart.title}};
        for (const scene::FigureBar& bar : step.chart.bars) chart.push_back({bar.name, bar.value});
        out_.table(chart);
        // A challenge has no one outcome to draw.
        const std::pair shown(step.run, step.stop);
        if (step.kind == PageStep::Kind::attempt || std::exchange(drawn_, shown) == shown) return;
        const Recording& run = *prepared_.runs[step.run];
        scene::Camera camera(run.scenario(), run.store(), run.index(), run.flights(), run.harms());
        const std::size_t behind =
            camera.reader().lower_bound(trace::EventId{step.stop.event.value + 1});
        const scene::Look look{.theme = theme_,
                               .language = say_.language(),
                               .size = {1120, 560},
                               .focus = {step.focus.begin(), step.focus.end()}};
        out_.picture(fmt::format("{}-{}", lesson_.id, index + 1), time_text(step.stop),
                     stage::draw(camera.behind(behind, step.stop.time), look,
                                 staging_of(prepared_.lesson, index, step.question.empty())));
    }

    void add_section(Translatable title, const Runs& runs) {
        if (!runs.empty()) out_.heading(2, say_(title));
        out_.paragraph(plain(runs));
    }

    const PreparedLesson& prepared_;
    LessonPage lesson_;
    Speech say_;
    const scene::Theme& theme_;
    StillPage& out_;
    std::size_t questions_ = 0;
    std::pair<std::size_t, Stop> drawn_;
};

}  // namespace

MarkdownPage handout_of(const PreparedLesson& prepared, const Glossary& glossary,
                        std::string_view language) {
    MarkdownPage page(language);
    LessonWriter(prepared, glossary, language, scene::light_theme(), page).write();
    return page;
}

std::string html_of(const PreparedLesson& prepared, const Glossary& glossary,
                    std::string_view language, const scene::Theme& theme,
                    const std::vector<HtmlPage::Link>& links) {
    const Lesson& lesson = prepared.lesson;
    HtmlPage page(lesson.title.in(language), language, theme);
    LessonWriter(prepared, glossary, language, theme, page).write();
    // A lesson that is in no library is opened by the name of its file.
    const std::string name =
        lesson.is_own ? core::printable(lesson.path.substr(lesson.path.rfind('/') + 1)) : lesson.id;
    page.paragraph(Speech(language)("To watch this lesson and try its challenges:"));
    page.code("sh", "brokerscope gui --lesson " + core::shell_word(name));
    page.links(links);
    return page.text();
}

}  // namespace brokerscope::sim::lesson
