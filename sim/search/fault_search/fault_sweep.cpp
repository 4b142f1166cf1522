#include "sim/search/fault_search/fault_sweep.h"

#include "sim/judge/guarantee/routes.h"
#include "sim/scenario/fault_models.h"
#include "sim/scenario/guarantees.h"
#include "sim/scenario/write/writer.h"
#include "sim/search/fault_search/failure_limit.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace {

/// Changes with the way that seeds become faults, so that such results are never added up.
std::string plan_fingerprint(const FaultPlans& plans) {
    constexpr std::uint64_t sample = 1000;
    std::string text =
        fmt::format("{} {}\n", std::to_underlying(plans.phases()), plans.default_seeds());
    for (std::uint64_t seed = 1; seed <= sample; ++seed)
        for (const PlannedFault& fault : plans.plan(seed).value_or(FaultPlan{}))
            text += fmt::format("{} {} {} {} {}\n", seed, plans.kinds()[fault.kind].name(),
                                to_string(fault.step), fault.skipped, fault.details.duration.ns);
    return text;
}

/// The guarantees and checks under `expect`.
std::vector<std::string> expected_names(const scenario::Expect& expect) {
    std::vector<std::string> names;
    const auto add = [&](std::string_view name) {
        if (std::ranges::count(names, name) == 0) names.emplace_back(name);
    };
    for (const scenario::ExpectedGuarantee& one : expect.guarantees)
        if (one.name != scenario::Guarantee::none) add(to_string(one.name));
    for (const scenario::Expectation& check : expect.checks) add(check.name);
    return names;
}

/// Each with the first gap that the settings leave under the searched models.
std::vector<SearchedGuarantee> searched_guarantees(const scenario::Scenario& scenario) {
    const Terms terms(scenario);
    std::vector<SearchedGuarantee> all;
    const auto add = [&](std::string_view name, const std::string& scope,
                         std::vector<SettingsGap> gaps) {
        SearchedGuarantee& one = all.emplace_back(SearchedGuarantee{std::string(name), scope});
        gaps = open_in_search(terms, std::move(gaps));
        if (gaps.empty()) return;
        one.because = gaps.front().because;
        one.subject = gaps.front().subject;
        // The other gaps would come up one by one, so all are named.
        std::vector<std::string_view> checks;
        for (const SettingsGap& gap : gaps)
            if (const std::string_view check = check_name(accepted_by(gap));
                std::ranges::count(checks, check) == 0)
                checks.push_back(check);
        one.accepted_by = std::ranges::count(check_names, name) > 0
                              ? std::string(name)
                              : fmt::format("{}", fmt::join(checks, " "));
    };
    for (const scenario::ExpectedGuarantee& one : guarantees_in_force(terms))
        add(to_string(one.name), one.scope, gaps_of(terms, one));
    for (const scenario::Expectation& one : scenario.expect.checks)
        if (one.must.holds(0, 1) && !one.must.holds(1, 1))
            add(one.name, one.scope,
                gaps_of(terms, std::ranges::find(check_table, one.name, &CheckInfo::name)->check,
                        one.scope));
    return all;
}

FaultSearchPlan plan_of(const SearchSpace& space) {
    const FaultPlans& plans = space.plans();
    FaultSearchPlan plan{.aimed_seeds = plans.last_aimed_seed(),
                         .default_seeds = plans.default_seeds(),
                         .single_faults = plans.single_faults(),
                         .protocol_steps = plans.steps()};
    for (const scenario::FaultModel model : space.scenario().fault_models)
        plan.models.emplace_back(to_string(model));
    for (const ProtocolStep step : plans.aimed().steps()) plan.steps.emplace_back(to_string(step));
    if (const auto until = space.spread_until())
        plan.spread_seconds = until->ns / core::seconds(1).ns;
    if (plans.phases() == SearchPhases::exhaustive) plan.exhaustive_seed = space.scenario().seed;
    plan.expected = expected_names(space.scenario().expect);
    plan.guarantees = searched_guarantees(space.scenario());
    return plan;
}

std::string describe_added(const SearchSpace& space, const SearchRun& searched) {
    if (searched.is_storm) return fmt::format("a storm of {} faults", searched.faults.size());
    std::vector<std::string> faults;
    faults.reserve(searched.faults.size());
    for (const AddedFault& fault : searched.faults) {
        faults.push_back(fmt::format("{} at {}", space.plans().kinds()[fault.kind].name(),
                                     to_string(fault.place.value_or(StepPlace{}).step)));
        if (fault.released_at)
            faults.back() += fmt::format(" until {}", to_string(*fault.released_at));
    }
    return faults.empty() ? "no fault was added"
                          : fmt::format("faults: {}", fmt::join(faults, ", then "));
}

/// Whether `what` consists of violations only. A smaller workload can miss any other expectation,
/// such as `acked: 200` or `dup-log: 1`, for a reason that has nothing to do with the failure.
bool is_about_violations(std::string_view what, const scenario::Expect& expect) {
    for (std::size_t start = 0; start < what.size();) {
        const std::size_t end = std::min(what.find(", ", start), what.size());
        const std::string_view name = what.substr(start, end - start);
        start = end + 2;
        if (std::ranges::count(scenario::guarantee_words, name) > 0 ||
            ((name == "failed" || name == "dead-letters") && !scenario::lists(expect, name)))
            continue;
        const bool expects_findings = std::ranges::any_of(expect.checks, [&](const auto& check) {
            return check.name == name && !check.must.holds(0, 1);
        });
        if (expects_findings || std::ranges::find(check_names, name) == check_names.end())
            return false;
    }
    return true;
}

class LimitWatcher final : public core::trace::EventSink {
public:
    explicit LimitWatcher(Run& run) : limit(run.scenario(), run.world().names()) {}
    void on_event(const core::trace::Event& event) override { limit.on_event(event); }

    FailureLimit limit;
};

}  // namespace

SweptScenario swept_with_faults(const std::shared_ptr<const SearchSpace>& space, std::string name,
                                std::string replay) {
    const scenario::Scenario& scenario = space->scenario();
    SweptScenario result = swept(scenario, std::move(name), std::move(replay));
    result.content = sweep_content(
        fmt::format("{} {} {}", result.content, scenario.seed, plan_fingerprint(space->plans())));
    result.search = plan_of(*space);
    result.judge = [space](std::uint64_t seed, const CauseLanguage& language) {
        const SearchRun searched = space->run(seed);
        RunOutcome outcome = outcome_of(*searched.run, language);
        outcome.struck.resize(std::min(outcome.struck.size(), space->scenario().faults.size()));
        // Some faults of a storm have no effect, which is no flaw of the scenario.
        if (std::ranges::count(outcome.struck, false) == 0) {
            outcome.coverage.with_idle_fault = 0;
            if (outcome.fate == Fate::idle_fault) outcome.fate = Fate::as_expected;
        }
        for (auto* table : {&outcome.coverage.allowed, &outcome.coverage.unguaranteed,
                            &outcome.coverage.broken, &outcome.coverage.left_open})
            for (auto& [check, row] : *table) row.first_seed = seed;
        outcome.coverage.tried = space->tried_in(searched, seed, is_failure(outcome.fate));
        if (is_failure(outcome.fate))
            outcome.example +=
                (outcome.example.empty() ? "" : "; ") + describe_added(*space, searched);
        return outcome;
    };
    return result;
}

ShrinkOptions within_fault_models(ShrinkOptions options) {
    options.keeps_configuration = true;
    options.hooks.finish = [](Run& run, const std::function<bool()>& go_on) {
        LimitWatcher watcher(run);
        run.world().subscribe(watcher);
        run.finish(go_on);
        run.world().unsubscribe(watcher);
        return static_cast<std::int64_t>(watcher.limit.breaches().size());
    };
    return options;
}

std::expected<std::string, std::string> shrink_finding(
    const SearchSpace& space, const FoundCause& found, int workers,
    const std::function<bool(std::uint64_t runs)>& go_on) {
    const Finding& finding = found.finding;
    const std::string& what = found.what;
    auto failing = space.scenario_of(finding.seeds.front(), [&] { return !go_on || go_on(0); });
    if (!failing) return std::unexpected(failing.error());
    failing->title.by_language = {{"", "Minimal scenario for " + what}};
    failing->summary = {};
    failing->teaches.clear();
    failing->source.clear();
    ShrinkOptions options = within_fault_models({.workers = workers, .go_on = go_on});
    if (finding.fate != Fate::died)
        options.hooks.fails = [&](const Report& report) { return outcome_of(report).what == what; };
    if (!found.cause.id.empty())
        options.hooks.has_same_cause = [&](const scenario::Scenario& candidate) {
            return cause_of_failure(candidate, "en").id == found.cause.id;
        };
    if (finding.fate == Fate::not_as_expected && !is_about_violations(what, failing->expect))
        options.first_removable_fault = space.scenario().faults.size();
    const auto shrunk = shrink(*failing, options);
    // A run that does not finish cannot be shrunk, but it can be saved.
    return shrunk ? shrunk->text : to_short_yaml(*failing);
}

}  // namespace brokerscope::sim
