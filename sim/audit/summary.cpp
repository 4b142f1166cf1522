#include "sim/audit/summary.h"

#include "core/base/printable.h"
#include "core/base/shell_word.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::audit {

namespace {

std::string advice_of(const Scan& scan, const Problem& problem) {
    const Wording say{scan.language};
    if (problem.level != Problem::Level::not_judged || problem.entry.empty()) return {};
    if (scan.is_of_named_files && !problem.option.empty()) return say("Add {}", problem.option);
    const InventoryRow& row = scan.rows.at(problem.source_row);
    return say("In {}, under {} > {}: {}", config_files::audit_file_name, row.section(), row.name,
               problem.entry);
}

/// Equal for problems that one change removes.
std::string likeness(const Problem& problem) {
    return fmt::format("{} {} {}", problem.fails(),
                       problem.level == Problem::Level::not_judged ? problem.text : problem.rule,
                       place_of(problem.origin));
}

SummaryItem item_of(const Scan& scan, const std::vector<const Problem*>& alike,
                    const TextOptions& options) {
    const Wording say{scan.language};
    const Problem& first = *alike.front();
    std::set<std::string> units, advice;
    std::vector<std::string> topics;
    for (const Problem* problem : alike) {
        units.insert(problem->unit);
        advice.insert(advice_of(scan, *problem));
        if (!problem->topic.empty() && std::ranges::count(topics, problem->topic) == 0)
            topics.push_back(problem->topic);
    }
    advice.erase("");
    SummaryItem item{first.level, place_of(first.origin), say("not judged"), first.text,
                     fixes_of(first, say)};
    item.advice.assign(advice.begin(), advice.end());
    if (first.level != Problem::Level::not_judged)
        item.title =
            (first.level == Problem::Level::error ? say("error: ") : say("warning: ")) + first.rule;
    if (scan.units.size() > 1 && !first.origin.file.ends_with(first.unit))
        item.title += " [" + first_few({units.begin(), units.end()}, 2, say) + "]";
    const std::string topic = topics.empty() ? "" : "topic " + first_few(topics, 1, say);
    if (first.origin.file == live_cluster)
        item.place = topic.empty() ? first.origin.file : topic;
    else if (!topic.empty())
        item.title += " (" + topic + ")";
    if (!first.fix.empty() && !first.fix.front().note.empty() &&
        first.level == Problem::Level::error)
        item.text += say.space() + first.fix.front().note;
    for (std::string& fix : item.fixes)
        if (fix.starts_with("kafka-configs.sh ") && !options.connection.empty())
            fix.insert(fix.find(' '), " " + options.connection);
    if (const Finding* finding = scan.counterexample(first);
        finding != nullptr && !finding->scenario_path.empty())
        item.replay = "brokerscope run " + core::shell_word(finding->scenario_path);
    return item;
}

/// All cells but the last. A cell that would push the verdicts off the screen ends its line.
std::string aligned_start(const std::vector<TableRow>& table, const TableRow& row) {
    constexpr std::size_t width_max = 40;
    std::string text;
    std::size_t column = 0;
    for (std::size_t i = 0; i + 1 < row.cells.size(); ++i) {
        std::size_t width = 0;
        for (const TableRow& other : table)
            if (other.cells[i].size() <= width_max) width = std::max(width, other.cells[i].size());
        column += width + 2;
        const std::string cell = core::printable(row.cells[i]);
        text += row.cells[i].size() > width ? cell + "\n" + std::string(column, ' ')
                                            : fmt::format("{:<{}}  ", cell, width);
    }
    return text;
}

std::string_view style_of(Verdict verdict) {
    constexpr std::array styles{"1;31", "33", "32", "32", "2"};
    return styles.at(static_cast<std::size_t>(verdict));
}

}  // namespace

std::string first_few(std::vector<std::string> items, std::size_t most, const Wording& say) {
    if (items.size() <= most) return say.list(items);
    const std::size_t rest = items.size() - most;
    items.resize(most);
    return say("{} and {} more", say.list(items), rest);
}

std::string message_of(const Scan& scan, const Problem& problem) {
    const Wording say{scan.language};
    std::string text =
        fmt::format("{}{}: {}", problem.unit,
                    problem.topic.empty() ? "" : ", topic " + problem.topic, problem.text);
    if (!problem.fix.empty())
        text += say(" Fix: {}", fmt::format("{}", fmt::join(fixes_of(problem, say), "; ")));
    if (const std::string advice = advice_of(scan, problem); !advice.empty())
        text += (text.ends_with('.') ? " " : ". ") + advice;
    return text;
}

std::vector<std::string> fixes_of(const Problem& problem, const Wording& say) {
    std::vector<std::string> fixes;
    for (const FileChange& change : problem.fix) {
        const bool is_here =
            change.file == problem.origin.file &&
            (change.spelled.line == 0 || change.spelled.line == problem.origin.line);
        const std::string place = is_here ? change.spelled.section : say.place(change);
        fixes.push_back(change.spelled.text + (place.empty() ? "" : " (" + place + ")"));
    }
    return fixes;
}

std::vector<SummaryItem> summary_items(const Scan& scan, const TextOptions& options) {
    std::vector<std::vector<const Problem*>> groups;
    std::map<std::string, std::size_t> positions;
    for (const Problem& problem : scan.problems) {
        if (problem.is_accepted()) continue;
        std::size_t position =
            positions.try_emplace(likeness(problem), groups.size()).first->second;
        // The topics of one unit share an item too. An unknown has one item in each row, or one for
        // all the topics that have it.
        const bool is_unknown = problem.level == Problem::Level::not_judged;
        if (position == groups.size() && !options.verbose &&
            (is_unknown || !problem.topic.empty())) {
            const std::string wider =
                !is_unknown ? fmt::format("{} {} {}", problem.unit, problem.rule, problem.fails())
                : problem.topic.empty() ? fmt::format("{} {}", problem.row, problem.text)
                                        : problem.text;
            position = positions[likeness(problem)] =
                positions.try_emplace(wider, position).first->second;
        }
        if (position == groups.size()) groups.emplace_back();
        groups[position].push_back(&problem);
    }
    std::vector<SummaryItem> items;
    items.reserve(groups.size());
    for (const auto& alike : groups) items.push_back(item_of(scan, alike, options));
    return items;
}

std::vector<std::string> closing_lines(const Scan& scan, bool verbose) {
    const Wording say{scan.language};
    std::vector<std::string> lines;
    if (const auto count = std::ranges::count_if(scan.problems, &Problem::is_accepted); count > 0)
        lines.push_back(say("Findings and unknowns that you have accepted: {}", count));
    std::vector<std::string> clusters{std::string(config_files::assumed_cluster)};
    for (const InventoryRow& row : scan.rows)
        if (row.kind == RowKind::cluster) clusters.push_back(row.name);
    const auto is_advised = [&](std::string_view word) {
        return std::ranges::any_of(scan.problems, [&](const Problem& one) {
            return one.fails() && advice_of(scan, one).contains(word);
        });
    };
    if (is_advised(": CLUSTER"))
        lines.push_back(
            clusters.size() > 1
                ? say("CLUSTER is one of {}.", first_few(clusters, 8, say))
                : say("No cluster was found. Add a file with the brokers' settings, or write "
                      "assumed for CLUSTER."));
    constexpr std::string_view file = config_files::audit_file_name;
    if (scan.is_of_named_files && is_advised(file))
        lines.push_back(say("Name {} with the other files.", file));
    else if (!scan.is_of_named_files && scan.holds() != true)
        lines.push_back(say(
            "audit --init writes {}, where accept: {{RULE: REASON}} also accepts an error.", file));
    if (!scan.normal.empty())
        lines.push_back(
            say("Normal for Kafka: {}.", fmt::format("{}", fmt::join(scan.normal, say("; ")))));
    const auto add = [&](const std::set<std::string>& all, const std::string& label) {
        const std::size_t most = verbose ? all.size() : 3;
        for (const std::string& line : all | std::views::take(most)) lines.push_back(label + line);
        if (all.size() > most) lines.back() += say(" (and {} more)", all.size() - most);
    };
    add(scan.risks, say("Not guaranteed: "));
    add(scan.notes, say("Note: "));
    return lines;
}

std::string to_text(const Scan& scan, const TextOptions& options) {
    const Wording say{scan.language};
    const auto styled = [&](const std::string& part, std::string_view style) {
        return options.color ? fmt::format("\x1b[{}m{}\x1b[0m", style, core::printable(part))
                             : core::printable(part);
    };
    std::string text = styled(verdict_of(scan), scan.holds() == true ? "1;32" : "1;31") + "\n\n";
    const std::vector<TableRow> table = inventory_table(scan, options.verbose);
    for (const TableRow& row : table) {
        if (!row.verdict && &row != table.data()) text += "\n";
        const std::string start = aligned_start(table, row);
        text += !row.verdict ? styled(start + row.cells.back(), "1")
                             : start + styled(row.cells.back(), style_of(*row.verdict));
        text += &row == &table.back() ? "\n\n" : "\n";
    }
    bool has_saved = false;
    for (const SummaryItem& item : summary_items(scan, options)) {
        const bool is_error = item.level == Problem::Level::error;
        text += styled(item.place + ": ", "1") + styled(item.title, is_error ? "1;31" : "33") +
                (is_error ? "\n  " : ": ") + core::printable(item.text) + "\n";
        if (!item.fixes.empty())
            text +=
                say("  Fix: ") + styled(fmt::format("{}", fmt::join(item.fixes, "; ")), "1") + "\n";
        for (const std::string& advice : item.advice) text += "  " + core::printable(advice) + "\n";
        has_saved |= !item.replay.empty();
        if (!item.replay.empty()) text += say("  Replay: ") + core::printable(item.replay) + "\n";
    }
    if (!text.ends_with("\n\n")) text += "\n";
    for (const std::string& line : closing_lines(scan, options.verbose))
        text += core::printable(line) + "\n";
    if (!options.names_options) return text;
    if (!options.verbose)
        return text + say(has_saved
                              ? msg("Details: add {}-v.\n")
                              : msg("Details: add {}-v. Counterexamples: add --save FOLDER.\n"),
                          scan.units.size() > 1 ? "--unit NAME " : "");
    for (const UnitAudit& one : scan.audits)
        text += "\n" + styled(fmt::format("== {} {}", one.unit, say.list(one.topics)), "1") + "\n" +
                to_text(one.audit, options.color);
    return text;
}

}  // namespace brokerscope::sim::audit
