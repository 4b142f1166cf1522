#include "sim/search/sweep/tally.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <utility>

namespace brokerscope::sim {

namespace {

void keep_first(std::vector<std::uint64_t>& seeds, const std::vector<std::uint64_t>& more) {
    seeds.insert(seeds.end(), more.begin(), more.end());
    std::ranges::sort(seeds);
    if (seeds.size() > ScenarioTally::seeds_kept) seeds.resize(ScenarioTally::seeds_kept);
}

/// Whichever is added first, the sum keeps the words of the lowest seed.
template <class Entry>
void add_entry(std::map<std::string, Entry>& entries, const std::string& key, Entry more,
               auto finding_of) {
    const auto [at, is_new] = entries.try_emplace(key, more);
    if (is_new) return;
    Finding& sum = std::invoke(finding_of, at->second);
    const Finding& added = std::invoke(finding_of, more);
    if (added.seeds.front() < sum.seeds.front()) std::swap(at->second, more);
    sum.runs += added.runs;
    keep_first(sum.seeds, added.seeds);
}

void add_runs(std::map<std::string, RunsWithReason>& sum,
              const std::map<std::string, RunsWithReason>& more) {
    for (const auto& [name, theirs] : more) {
        RunsWithReason& own = sum[name];
        const std::uint64_t runs = own.runs + theirs.runs;
        if (own.runs == 0 || theirs.first_seed < own.first_seed) own = theirs;
        own.runs = runs;
    }
}

}  // namespace

std::string_view to_string(SweepVerdict verdict) {
    switch (verdict) {
        case SweepVerdict::as_expected: return "as-expected";
        case SweepVerdict::not_ensured: return "not-ensured";
        case SweepVerdict::vacuous: return "vacuous";
        case SweepVerdict::inconclusive: return "inconclusive";
        case SweepVerdict::not_as_expected: return "not-as-expected";
        case SweepVerdict::invariant_broken: return "invariant-broken";
    }
    UNREACHABLE("a verdict without a word");
}

std::string_view to_string(SearchResult result) {
    constexpr std::array<std::string_view, 3> words{"holds", "not-ensured", "broken"};
    return words.at(std::to_underlying(result));
}

std::string_view verdict_name(SweepVerdict verdict, bool lacks_shards) {
    return lacks_shards && verdict <= SweepVerdict::vacuous ? "incomplete" : to_string(verdict);
}

std::string cause_key(const std::string& what, const FailureCause& cause) {
    return cause.id.empty() ? what : cause.id;
}

void SweepCoverage::add(const SweepCoverage& other) {
    runs += other.runs;
    without_faults += other.without_faults;
    with_idle_fault += other.with_idle_fault;
    tried.add(other.tried);
    add_runs(allowed, other.allowed);
    add_runs(unguaranteed, other.unguaranteed);
    add_runs(broken, other.broken);
    add_runs(left_open, other.left_open);
    with_failed_sends += other.with_failed_sends;
    for (const auto& [state, reached] : other.rare_states) rare_states[state] += reached;
    for (const auto& [name, theirs] : other.checks) {
        Enforcement& own = checks[name];
        own.guaranteed += theirs.guaranteed;
        own.not_judged += theirs.not_judged;
    }
}

void ScenarioTally::add(const RunOutcome& outcome) {
    coverage.add(outcome.coverage);
    seeds.add(outcome.seed);
    ++fates[static_cast<std::size_t>(outcome.fate)];
    ASSERT(outcome.struck.size() <= faults.size(), "a fault that the scenario does not have");
    for (std::size_t i = 0; i < outcome.struck.size(); ++i)
        if (outcome.struck[i]) ++faults[i].struck_in;
    if (!is_failure(outcome.fate)) return;
    const Finding finding{outcome.fate, outcome.example, 1, {outcome.seed}};
    add_entry(findings, outcome.what, finding, std::identity{});
    add_entry(causes, cause_key(outcome.what, outcome.cause),
              {finding, outcome.what, outcome.cause}, &FoundCause::finding);
}

void ScenarioTally::add(const ScenarioTally& other) {
    ASSERT(content == other.content && faults.size() == other.faults.size());
    ASSERT(!seeds.overlap(other.seeds));
    for (const SeedRange& range : other.seeds.ranges()) seeds.add(range);
    for (std::size_t i = 0; i < fates.size(); ++i) fates[i] += other.fates[i];
    for (std::size_t i = 0; i < faults.size(); ++i)
        faults[i].struck_in += other.faults[i].struck_in;
    for (const auto& [what, finding] : other.findings)
        add_entry(findings, what, finding, std::identity{});
    for (const auto& [key, found] : other.causes)
        add_entry(causes, key, found, &FoundCause::finding);
    for (const SeedSplit& split : other.splits) add_split(split);
    coverage.add(other.coverage);
}

void ScenarioTally::add_split(const SeedSplit& split) {
    if (std::ranges::find(splits, split) == splits.end()) splits.push_back(split);
}

std::vector<SeedSplit> ScenarioTally::unfinished_splits() const {
    std::vector<SeedSplit> unfinished;
    for (const SeedSplit& split : splits)
        if (!seeds.missing(split.seeds).empty()) unfinished.push_back(split);
    return unfinished;
}

std::uint64_t ScenarioTally::failures() const {
    std::uint64_t failures = 0;
    for (std::size_t i = 0; i < fates.size(); ++i)
        if (is_failure(static_cast<Fate>(i))) failures += fates[i];
    return failures;
}

bool ScenarioTally::added_no_fault() const {
    return !search.models.empty() && seeds.count() > 0 && coverage.tried.runs_with_faults == 0;
}

SearchResult ScenarioTally::result_of(const SearchedGuarantee& guarantee) const {
    if (coverage.broken.contains(guarantee.title())) return SearchResult::broken;
    const bool is_tested =
        coverage.runs > 0 && !added_no_fault() && !coverage.left_open.contains(guarantee.title());
    return is_tested && guarantee.because.empty() ? SearchResult::holds : SearchResult::not_ensured;
}

SweepVerdict ScenarioTally::verdict() const {
    const auto has = [&](Fate fate) { return fates[static_cast<std::size_t>(fate)] > 0; };
    if (has(Fate::died) || has(Fate::invariant_broken)) return SweepVerdict::invariant_broken;
    if (has(Fate::not_as_expected)) return SweepVerdict::not_as_expected;
    if (has(Fate::inconclusive)) return SweepVerdict::inconclusive;
    if (added_no_fault()) return SweepVerdict::vacuous;
    const bool is_idle =
        std::ranges::any_of(faults, [](const auto& f) { return f.struck_in == 0; });
    if (seeds.count() > 0 && is_idle) return SweepVerdict::vacuous;
    const bool has_gap = std::ranges::any_of(
        search.guarantees, [](const SearchedGuarantee& one) { return !one.because.empty(); });
    return has_gap ? SweepVerdict::not_ensured : SweepVerdict::as_expected;
}

std::string ScenarioTally::replay_of(std::uint64_t seed) const {
    constexpr std::string_view mark = "{seed}";
    std::string line = replay;
    for (std::size_t at = 0; (at = line.find(mark, at)) != std::string::npos;)
        line.replace(at, mark.size(), std::to_string(seed));
    return line;
}

ScenarioTally* Tally::find(std::string_view name) {
    const auto at = std::ranges::find(scenarios, name, &ScenarioTally::name);
    return at == scenarios.end() ? nullptr : &*at;
}

std::expected<void, std::string> Tally::add(const Tally& other) {
    for (const ScenarioTally& theirs : other.scenarios) {
        ScenarioTally* own = find(theirs.name);
        if (own == nullptr) {
            scenarios.push_back(theirs);
            continue;
        }
        if (own->content != theirs.content || own->faults.size() != theirs.faults.size())
            return std::unexpected(
                fmt::format("cannot merge {}: the results come from different scenario contents or "
                            "Brokerscope versions",
                            theirs.name));
        if (const auto both = own->seeds.overlap(theirs.seeds))
            return std::unexpected(fmt::format(
                "cannot merge {}: seed {} is also in an earlier file", theirs.name, *both));
        own->add(theirs);
    }
    return {};
}

std::uint64_t Tally::runs() const {
    std::uint64_t runs = 0;
    for (const ScenarioTally& scenario : scenarios) runs += scenario.seeds.count();
    return runs;
}

std::uint64_t Tally::failures() const {
    std::uint64_t failures = 0;
    for (const ScenarioTally& scenario : scenarios) failures += scenario.failures();
    return failures;
}

bool Tally::lacks_shards(const ScenarioTally& scenario) const {
    return needs_all_shards && !scenario.unfinished_splits().empty();
}

bool Tally::lacks_shards() const {
    return std::ranges::any_of(scenarios, [this](const auto& one) { return lacks_shards(one); });
}

SweepVerdict Tally::verdict() const {
    SweepVerdict worst = SweepVerdict::as_expected;
    for (const ScenarioTally& scenario : scenarios) worst = std::max(worst, scenario.verdict());
    return worst;
}

}  // namespace brokerscope::sim
