#include "sim/search/sweep/search_coverage.h"

#include "sim/language/plural.h"
#include "sim/language/speech.h"
#include "sim/search/sweep/step_kinds.h"
#include "sim/search/sweep/step_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// `6,198`.
std::string with_commas(std::uint64_t number) {
    std::string text = std::to_string(number);
    for (std::size_t end = text.size(); end > 3; end -= 3) text.insert(end - 3, ",");
    return text;
}

std::string exhaustive_sentence(const ScenarioTally& tally, std::uint64_t seed, const Speech& say) {
    const FaultSearchPlan& plan = tally.search;
    if (single_faults_tried(tally) < plan.single_faults ||
        tally.verdict() > SweepVerdict::not_ensured)
        return say("Tried {0} of {1} single faults, at {2} steps, with seed {3}.",
                   with_commas(single_faults_tried(tally)), with_commas(plan.single_faults),
                   with_commas(plan.protocol_steps), seed);
    const std::string expected = plan.expected.empty()
                                     ? say("a guarantee")
                                     : fmt::format("{}", fmt::join(plan.expected, say(" or ")));
    return say("No single fault of these kinds, at any of {0} steps, violates {1} with seed {2}.",
               with_commas(plan.protocol_steps), expected, seed);
}

std::string storm_sentence(const ScenarioTally& tally, const Speech& say) {
    const FaultsTried& tried = tally.coverage.tried;
    if (tally.search.exhaustive_seed)
        return say("Ran {} runs, and none with several faults.", with_commas(tried.runs));
    if (tried.storms == 0) return say("No run had several faults.");
    std::string text = with_count(
        say,
        msgs("Ran {storms} storm with {faults} faults", "Ran {storms} storms with {faults} faults"),
        static_cast<std::int64_t>(tried.storms),
        {{"storms", with_commas(tried.storms)}, {"faults", with_commas(tried.storm_faults)}});
    if (tally.search.spread_seconds > 0)
        text += say(", and spread the records over {} s in them", tally.search.spread_seconds);
    return text += say(".");
}

struct CoverageColumn {
    std::string_view faults;
    Translatable title;
};
constexpr auto coverage_columns = std::to_array<CoverageColumn>({
    {"crash", msg("Crash")},
    {"power-off", msg("Power off")},
    {"isolate", msg("Isolate")},
    {"pause", msg("Pause")},
    {"drop", msg("Drop or delay")},
    {"error", msg("Error")},
    {"move", msg("Move")},
    {"storms", msg("Storms")},
});

/// A result file from another release may have a step that has no words.
std::string step_text(const std::string& step, const Speech& say) {
    for (const auto& [name, words] : protocol_step_words)
        if (name == step) return say(words);
    return step.empty() ? say("at a random time") : step;
}

std::vector<CoverageCell> coverage_rows(const FaultsTried& tried) {
    std::vector<CoverageCell> all;
    for (const auto& [cell, runs] : tried.cells)
        if (const CoverageCell row{cell.topic, cell.client, cell.step};
            all.empty() || all.back() != row)
            all.push_back(row);
    std::ranges::stable_sort(all, {}, [](const CoverageCell& row) {
        std::size_t kind = 0;
        while (kind < kinds_of_step.size() && !kinds_of_step[kind].has(row.step)) ++kind;
        return std::tuple(
            row.topic.empty(), row.topic.empty() && row.client.empty(), row.topic,
            row.topic.empty() ? row.client : "", kind,
            kind == kinds_of_step.size() ? 0 : kinds_of_step[kind].steps.find(row.step));
    });
    return all;
}

}  // namespace

CoverageTable coverage_table(const FaultsTried& tried, std::string_view language) {
    const Speech say(language);
    CoverageTable table{
        .note = say("An aimed run counts at its last fault. A storm counts at every step "
                    "where it had a fault.")};
    std::vector<std::string_view> sorts;
    for (const CoverageColumn& column : coverage_columns) {
        const auto is_in_it = [&](const auto& one) { return one.first.faults == column.faults; };
        if (std::ranges::none_of(tried.cells, is_in_it)) continue;
        sorts.push_back(column.faults);
        table.columns.emplace_back(column.title.in(language));
    }
    for (CoverageCell cell : coverage_rows(tried)) {
        std::string label = cell.topic.empty() || cell.client.empty()
                                ? cell.topic + cell.client
                                : fmt::format("{}, {}", cell.topic, cell.client);
        if (label.empty()) label = say("cluster");
        CoverageTable::Row& row = table.rows.emplace_back();
        row.title = say("{}: {}", label, step_text(cell.step, say));
        row.step = cell.step;
        for (const std::string_view sort : sorts) {
            cell.faults = sort;
            const auto found = tried.cells.find(cell);
            const CellRuns own = found == tried.cells.end() ? CellRuns{} : found->second;
            row.cells.push_back({own.runs == 0     ? "–"
                                 : own.failed == 0 ? say("{} pass", own.runs)
                                                   : say("{0} of {1} fail", own.failed, own.runs),
                                 own});
        }
    }
    return table;
}

std::vector<std::string> never_tried(const FaultsTried& tried, std::string_view language) {
    struct Sort {
        std::string_view model;
        Translatable words;
    };
    constexpr auto sorts = std::to_array<Sort>({
        {"", msg("disk faults")},
        {"", msg("clock faults")},
        {"one-broker", msg("broker failures")},
        {"one-rack", msg("rack failures")},
        {"network", msg("network faults")},
        {"clients", msg("client failures")},
        {"power", msg("power outages")},
        {"operations", msg("admin operations")},
        {"errors", msg("error responses")},
    });
    std::vector<std::string> names;
    for (const Sort& sort : sorts)
        if (!tried.by_model.contains(std::string(sort.model)) &&
            (sort.model != "one-broker" || !tried.by_model.contains("one-rack")))
            names.emplace_back(sort.words.in(language));
    return names;
}

/// Aimed runs have their own seeds, so two of them can repeat one fault of the surveyed run.
std::uint64_t single_faults_tried(const ScenarioTally& tally) {
    return std::min(tally.coverage.tried.single_faults, tally.search.single_faults);
}

std::vector<std::string> gap_sentences(const ScenarioTally& tally, std::string_view language) {
    const Speech say(language);
    std::vector<std::string> sentences;
    for (const SearchedGuarantee& one : tally.search.guarantees)
        if (!one.because.empty())
            sentences.push_back(
                say("The settings do not ensure {0}, because {1}.", one.title(),
                    in_words({.because = one.because, .subject = one.subject}, language)));
    return sentences;
}

std::vector<std::string> coverage_sentences(const ScenarioTally& tally, std::string_view language) {
    const Speech say(language);
    const FaultsTried& tried = tally.coverage.tried;
    const std::string untried = say(
        "Never tried: {}.", fmt::format("{}", fmt::join(never_tried(tried, language), say(", "))));
    if (tally.search.default_seeds == 0) return {untried};
    const std::optional<std::uint64_t> seed = tally.search.exhaustive_seed;
    return {
        seed ? exhaustive_sentence(tally, *seed, say)
             : with_count(say,
                          msgs("Tried {tried} of {all} single faults, and {sequences} sequence.",
                               "Tried {tried} of {all} single faults, and {sequences} sequences."),
                          static_cast<std::int64_t>(tried.sequences),
                          {{"tried", with_commas(single_faults_tried(tally))},
                           {"all", with_commas(tally.search.single_faults)},
                           {"sequences", with_commas(tried.sequences)}}),
        storm_sentence(tally, say), untried};
}

}  // namespace brokerscope::sim
