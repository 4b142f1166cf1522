#include "sim/screen/search/search_page.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::ui {

namespace {

std::string search_headline(const SearchState& state, const Speech& say) {
    if (!state.status.empty()) return state.status;
    if (!state.report) return say("Search for faults");
    const std::string& result = state.report->headline;
    // A pass must not seem to be about a run that has changed since.
    if (!state.is_stale) return result;
    return state.searched_branch.empty()
               ? say("Before the last change: {}", result)
               : say("In the branch “{}”: {}", state.searched_branch, result);
}

void add_controls(Block& row, const SearchState& state, const Speech& say) {
    using Kind = Block::Kind;
    if (state.shows_minimized)
        row.add(Kind::button, "leaveView", say("Back to your scenario"), {Verb::leave_view});
    const auto guarantee = std::ranges::find(searched_guarantees, state.question.guarantee);
    row.add_choice("searchGuarantee", say("Guarantee"), {Verb::set_guarantee}, searched_guarantees,
                   static_cast<std::size_t>(guarantee - searched_guarantees.begin()));
    row.add_choice("searchModels", say("Faults"), {Verb::set_faults},
                   std::array{say("Usual faults"), say("All faults (slower)")},
                   state.question.has_all_models ? 1 : 0);
    row.add(Kind::button, "searchNow",
            say(state.is_running ? msg("Stop")
                : state.report   ? msg("Search again")
                                 : msg("Search")),
            {state.is_running ? Verb::stop_search : Verb::start_search});
}

void fill_coverage(Table& table, const CoverageTable& coverage) {
    table.style = Table::Style::matrix;
    table.columns.emplace_back();
    for (const std::string& title : coverage.columns) table.columns.emplace_back().title = title;
    std::vector<Row> rows;
    int failures = 0;
    for (const CoverageTable::Row& tried : coverage.rows) {
        Row& row = rows.emplace_back();
        row.tip = coverage.note;
        row.cells.emplace_back().text = tried.title;
        for (const auto& [text, runs] : tried.cells) {
            Cell& cell = row.cells.emplace_back();
            cell.text = text;
            cell.tone = runs.failed > 0 ? Tone::harm : runs.runs > 0 ? Tone::good : Tone::quiet;
            if (runs.failed == 0) continue;
            cell.action = {Verb::minimize, std::to_string(runs.first_failed)};
            cell.id = fmt::format("failure-{}", ++failures);
        }
    }
    table.set_rows(std::move(rows));
}

}  // namespace

void SearchState::start_from(const std::vector<std::string>& checks) {
    const auto first = std::ranges::find_if(
        checks, [](const std::string& check) { return !guarantee_against(check).empty(); });
    if (first != checks.end() && !has_chosen && !report && !is_running)
        question.guarantee = guarantee_against(*first);
}

bool SearchState::choose(const Action& action) {
    has_chosen |= action.verb == Verb::set_guarantee;
    if (action.verb == Verb::set_guarantee && action.number() < searched_guarantees.size())
        question.guarantee = searched_guarantees[action.number()];
    else if (action.verb == Verb::set_faults)
        question.has_all_models = action.number() != 0;
    else
        return false;
    return true;
}

Block search_page(const SearchState& state, const Speech& say) {
    using Kind = Block::Kind;
    Block page;
    Block& head = page.add(Kind::row);
    head.add_text(search_headline(state, say), Tone::title, "searchResult");
    add_controls(head, state, say);
    if (state.is_running) {
        Block& progress = page.add(Kind::progress);
        progress.label = say("Progress of the search");
        if (state.status.empty())
            progress.value =
                std::to_string(state.report ? static_cast<int>(state.report->part * 1000) : 0);
    }
    if (!state.report) return page;
    std::string details =
        state.report->has_failed ? say("Click a failing cell to open its minimized run.") : "";
    for (const std::string& sentence : state.report->sentences)
        details += (details.empty() ? "" : say.space()) + sentence;
    page.add_text(details, Tone::quiet, "searchDetails");
    Block& coverage = page.add(Kind::table, "coverage");
    coverage.label = say("Coverage");
    fill_coverage(coverage.table, state.report->table);
    return page;
}

}  // namespace brokerscope::sim::ui
