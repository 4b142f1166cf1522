// The table of `run --compare`.

#include "sim/language/speech.h"
#include "sim/tell/report/side_by_side.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "sim/tell/report/figure_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace {

/// Of a distribution the middle and the end are enough; nothing in all runs is nothing to tell.
bool is_for_the_thorough(const SideRow& row) {
    const std::string_view name = plain(row.name);
    return name.ends_with(".p95") || name.ends_with(".max") || std::ranges::max(row.values) == 0;
}

std::string settings_text(const std::vector<SideRun>& runs) {
    constexpr std::size_t shown_max = 10;
    TextTable table(SIZE_MAX);
    // Faults have long ones: JSON has them whole.
    const auto written = [](const std::string& yaml) {
        constexpr std::size_t width = 32;
        if (yaml.empty()) return std::string("-");
        if (yaml.size() <= width) return yaml;
        return std::string(core::first_bytes(yaml, width - 3)) + "...";
    };
    for (std::size_t i = 1; i < runs.size(); ++i) {
        const std::vector<scenario::Difference>& settings = runs[i].settings;
        for (std::size_t at = 0; at < std::min(settings.size(), shown_max); ++at)
            table.add({at == 0 ? runs[i].name : "", settings[at].path, written(settings[at].first),
                       "->", written(settings[at].second)});
        if (settings.size() > shown_max)
            table.add({"", fmt::format("and {} more", settings.size() - shown_max)});
    }
    return table.text();
}

std::string figures_text(const std::vector<SideRun>& runs, const std::vector<SideRow>& rows) {
    TextTable table(1);
    std::vector<std::string> head{"", runs.front().name};
    for (std::size_t i = 1; i < runs.size(); ++i) head.insert(head.end(), {runs[i].name, ""});
    table.add(std::move(head));
    for (const SideRow& row : rows) {
        std::vector<std::string> cells{std::string(plain(row.name))};
        for (std::size_t i = 0; i < row.values.size(); ++i) {
            cells.push_back(value_text(row.name, row.values[i]));
            if (i == 0) continue;
            const bool tells = row.beyond[i] > 0;
            cells.push_back(tells ? factor_text(row.values[i], row.values[0]) : "");
        }
        table.add(std::move(cells));
    }
    return table.text();
}

/// Words one after the other, in lines of a terminal's width.
std::string paragraph(const std::vector<std::string>& words) {
    constexpr std::size_t width = 96;
    std::string text;
    std::string line;
    for (const std::string& word : words) {
        if (!line.empty() && line.size() + word.size() + 2 > width)
            text += std::exchange(line, "") + '\n';
        line += "  " + word;
    }
    return text + line + '\n';
}

}  // namespace

std::string to_text(const SideRuns& all, std::string_view language, bool colour, bool verbose) {
    const std::vector<SideRun>& runs = all.runs;
    const Report& first = runs.front().report;
    const Speech say(language);
    std::vector<SideRow> telling;
    std::vector<std::string> same;
    for (SideRow& row : put_side_by_side(all)) {
        if (!verbose && is_for_the_thorough(row)) continue;
        if (verbose || row.tells())
            telling.push_back(std::move(row));
        else
            same.push_back(core::printable(plain(row.name)));
    }
    std::string text =
        fmt::format("{}{}{}  {}\n{} {}\n", colour ? "\x1b[1m" : "", core::printable(first.scenario),
                    colour ? "\x1b[0m" : "", core::printable(first.title.in(language)), say("seed"),
                    first.seed);
    text += fmt::format("\n{}\n{}", say("settings that differ"), settings_text(runs));
    text += fmt::format("\n{}\n{}", say("metrics"), figures_text(runs, telling));
    if (!same.empty())
        text += fmt::format("\n{}\n{}", say("within seed-to-seed variation"), paragraph(same));
    return text;
}

}  // namespace brokerscope::sim
