#include "sim/screen/search/run_search.h"

#include "sim/language/speech.h"
#include "sim/run/run.h"
#include "sim/scenario/check_table.h"
#include "sim/scenario/fault_models.h"
#include "sim/scenario/guarantees.h"
#include "sim/scenario/load.h"
#include "sim/search/fault_search/fault_sweep.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

using scenario::FaultModel;

/// False for what operators and applications do, which is a part of the setup.
bool is_injected_failure(const scenario::Fault& fault) {
    constexpr auto operations =
        std::to_array<std::string_view>({"start", "scale", "send", "create-topic", "delete-topic",
                                         "add-partitions", "set-config", "set-quota", "reassign"});
    const std::string_view word = name_of(fault.action);
    // A node that is removed or replaced never comes back.
    if (word == "shutdown")
        return !std::holds_alternative<std::monostate>(fault.end) &&
               !std::holds_alternative<scenario::ForEver>(fault.end);
    return std::ranges::count(operations, word) == 0;
}

RunOutcome outcome_alone(const scenario::Scenario& story, const RunSearch::GoOn& go_on) {
    Run run(story, {.record = false});
    run.finish(go_on);
    return outcome_of(run);
}

std::vector<FaultModel> models_for(const scenario::Scenario& story, bool has_all) {
    using enum FaultModel;
    if (has_all) return {one_broker, network, clients, power, operations, errors};
    return story.fault_models.empty() ? std::vector{one_broker, network, clients}
                                      : story.fault_models;
}

/// A storm fails wherever it had a fault, so an aimed failure says more.
int rank_of(const CoverageTable::Row& row, bool has_storms) {
    const auto fails = [](const CoverageTable::Cell& cell) { return cell.runs.failed > 0; };
    if (std::any_of(row.cells.begin(), row.cells.end() - (has_storms ? 1 : 0), fails)) return 0;
    return std::ranges::any_of(row.cells, fails) ? 1 : 2;
}

}  // namespace

std::string_view guarantee_against(std::string_view check) {
    constexpr std::pair<Check, std::string_view> by_check[] = {
        {Check::lost_acked, "at-least-once"},    {Check::lost_effect, "at-least-once"},
        {Check::lost_delivery, "at-least-once"}, {Check::order_key, "key-order"},
        {Check::order_global, "total-order"},    {Check::dup_effect, "effectively-once"}};
    for (const auto& [own, guarantee] : by_check)
        if (check == own) return guarantee;
    return {};
}

std::string usual_guarantee(const scenario::Scenario& story) {
    for (const scenario::ExpectedGuarantee& guarantee : story.expect.guarantees)
        if (std::ranges::count(searched_guarantees, to_string(guarantee.name)) > 0)
            return std::string(to_string(guarantee.name));
    // A check that the scenario names is what its author cares about.
    for (const scenario::Expectation& one : story.expect.checks)
        if (const std::string_view guarantee = guarantee_against(one.name);
            !guarantee.empty() && guarantee != searched_guarantees.front())
            return std::string(guarantee);
    return std::string(searched_guarantees.front());
}

std::expected<RunSearch, std::string> RunSearch::start(const Recording& recording,
                                                       const RunDocument* document,
                                                       const SearchQuestion& question,
                                                       std::string_view language,
                                                       const GoOn& go_on) {
    const Speech say(language);
    if (recording.was_served())
        return std::unexpected(
            say("A run with real clients cannot be repeated. brokerscope crash-test searches for "
                "their failures."));
    auto story = scenario::load(
        searched_text(document, recording), "the search",
        {.sets = {"expect=null", fmt::format("expect={{guarantee: {}}}", question.guarantee)}});
    if (!story) return std::unexpected(story.error().list().front().message);
    RunOutcome alone = outcome_alone(*story, go_on);
    const bool omits =
        is_failure(alone.fate) && std::erase_if(story->faults, is_injected_failure) > 0;
    if (omits) alone = outcome_alone(*story, go_on);
    if (is_failure(alone.fate))
        return std::unexpected(
            say("This run does not show {0} even without faults, so there is nothing to search "
                "for: {1}.",
                question.guarantee, alone.example.empty() ? alone.what : alone.example));
    const std::vector<FaultModel> models = models_for(*story, question.has_all_models);
    auto space = SearchSpace::survey(*std::move(story), models, question.workers, go_on);
    if (!space) return std::unexpected(space.error());
    RunSearch search(std::make_shared<const SearchSpace>(*std::move(space)), question, omits);
    search.is_behind_view_ = document != nullptr && document->subject != nullptr;
    return search;
}

RunSearch::RunSearch(std::shared_ptr<const SearchSpace> space, SearchQuestion question,
                     bool omits_failures)
    : space_(std::move(space)),
      question_(std::move(question)),
      omits_failures_(omits_failures),
      swept_(swept_with_faults(space_, space_->scenario().id, "")) {
    tally_of(swept_, tally_);
}

void RunSearch::advance(const GoOn& go_on) {
    constexpr int aimed_per_worker = 12;
    constexpr int storm_cost = 6;
    const std::uint64_t total = swept_.search.default_seeds;
    const std::vector<SeedRange> left = tally().seeds.missing({1, total});
    if (left.empty()) return;
    std::uint64_t last = left.front().first - 1;
    for (int work = 0; last < total && work < aimed_per_worker * question_.workers;)
        work += space_->plans().plan(++last) ? 1 : storm_cost;
    sweep({swept_}, {1, last}, question_.workers, tally_, [&](const SweepProgress& now) {
        if (now.outcome != nullptr && is_failure(now.outcome->fate))
            failed_[now.outcome->seed] = now.outcome->what;
        return go_on();
    });
}

std::string RunSearch::headline(std::string_view language) const {
    const Speech say(language);
    const std::uint64_t runs = tally().seeds.count();
    const std::uint64_t total = swept_.search.default_seeds;
    const std::string& guarantee = question_.guarantee;
    const std::uint64_t violated = tally().fates[std::to_underlying(Fate::not_as_expected)];
    if (violated > 0) return say("{0} fails in {1} of {2} runs", guarantee, violated, runs);
    if (tally().failures() > 0)
        return say("{0} could not be checked in {1} of {2} runs", guarantee, tally().failures(),
                   runs);
    if (runs < total)
        return say("No violation of {0} so far, in {1} of {2} runs", guarantee, runs, total);
    if (tally().coverage.tried.runs_with_faults == 0)
        return say("No fault could be added, so the search proves nothing");
    if (tally().verdict() == SweepVerdict::not_ensured)
        return say("{0} is not ensured, although none of {1} runs broke it", guarantee, runs);
    return say("No violation of {0} in {1} runs", guarantee, runs);
}

SearchReport RunSearch::report(std::string_view language) const {
    const Speech say(language);
    const std::uint64_t total = swept_.search.default_seeds;
    SearchReport report{.headline = headline(language),
                        .has_failed = tally().failures() > 0,
                        .is_finished = tally().seeds.count() >= total,
                        .part = static_cast<double>(tally().seeds.count()) /
                                static_cast<double>(std::max<std::uint64_t>(total, 1)),
                        .sentences = coverage_sentences(tally(), language),
                        .table = coverage_table(tally().coverage.tried, language)};
    if (!report.has_failed)
        std::ranges::copy(gap_sentences(tally(), language),
                          std::inserter(report.sentences, report.sentences.begin()));
    if (is_behind_view_)
        report.sentences.insert(
            report.sentences.begin(),
            say("This is about your scenario, with the settings that you have changed since."));
    if (omits_failures_)
        report.sentences.emplace_back(
            say("The run's own faults were left out, because it already fails with them."));
    const bool has_storms = std::ranges::any_of(tally().coverage.tried.cells, [](const auto& cell) {
        return cell.first.faults == "storms";
    });
    std::ranges::stable_sort(report.table.rows, {}, [&](const CoverageTable::Row& row) {
        return rank_of(row, has_storms);
    });
    // Such a run is in no cell.
    for (const auto& [what, finding] : tally().findings)
        if (finding.fate == Fate::died)
            report.sentences.push_back(say("Brokerscope failed in the run with seed {}: {}.",
                                           finding.seeds.front(), what));
    return report;
}

std::expected<std::string, std::string> RunSearch::minimized(
    std::uint64_t seed, const std::function<bool(std::uint64_t runs)>& go_on) const {
    const auto what = failed_.find(seed);
    if (what == failed_.end()) return std::unexpected(fmt::format("seed {} did not fail", seed));
    Finding finding = tally().findings.at(what->second);
    finding.seeds = {seed};
    return shrink_finding(*space_, {finding, what->second, {}}, question_.workers, go_on);
}

}  // namespace brokerscope::sim
