#include "sim/lessons/publish/handout.h"

#include "core/base/printable.h"
#include "sim/language/catalog.h"
#include "sim/lessons/play/staging.h"
#include "sim/lessons/publish/page_text.h"
#include "sim/lessons/publish/stage_picture.h"

#include <fmt/format.h>

#include <cctype>
#include <sstream>

namespace brokerscope::sim::lesson {

namespace {

/// One line of Markdown that renders as `text`, in a paragraph, a heading, a list or a table cell
/// (CommonMark, "Backslash escapes").
std::string markdown(std::string_view text) {
    std::string line;
    std::istringstream words{std::string(text)};
    for (std::string word; words >> word;)
        line += (line.empty() ? "" : " ") + core::printable(word);
    const auto is_in_word = [&](std::size_t i) {
        return i < line.size() && std::isalnum(static_cast<unsigned char>(line[i])) != 0;
    };
    const std::size_t digits = line.find_first_not_of("0123456789");
    const std::string_view list_marks = digits == 0 ? "-+" : ".)";
    std::string escaped;
    for (std::size_t i = 0; i < line.size(); ++i) {
        const char c = line[i];
        const bool starts_list = i == digits && list_marks.contains(c) && !is_in_word(i + 1);
        const bool emphasizes = c == '_' && !(i > 0 && is_in_word(i - 1) && is_in_word(i + 1));
        if (starts_list || emphasizes || std::string_view("\\`*[]<>&|~#$").contains(c))
            escaped += '\\';
        escaped += c;
    }
    return escaped;
}

std::string markdown(const Runs& runs) { return markdown(plain(runs)); }

/// Both runs of a comparison, a line a figure.
std::string figures_table(const PageStep& step) {
    if (step.figures.empty()) return {};
    if (!step.figures.front().line.empty()) {
        std::string table = "|  |  |  |  |  |\n| --- | --- | --: | --: | --: |\n";
        for (const FigureRow& row : step.figures)
            table +=
                fmt::format("| {} | {} | {} | {} | {} |\n", markdown(row.line), markdown(row.name),
                            markdown(row.first), markdown(row.second), markdown(row.factor));
        return table + "\n";
    }
    std::string table = fmt::format("|  | {} | {} |\n| --- | --- | --- |\n", markdown(step.variant),
                                    markdown(step.variant_beside));
    for (const FigureRow& row : step.figures)
        table += fmt::format("| {} | {} | {} |\n", markdown(row.name), markdown(row.first),
                             markdown(row.second));
    return table + "\n";
}

/// A line a run.
std::string chart_table(const scene::FigureChart& chart) {
    if (chart.bars.empty()) return {};
    std::string table = fmt::format("|  | {} |\n| --- | ---: |\n", markdown(chart.title));
    for (const scene::FigureBar& bar : chart.bars)
        table += fmt::format("| {} | {} |\n", markdown(bar.name), markdown(bar.value));
    return table + "\n";
}

}  // namespace

Handout handout_of(const PreparedLesson& prepared, const LessonPage& page,
                   std::string_view language) {
    Handout handout;
    std::string& text = handout.markdown;
    std::string answers;
    const auto put = [&](const Runs& runs) {
        if (!runs.empty()) text += markdown(runs) + "\n\n";
    };
    text = fmt::format("# {}\n\n", markdown(page.title));
    std::size_t questions = 0;
    Stop drawn;
    for (std::size_t i = 0; i < page.steps.size(); ++i) {
        const PageStep& step = page.steps[i];
        const bool asks = !step.question.empty();
        const bool tries = step.kind == PageStep::Kind::attempt;
        if (!tries) put(step.text);
        if (asks) {
            ++questions;
            text += fmt::format("**{}. {}**\n\n", questions, markdown(step.question));
            for (std::size_t k = 0; k < step.answers.size(); ++k)
                text +=
                    fmt::format("- {}: {}\n", char('A' + char(k)), markdown(step.answers[k].text));
            if (!step.answers.empty()) text += "\n";
            if (prepared.lesson.lab) text += figures_table(step);  // its symptoms
            answers +=
                fmt::format("{}. **{}** {}\n\n{}", questions, markdown(right_text(step)),
                            markdown(step.reveal), figures_table(step) + chart_table(step.chart));
        } else if (tries) {
            ++questions;
            text += fmt::format("**{}. {}**\n\n", questions, markdown(step.text));
            answers += fmt::format("{}. {}\n\n", questions, markdown(step.reveal));
        } else {
            text += figures_table(step) + chart_table(step.chart);
            put(step.reveal);
        }
        // What follows from an answer is drawn behind the answers.
        const bool shows = !tries && step.stop != drawn;
        if (!shows) continue;
        drawn = step.stop;
        const std::string name = fmt::format("{}-{}.svg", page.id, i + 1);
        handout.pictures[name] = stage_picture(*prepared.runs[step.run], step.stop, step.focus,
                                               staging_of(prepared.lesson, i, !asks), language);
        (asks ? answers : text) += fmt::format("![{}]({})\n\n", time_text(step.stop), name);
    }
    const auto section = [&](Translatable title, const Runs& runs) {
        if (!runs.empty())
            text += fmt::format("## {}\n\n{}\n\n", title.in(language), markdown(runs));
    };
    section(msg("Takeaway"), page.takeaway);
    section(msg("In practice"), page.signs);
    section(msg("Simplifications (≈)"), page.simplified);
    if (!page.terms.empty()) text += fmt::format("## {}\n\n", msg("Glossary").in(language));
    for (const Term& term : page.terms)
        text += fmt::format("- **{}**: {}\n", markdown(term.name(language)),
                            markdown(term.text(language)));
    if (!answers.empty())
        text += fmt::format("\n## {}\n\n{}", msg("Answers").in(language), answers);
    text = core::printable_lines(text);
    return handout;
}

}  // namespace brokerscope::sim::lesson
