// An explanation as text for a terminal. All of it is made printable here, because names come from
// users.

#include "core/base/printable.h"
#include "sim/explain/explanation.h"
#include "sim/explain/text/titles.h"
#include "sim/explain/text/words.h"
#include "sim/explain/text/wrapped_text.h"
#include "sim/language/speech.h"
#include "sim/tell/report/figure_text.h"
#include "sim/tell/report/thousandths.h"

#include <fmt/chrono.h>
#include <algorithm>

namespace brokerscope::sim {

namespace {

namespace title = narrative::title;

constexpr std::size_t page_width = 98;

std::string clock_text(core::Instant time) {
    const std::int64_t us = time.ns / 1'000;
    if (us > -1'000'000 && us < 10'000'000) return thousandths_text(us) + " ms";
    return thousandths_text(us / 1'000) + " s";
}

/// As Kafka's log4j prints it, in UTC.
std::string log_time(core::WallTime time_zero, core::Instant time) {
    const std::int64_t ms = time_zero.value + time.ns / 1'000'000;
    return fmt::format("[{:%F %T},{:03}]", fmt::gmtime(ms / 1'000), ms % 1'000);
}

std::string event_list(const std::vector<trace::EventId>& events) {
    std::string text;
    for (const trace::EventId event : events)
        text += fmt::format("{}#{}", text.empty() ? "" : " ", event.value);
    return text.empty() ? "" : " [" + text + "]";
}

std::string padded(std::string text, std::size_t columns) {
    return text.append(columns - std::min(columns, columns_of(text)), ' ');
}

/// The first `count` lines of `text`, with an ellipsis if it has more.
std::string first_lines(std::string text, std::size_t count) {
    std::size_t end = 0;
    for (; count > 0 && end < text.size(); --count) end = text.find('\n', end) + 1;
    return end < text.size() ? text.substr(0, end - 1) + " …\n" : std::move(text);
}

std::string shortened(std::string_view text, std::size_t columns) {
    std::string line = first_lines(wrapped(text, 0, 0, columns), 1);
    line.pop_back();
    return line;
}

std::string in_bold(std::string_view text, bool color) {
    return fmt::format("{}{}{}", color ? "\x1b[1m" : "", core::printable(text),
                       color ? "\x1b[0m" : "");
}

struct Page {
    const Explanation& explanation;
    Speech say;
    bool color = false;

    std::string_view label(Translatable words) const { return words.in(say.language()); }
    std::string strong(std::string_view text) const { return in_bold(text, color); }
    std::string section(Translatable heading, const std::string& body) const {
        return body.empty() ? "" : "\n" + strong(label(heading)) + "\n" + body;
    }

    std::string opening() const {
        constexpr std::size_t indent = 7;
        std::string text = wrapped(explanation.answer.headline, 0, 0);
        if (!explanation.account.empty()) text += wrapped(explanation.account, 0, 2);
        for (const auto& [name, part] :
             {std::pair(title::cause, &explanation.cause), {title::fix, &explanation.fix}})
            if (!part->empty())
                text += strong(padded(std::string(label(name)), indent)) +
                        wrapped(*part, indent, indent);
        return text;
    }

    std::string table(const std::vector<RerunRow>& rows) const {
        constexpr std::size_t label_max = 60;
        if (rows.size() < 2) return {};
        const bool shows_delivery = std::ranges::any_of(
            rows, [](const RerunRow& row) { return row.delivered < row.total; });
        std::vector<std::array<std::string, 4>> cells{{std::string(label(title::reruns)),
                                                       explanation.measure,
                                                       std::string(label(title::delivered))}};
        for (const RerunRow& row : rows)
            cells.push_back({"  " + shortened(row.label, label_max), row.harm_text,
                             say("{} of {}", row.delivered, row.total), core::printable(row.note)});
        std::array<std::size_t, 4> widths{};
        for (const auto& line : cells)
            for (std::size_t i = 0; i < line.size(); ++i)
                widths[i] = std::max(widths[i], columns_of(line[i]) + 3);
        std::string text = "\n";
        for (const auto& line : cells) {
            std::string row = padded(line[0], widths[0]) + padded(line[1], widths[1]) +
                              (shows_delivery ? padded(line[2], widths[2]) : "") + line[3];
            row.erase(row.find_last_not_of(' ') + 1);
            text += (&line == cells.data() ? strong(row) : row) + "\n";
        }
        return text;
    }

    std::string others() const {
        std::string text;
        for (const HarmGroup& group : explanation.groups)
            if (group.is_distinct)
                text += wrapped(say("Also (--check {}): {}", group.check, group.sentence), 0, 2);
        if (!explanation.story.empty() || !explanation.reruns.empty() || explanation.why.size() > 1)
            text += say("For every step and rerun, add --full.") + "\n";
        return text.empty() ? text : "\n" + text;
    }
};

std::string paragraphs(const std::vector<Sentence>& sentences) {
    std::string text;
    for (const Sentence& sentence : sentences)
        text += "  " + wrapped(sentence.text + event_list(sentence.events), 2, 4);
    return text;
}

std::string indented(std::string_view line) { return fmt::format("  {}\n", core::printable(line)); }

}  // namespace

std::string to_text(const PlainAnswer& answer, std::string_view language, bool color) {
    constexpr std::size_t indent = 12;
    std::string text = wrapped(answer.headline, 0, 0);
    if (!answer.cause.empty()) text += wrapped(answer.cause, 0, 0);
    if (!answer.steps.empty()) text += '\n';
    for (const PlainAnswer::Step& step : answer.steps)
        text += fmt::format("{:>10}  {}", narrative::step_time(step.time),
                            wrapped(step.text, indent, indent));
    if (!answer.impact.empty()) text += '\n' + wrapped(answer.impact, 0, 0);
    if (answer.advice.empty()) return text;
    const std::string_view label = title::fix.in(language);
    text += "\n" + in_bold(label, color) + " " + wrapped(answer.advice, columns_of(label) + 1, 2);
    for (const std::string* part : {&answer.result, &answer.cost, &answer.caveats})
        if (!part->empty()) text += "  " + wrapped(*part, 2, 2);
    return text;
}

std::string to_brief_text(const Explanation& explanation, std::string_view language, bool color,
                          std::string_view rerun) {
    // A command must stay on one line.
    return to_text(explanation.answer, language, color) + (rerun.empty() ? "" : indented(rerun)) +
           Page{explanation, Speech(language), color}.others();
}

std::string to_text(const Explanation& explanation, std::string_view language, bool colour) {
    const Page page{explanation, Speech(language), colour};
    std::string story, groups, logs, metrics;
    for (const Sentence& step : explanation.story)
        story += fmt::format("{} {:>11}  {}", step.on_chain ? '*' : ' ',
                             step.time ? clock_text(*step.time) : "",
                             wrapped(step.text + event_list(step.events), 15, 15));
    if (std::ranges::any_of(explanation.story, &Sentence::on_chain))
        story += indented(page.label(title::marks));
    for (const HarmGroup& group : explanation.groups)
        if (explanation.groups.size() > 1 || !group.explained)
            groups += paragraphs({{.text = group.text}});
    for (const LogLine& line : explanation.logs)
        logs += indented(fmt::format(
            "{} {} {} ({}){}", log_time(explanation.time_zero, line.time), line.level, line.text,
            line.source, line.repeats > 0 ? page.say(" (repeats: {})", line.repeats) : ""));
    for (const MetricMove& move : explanation.metrics)
        metrics += indented(fmt::format("{:<12} {:<34} {} → {} → {}   ({})", move.node, move.name,
                                        move.before, move.highest, move.after, move.mbean));
    const std::string variant = explanation.variant.empty() ? "" : " · " + explanation.variant;
    return page.strong(explanation.scenario) + core::printable(variant + "  " + explanation.title) +
           "\n\n" + page.opening() + page.section(title::story, story) +
           page.section(title::why, paragraphs(explanation.why)) + page.table(explanation.reruns) +
           page.section(title::prevention, paragraphs(explanation.prevention)) +
           page.section(title::groups, groups) +
           page.section(title::logs, logs + paragraphs(explanation.logs_note)) +
           page.section(title::metrics, metrics);
}

}  // namespace brokerscope::sim
