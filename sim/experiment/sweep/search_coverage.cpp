#include "sim/experiment/sweep/search_coverage.h"

#include "sim/experiment/sweep/step_kinds.h"
#include "sim/scenario/speech.h"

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
        tally.verdict() != SweepVerdict::as_expected)
        return say.fill("Tried {0} of {1} single faults, at {2} steps, with seed {3}.",
                        "在 {2} 个步骤上的 {1} 个单一故障中尝试了 {0} 个，种子为 {3}。",
                        with_commas(single_faults_tried(tally)), with_commas(plan.single_faults),
                        with_commas(plan.protocol_steps), seed);
    const std::string expected =
        plan.expected.empty() ? std::string(say("a guarantee", "任何保证"))
                              : fmt::format("{}", fmt::join(plan.expected, say(" or ", " 或 ")));
    return say.fill(
        "No single fault of these kinds, at any of {0} steps, violates {1} with seed {2}.",
        "种子为 {2} 时，在 {0} 个步骤中的任何一个上，这些类型的单一故障都不会违反 {1}。",
        with_commas(plan.protocol_steps), expected, seed);
}

std::string storm_sentence(const ScenarioTally& tally, const Speech& say) {
    const FaultsTried& tried = tally.coverage.tried;
    if (tally.search.exhaustive_seed)
        return say.fill("Ran {} runs, and none with several faults.",
                        "共 {} 次运行，都没有多个故障。", with_commas(tried.runs));
    if (tried.storms == 0) return std::string(say("Ran no storms.", "没有运行故障风暴。"));
    std::string text = say.fill("Ran {0} storm{2} with {1} faults",
                                "运行了 {0} 场故障风暴，共 {1} 个故障", with_commas(tried.storms),
                                with_commas(tried.storm_faults), tried.storms == 1 ? "" : "s");
    if (tally.search.spread_seconds > 0)
        text += say.fill(", and spread the records over {} s in them",
                         "，其中的消息分散在 {} 秒内发送", tally.search.spread_seconds);
    return text += say(".", "。");
}

struct CoverageColumn {
    std::string_view faults;
    Bilingual title;
};
constexpr auto coverage_columns = std::to_array<CoverageColumn>({
    {"crash", {"Crash", "宕机"}},
    {"power-off", {"Power off", "断电"}},
    {"isolate", {"Isolate", "隔离"}},
    {"pause", {"Pause", "暂停"}},
    {"drop", {"Drop or delay", "丢弃或延迟"}},
    {"error", {"Error", "错误响应"}},
    {"move", {"Move", "迁移"}},
    {"storms", {"Storms", "故障风暴"}},
});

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
        .note = std::string(
            say("An aimed run counts at its last fault. A storm counts at every step "
                "where it had a fault.",
                "定向运行计入其最后一个故障所在的位置。故障风暴计入它注入过故障的每个步骤。"))};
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
        if (label.empty()) label = say("cluster", "集群");
        CoverageTable::Row& row = table.rows.emplace_back();
        row.title = fmt::format(
            "{}: {}", label, cell.step.empty() ? say("at a random time", "随机时刻") : cell.step);
        for (const std::string_view sort : sorts) {
            cell.faults = sort;
            const auto found = tried.cells.find(cell);
            const CellRuns own = found == tried.cells.end() ? CellRuns{} : found->second;
            row.cells.push_back(
                {own.runs == 0 ? "–"
                 : own.failed == 0
                     ? say.fill("{} pass", "{} 次通过", own.runs)
                     : say.fill("{0} of {1} fail", "{1} 次中 {0} 次失败", own.failed, own.runs),
                 own});
        }
    }
    return table;
}

std::vector<std::string> never_tried(const FaultsTried& tried, std::string_view language) {
    struct Sort {
        std::string_view model;
        Bilingual words;
    };
    constexpr auto sorts = std::to_array<Sort>({
        {"", {"disk faults", "磁盘故障"}},
        {"", {"clock faults", "时钟故障"}},
        {"one-broker", {"broker failures", "broker 故障"}},
        {"one-rack", {"rack failures", "机架故障"}},
        {"network", {"network faults", "网络故障"}},
        {"clients", {"client failures", "客户端故障"}},
        {"power", {"power outages", "大面积断电"}},
        {"operations", {"admin operations", "运维操作"}},
        {"errors", {"error responses", "错误响应"}},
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

std::vector<std::string> coverage_sentences(const ScenarioTally& tally, std::string_view language) {
    const Speech say(language);
    const FaultsTried& tried = tally.coverage.tried;
    const std::string untried =
        say.fill("Never tried: {}.", "从未尝试：{}。",
                 fmt::format("{}", fmt::join(never_tried(tried, language), say(", ", "、"))));
    if (tally.search.default_seeds == 0) return {untried};
    const std::optional<std::uint64_t> seed = tally.search.exhaustive_seed;
    return {seed ? exhaustive_sentence(tally, *seed, say)
                 : say.fill("Tried {0} of {1} single faults, and {2} sequence{3}.",
                            "在 {1} 个单一故障中尝试了 {0} 个，另有 {2} 个故障序列。",
                            with_commas(single_faults_tried(tally)),
                            with_commas(tally.search.single_faults), with_commas(tried.sequences),
                            tried.sequences == 1 ? "" : "s"),
            storm_sentence(tally, say), untried};
}

}  // namespace brokerscope::sim
