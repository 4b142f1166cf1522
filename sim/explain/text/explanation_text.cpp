// An explanation as text for a terminal. All of it is made printable here, because names come from
// users.

#include "core/base/printable.h"
#include "sim/explain/explanation.h"
#include "sim/explain/text/titles.h"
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
constexpr std::ptrdiff_t brief_lines_max = 20;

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

struct Page {
    const Explanation& explanation;
    Speech say;
    bool color = false;
    bool shows_account = true;

    std::string_view label(Translatable words) const { return words.in(say.language()); }
    std::string strong(std::string_view text) const {
        return fmt::format("{}{}{}", color ? "\x1b[1m" : "", core::printable(text),
                           color ? "\x1b[0m" : "");
    }
    std::string section(Translatable heading, const std::string& body) const {
        return body.empty() ? "" : "\n" + strong(label(heading)) + "\n" + body;
    }

    std::string opening(std::size_t lines_max) const {
        constexpr std::size_t indent = 7;
        const bool has_parts = explanation.summary.empty() || !explanation.cause.empty();
        std::string text = first_lines(
            wrapped(has_parts ? explanation.headline : explanation.summary, 0, 0), lines_max / 2);
        if (shows_account && !explanation.account.empty())
            text += first_lines(wrapped(explanation.account, 0, 2), lines_max / 5);
        for (const auto& [name, part] :
             {std::pair(title::cause, &explanation.cause), {title::fix, &explanation.fix}})
            if (!part->empty())
                text += strong(padded(std::string(label(name)), indent)) +
                        first_lines(wrapped(*part, indent, indent), lines_max--);
        return text;
    }

    std::string table(const std::vector<RerunRow>& rows, std::size_t label_max) const {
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

    std::string more() const {
        std::string text;
        for (const HarmGroup& group : explanation.groups)
            if (group.is_distinct)
                text += say("Also:  {}\n", shortened(group.text, page_width - 9));
        if (explanation.story.empty() && explanation.reruns.empty() && explanation.why.size() < 2)
            return text.empty() ? text : "\n" + text;
        const bool has_record = !explanation.check.empty() && !explanation.records.empty();
        return "\n" + text +
               say("More:  --full{}{}\n",
                   has_record ? ", --record " + core::printable(explanation.records.front()) : "",
                   text.empty() ? "" : ", --check NAME");
    }
};

std::string brief_timeline(const std::vector<Sentence>& steps) {
    constexpr std::size_t indent = 12, text_end = page_width - 7;
    std::size_t end = 0;
    for (const Sentence& step : steps)
        end = std::max(end, std::min(indent + columns_of(step.text), text_end));
    std::string text = steps.empty() ? "" : "\n";
    for (const Sentence& step : steps) {
        const std::int64_t us = step.time.value_or(core::Instant{}).ns / 1'000;
        const std::string time = us >= 0 && us < 1'000'000
                                     ? fmt::format("{}.{} ms", us / 1'000, us / 100 % 10)
                                     : thousandths_text(us / 1'000) + " s";
        const std::string lines =
            fmt::format("{:>10}  {}", time, wrapped(step.text, indent, indent, text_end));
        const std::size_t first = lines.find('\n');
        text += padded(lines.substr(0, first), end) +
                (step.events.empty() ? "" : fmt::format("  #{}", step.events.back().value)) +
                lines.substr(first);
    }
    return text;
}

std::string paragraphs(const std::vector<Sentence>& sentences) {
    std::string text;
    for (const Sentence& sentence : sentences)
        text += "  " + wrapped(sentence.text + event_list(sentence.events), 2, 4);
    return text;
}

std::string indented(std::string_view line) { return fmt::format("  {}\n", core::printable(line)); }

/// Removes one line's worth, the least telling first.
void shorten(std::vector<Sentence>& steps, std::vector<RerunRow>& rows, Page& page) {
    const Explanation& whole = page.explanation;
    constexpr std::size_t steps_min = 4, rows_min = 4;
    const auto minor = std::ranges::find(steps, false, &Sentence::on_chain);
    if (minor != steps.end() && steps.size() > 2) {
        steps.erase(minor);
    } else if (page.shows_account && steps.size() <= steps_min + 1) {
        page.shows_account = false;
    } else if (rows.size() > rows_min || (steps.size() <= steps_min && rows.size() > 3) ||
               steps.empty()) {
        const bool is_the_fix = !whole.tried.empty() &&
                                rows.back().settings == whole.tried.front().settings &&
                                rows.size() > 2;
        rows.erase(rows.end() - (is_the_fix ? 2 : 1));
    } else {
        auto step = steps.begin() + std::ssize(steps) / 2;
        // The first and the last step, and those that the cause speaks of, stay longest.
        for (auto one = steps.begin() + 1; one < steps.end() - 1; ++one)
            if (one->events.empty() || std::ranges::count(whole.mechanisms, one->events.back(),
                                                          &MechanismSeen::event) == 0)
                step = one;
        steps.erase(step);
    }
}

}  // namespace

std::string to_brief_text(const Explanation& explanation, std::string_view language, bool color) {
    constexpr std::size_t cause_lines_max = 5, label_max = 54;
    Page page{explanation, Speech(language), color};
    const std::ptrdiff_t lines_max =
        brief_lines_max + std::ranges::count_if(explanation.groups, &HarmGroup::is_distinct);
    std::vector<Sentence> steps = explanation.story;
    std::vector<RerunRow> rows;
    std::ranges::copy_if(explanation.reruns, std::back_inserter(rows), &RerunRow::is_brief);
    for (;; shorten(steps, rows, page)) {
        std::string text = page.opening(cause_lines_max) + brief_timeline(steps) +
                           page.table(rows, label_max) + page.more();
        if (std::ranges::count(text, '\n') <= lines_max) return text;
        ASSERT(!steps.empty() || !rows.empty(), "the opening alone is too long");
    }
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
           "\n\n" + page.opening(SIZE_MAX) + page.section(title::story, story) +
           page.section(title::why, paragraphs(explanation.why)) +
           page.table(explanation.reruns, 60) +
           page.section(title::prevention, paragraphs(explanation.prevention)) +
           page.section(title::groups, groups) +
           page.section(title::logs, logs + paragraphs(explanation.logs_note)) +
           page.section(title::metrics, metrics);
}

}  // namespace brokerscope::sim
