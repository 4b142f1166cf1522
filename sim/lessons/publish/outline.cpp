#include "core/base/printable.h"
#include "sim/language/catalog.h"
#include "sim/lessons/publish/page_text.h"

#include <fmt/format.h>

namespace brokerscope::sim::lesson {

std::string time_text(const Stop& stop) {
    return fmt::format("{:.4g} s", static_cast<double>(stop.time.ns) / 1e9);
}

std::string right_text(const PageStep& step) {
    std::string text;
    for (std::size_t i = 0; i < step.answers.size(); ++i)
        if (step.answers[i].right)
            text += fmt::format("{}{}", text.empty() ? "" : ", ", char('A' + char(i)));
    if (step.number) text = fmt::format("{}", *step.number);
    // `node:broker-2`
    if (text.empty() && !step.points.empty())
        text = step.points.front().substr(step.points.front().find(':') + 1);
    return text;
}

std::string outline_of(const LessonPage& page, std::string_view language) {
    std::string text = fmt::format("{}: {}\n\n", page.id, core::printable(page.title));
    const auto put = [&](const std::string& row) { text += core::printable(row) + "\n"; };
    const auto line = [&](std::string_view sign, const Runs& runs) {
        if (!runs.empty()) put(fmt::format("     {} {}", sign, plain(runs)));
    };
    for (std::size_t i = 0; i < page.steps.size(); ++i) {
        const PageStep& step = page.steps[i];
        text +=
            fmt::format("{:>3}. {:<10} #{}\n", i + 1, time_text(step.stop), step.stop.event.value);
        line(" ", step.text);
        line("?", step.question);
        for (const PageAnswer& answer : step.answers)
            line(answer.right ? "  *" : "  -", answer.text);
        if (step.answers.empty() && !step.question.empty())
            put(fmt::format("       * {}", right_text(step)));
        for (const Runs& hint : step.hints) line("  (", hint);
        for (const FigureRow& row : step.figures)
            put(fmt::format("       {}{}: {} | {}{}", row.line.empty() ? "" : row.line + ", ",
                            row.name, row.first, row.second,
                            row.factor.empty() ? "" : " | " + row.factor));
        for (const scene::FigureBar& bar : step.chart.bars)
            put(fmt::format("       {}: {}", bar.name, bar.value));
        line("=>", step.reveal);
    }
    text += "\n";
    line(msg("Takeaway:").in(language), page.takeaway);
    line("≈", page.simplified);
    return text;
}

}  // namespace brokerscope::sim::lesson
