#include "sim/search/sweep/sweep.h"

#include "core/base/hash.h"
#include "sim/platform/crew.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/search/generate/ordinary_scenario.h"
#include "sim/session/version.h"
#include "sim/tell/report/account_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iomanip>
#include <sstream>

namespace brokerscope::sim {

namespace {

/// A stretch of seeds that one scenario still has to run.
struct Stretch {
    std::size_t scenario = 0;
    std::uint64_t first = 0;
    std::uint64_t before = 0;  ///< runs of all stretches that come earlier
};

std::string join(const std::vector<std::string>& words) {
    return fmt::format("{}", fmt::join(words, ", "));
}

/// The checks that do not hold, and what they found.
void explain_checks(const Report& report, RunOutcome& outcome) {
    std::vector<std::string> names, figures;
    const auto add = [&](const std::string& name, std::string figure) {
        if (std::ranges::find(names, name) == names.end()) names.push_back(name);
        figures.push_back(std::move(figure));
    };
    for (const CheckRow& row : report.checks) {
        if (row.holds || row.status == Status::not_judged) continue;
        const std::string scope = row.scope ? fmt::format(" ({})", *row.scope) : "";
        const std::string must = row.expected ? "expected " + scenario::to_string(*row.expected)
                                              : "guaranteed to be 0: " + row.promise.because;
        add(row.name, fmt::format("{}{} found {}, {}", row.name, scope, row.found, must));
    }
    for (const FigureRow& row : report.figures)
        if (!row.holds && row.is_judged)
            add(row.name, fmt::format("{} {}, expected {}", row.name, row.found,
                                      scenario::to_string(row.expected)));
    if (names.empty())
        for (const GuaranteeRow& row : report.guarantees)
            if (row.status == Status::violated) {
                figures.push_back(guarantee_reason(row, report.account, "en"));
                // Runs that lose records in different ways are different findings.
                for (const GuaranteeRow::Cause& cause : row.causes)
                    if (const std::string& name =
                            cause.accepted_by.empty() ? row.name : cause.accepted_by;
                        std::ranges::count(names, name) == 0)
                        names.push_back(name);
            }
    for (const std::string& kind : report.not_reached) add(kind, kind + " did not occur");
    outcome.what = join(names);
    outcome.example = join(figures);
}

/// The checks that the scenario asks for and that could not be judged, and why.
void explain_unjudged(const Report& report, RunOutcome& outcome) {
    std::vector<std::string> names;
    for (const CheckRow& row : report.checks) {
        if (row.holds || std::ranges::find(names, row.name) != names.end()) continue;
        if (names.empty()) outcome.example = row.reason.because;
        names.push_back(row.name);
    }
    for (const FigureRow& row : report.figures) {
        if (row.is_judged || std::ranges::count(names, row.name) > 0) continue;
        if (names.empty()) outcome.example = "nothing was measured";
        names.push_back(row.name);
    }
    for (const GuaranteeRow& row : report.guarantees) {
        if (row.status != Status::not_judged || !names.empty()) continue;
        outcome.example = guarantee_reason(row, report.account, "en");
        names.push_back(row.name);
    }
    outcome.what = join(names) + " not judged";
    if (!report.unreadable.empty()) outcome.example += "; unreadable: " + join(report.unreadable);
}

void explain_invariants(const Report& report, RunOutcome& outcome) {
    std::vector<std::string> names;
    for (const InvariantRow& row : report.invariants) {
        if (row.broken == 0 || row.allowed) continue;
        names.push_back(row.name);
        if (row.first && outcome.example.empty()) outcome.example = row.first->what;
    }
    outcome.what = join(names);
}

/// What one run has tested. A check that was not judged does not count as guaranteed.
SweepCoverage coverage_of(const Report& report) {
    SweepCoverage coverage{
        .runs = 1,
        .without_faults = report.faults.empty() ? 1u : 0u,
        .with_idle_fault = std::ranges::any_of(report.faults, &FaultRow::vacuous) ? 1u : 0u};
    const auto count = [&](const std::string& name, bool is_guaranteed, Status status) {
        Enforcement& check = coverage.checks[name];  // a check has a row for each expected scope
        if (status == Status::not_judged)
            check = {.guaranteed = 0, .not_judged = 1};
        else if (is_guaranteed && check.not_judged == 0)
            check.guaranteed = 1;
    };
    for (const std::string& state : report.rare_states) coverage.rare_states[state] = 1;
    for (const CheckRow& row : report.checks)
        count(row.name, row.promise.given && row.configured.given, row.status);
    for (const InvariantRow& row : report.invariants) count(row.name, !row.allowed, row.status);
    // What the settings allow is no excuse in a run that breaks its guarantee.
    const bool is_broken =
        std::ranges::count(report.guarantees, Status::violated, &GuaranteeRow::status) > 0;
    for (const CheckRow& row : report.checks) {
        if (row.promise.given && row.configured.given) continue;
        if (!is_broken && !row.promise.given && row.status == Status::violated && row.holds &&
            row.is_asked)
            coverage.allowed.try_emplace(row.name,
                                         RunsWithReason{1, report.seed, row.promise.because});
        const Promise& reason = row.configured.given ? row.promise : row.configured;
        if (row.expected && row.expected->holds(0, 1) && !row.expected->holds(INT32_MAX, 1))
            coverage.unguaranteed.try_emplace(row.name,
                                              RunsWithReason{1, report.seed, reason.because});
    }
    // A named guarantee needs more than its checks do, such as handling failed sends.
    for (const GuaranteeRow& row : report.guarantees) {
        if (!row.configured.given && !row.is_default)
            coverage.unguaranteed[row.title()] = {1, report.seed, row.configured.because};
        if (row.status != Status::held)
            (row.status == Status::violated ? coverage.broken : coverage.left_open)[row.title()] = {
                1, report.seed};
    }
    for (const CheckRow& row : report.checks)
        if (row.expected && !row.holds)
            (row.status == Status::not_judged
                 ? coverage.left_open
                 : coverage.broken)[SearchedGuarantee{row.name, row.scope.value_or("")}.title()] = {
                1, report.seed};
    coverage.with_failed_sends = has_failed_sends(report) ? 1 : 0;
    return coverage;
}

std::string pack(const std::map<std::string, RunsWithReason>& table) {
    std::ostringstream out;
    out << ' ' << table.size();
    for (const auto& [name, row] : table)
        out << ' ' << std::quoted(name) << ' ' << row.runs << ' ' << row.first_seed << ' '
            << std::quoted(row.because);
    std::string text = out.str();
    std::ranges::replace(text, '\t', ' ');  // separates the parts of a result
    return text;
}

void unpack(std::istream& in, std::map<std::string, RunsWithReason>& table) {
    std::size_t size = 0;
    in >> size;
    for (std::string name; size > 0 && in >> std::quoted(name); --size) {
        RunsWithReason& row = table[name];
        in >> row.runs >> row.first_seed >> std::quoted(row.because);
    }
}

std::string pack(const SweepCoverage& coverage) {
    std::string text =
        fmt::format("{} {} {} {} {}", coverage.runs, coverage.without_faults,
                    coverage.with_idle_fault, coverage.with_failed_sends, to_words(coverage.tried));
    text += pack(coverage.allowed) + pack(coverage.unguaranteed) + pack(coverage.broken) +
            pack(coverage.left_open);
    text += fmt::format(" {}", coverage.rare_states.size());
    for (const auto& [state, runs] : coverage.rare_states)
        text += fmt::format(" {} {}", state, runs);
    for (const auto& [name, check] : coverage.checks)
        text += fmt::format(" {} {} {}", name, check.guaranteed, check.not_judged);
    return text;
}

SweepCoverage unpack_coverage(const std::string& text) {
    SweepCoverage coverage;
    std::istringstream in(text);
    in >> coverage.runs >> coverage.without_faults >> coverage.with_idle_fault >>
        coverage.with_failed_sends;
    coverage.tried = read_faults_tried(in);
    unpack(in, coverage.allowed);
    unpack(in, coverage.unguaranteed);
    unpack(in, coverage.broken);
    unpack(in, coverage.left_open);
    std::size_t states = 0;
    in >> states;
    for (std::string state; states-- > 0 && in >> state;) in >> coverage.rare_states[state];
    Enforcement check;
    for (std::string name; in >> name >> check.guaranteed >> check.not_judged;)
        coverage.checks[name] = check;
    return coverage;
}

/// A result on its way from a worker. Tabs separate its parts, and only the last may contain one.
std::string pack(const RunOutcome& outcome) {
    std::string text(1, static_cast<char>('0' + static_cast<int>(outcome.fate)));
    for (const bool struck : outcome.struck) text += struck ? '+' : '-';
    const auto& [id, headline, reason] = outcome.cause;
    return fmt::format("{}\t{}\t{}\t{}\t{}\t{}\t{}", text, pack(outcome.coverage), id, headline,
                       reason, outcome.what, outcome.example);
}

RunOutcome unpack(std::uint64_t seed, const PieceDone& done) {
    RunOutcome outcome{.seed = seed};
    if (done.died) {
        outcome.fate = Fate::died;
        outcome.what = done.text;
        return outcome;
    }
    std::string head, coverage;
    std::string_view rest = done.text;
    auto& [id, headline, reason] = outcome.cause;
    for (std::string* part : {&head, &coverage, &id, &headline, &reason, &outcome.what}) {
        const std::size_t tab = rest.find('\t');
        ASSERT(tab != rest.npos, "a worker's result is cut");
        *part = rest.substr(0, tab);
        rest.remove_prefix(tab + 1);
    }
    outcome.example = rest;
    outcome.fate = static_cast<Fate>(head.at(0) - '0');
    for (const char struck : head.substr(1)) outcome.struck.push_back(struck == '+');
    outcome.coverage = unpack_coverage(coverage);
    return outcome;
}

RunOutcome failed_run(std::uint64_t seed, std::string what, std::string example) {
    return {.seed = seed,
            .fate = Fate::not_as_expected,
            .what = std::move(what),
            .example = std::move(example)};
}

}  // namespace

std::string sweep_content(std::string_view text) {
    return fmt::format("{:016x}", core::hash64(fmt::format("{} {}", product_version(), text)));
}

SweptScenario swept(scenario::Scenario scenario, std::string name, std::string replay) {
    SweptScenario swept{.name = std::move(name), .replay = std::move(replay)};
    for (std::size_t i = 0; i < scenario.faults.size(); ++i)
        swept.faults.push_back(fmt::format("{} {}", i, name_of(scenario.faults[i].action)));
    scenario.seed = 0;  // every seed is the same scenario
    std::string text = to_yaml(scenario);
    for (const auto& [variant, other] : scenario.others.by_variant) text += to_yaml(*other);
    swept.content = sweep_content(text);
    swept.with_seed = [scenario = std::move(scenario)](std::uint64_t seed) {
        scenario::Scenario own = scenario;
        own.seed = seed;
        return own;
    };
    return swept;
}

SweptScenario swept_ordinary(std::string replay) {
    SweptScenario swept{.name = "random", .replay = std::move(replay)};
    // The content identifies the generator, so that results of different ones are never added up.
    // One scenario would not do: most changes to the generator leave it as it is.
    constexpr std::uint64_t sample_size = 500;
    std::string sample;
    for (std::uint64_t seed = 1; seed <= sample_size; ++seed) sample += ordinary_scenario(seed);
    swept.content = sweep_content(sample);
    // The largest that are drawn take a hundredth of it.
    swept.inputs_max = 20'000'000;
    swept.with_seed = [](std::uint64_t seed) -> std::expected<scenario::Scenario, std::string> {
        auto loaded = scenario::load(ordinary_scenario(seed), fmt::format("random-{}", seed));
        if (!loaded) return std::unexpected(loaded.error().lines().front());
        return std::move(*loaded);
    };
    return swept;
}

bool has_failed_sends(const Report& report) {
    return report.counts.alarms > 0 ||
           std::ranges::any_of(report.effects, [](const EffectEntry& effect) {
               return effect.sum[RecordEnd::failed].count +
                          effect.sum[RecordEnd::abort_forced].count +
                          effect.sum[RecordEnd::ignored].count >
                      0;
           });
}

RunOutcome outcome_of(const Report& report) {
    RunOutcome outcome{.seed = report.seed, .coverage = coverage_of(report)};
    for (const FaultRow& fault : report.faults) outcome.struck.push_back(!fault.vacuous());
    switch (report.verdict) {
        case RunVerdict::as_expected: break;
        case RunVerdict::vacuous: outcome.fate = Fate::idle_fault; break;
        case RunVerdict::inconclusive:
            outcome.fate = Fate::inconclusive;
            explain_unjudged(report, outcome);
            break;
        case RunVerdict::not_as_expected:
            outcome.fate = Fate::not_as_expected;
            explain_checks(report, outcome);
            break;
        case RunVerdict::invariant_broken:
            outcome.fate = Fate::invariant_broken;
            explain_invariants(report, outcome);
            break;
        case RunVerdict::incomplete:
            outcome.fate = Fate::not_as_expected;
            outcome.what = "the run does not finish";
            break;
    }
    return outcome;
}

RunOutcome outcome_of(Run& run, const CauseLanguage& language) {
    // Every worker may hold a trace at the same time, and that of a longer run takes gigabytes.
    constexpr std::uint64_t traced_inputs_max = 1'000'000;
    if (const std::size_t colon = run.error().find(": "); colon != std::string::npos)
        return failed_run(run.scenario().seed, run.error().substr(0, colon),
                          run.error().substr(colon + 2));
    const Report report = run.report();
    RunOutcome outcome = outcome_of(report);
    if (report.verdict == RunVerdict::incomplete)
        outcome.example = fmt::format("stopped after {} inputs, at {} s of virtual time",
                                      run.inputs(), run.now().ns / 1'000'000'000);
    const bool is_harmed = report.verdict == RunVerdict::not_as_expected ||
                           report.verdict == RunVerdict::invariant_broken;
    if (language && is_harmed && run.inputs() <= traced_inputs_max)
        outcome.cause = cause_of_failure(run.scenario(), *language);
    return outcome;
}

RunOutcome judge_run(const SweptScenario& scenario, std::uint64_t seed) {
    if (scenario.judge) return scenario.judge(seed, scenario.cause_language);
    auto own = scenario.with_seed(seed);
    if (!own) return failed_run(seed, "invalid scenario", own.error());
    Run run(std::move(*own), {.record = false});
    run.finish([&] { return scenario.inputs_max == 0 || run.inputs() < scenario.inputs_max; });
    RunOutcome outcome = outcome_of(run, scenario.cause_language);
    if (scenario.faults.empty()) outcome.struck.clear();
    return outcome;
}

ScenarioTally& tally_of(const SweptScenario& scenario, Tally& tally) {
    if (ScenarioTally* found = tally.find(scenario.name)) return *found;
    ScenarioTally fresh{.name = scenario.name,
                        .replay = scenario.replay,
                        .content = scenario.content,
                        .search = scenario.search};
    for (const std::string& fault : scenario.faults) fresh.faults.push_back({fault, 0});
    return tally.scenarios.emplace_back(std::move(fresh));
}

void sweep(const std::vector<SweptScenario>& scenarios, SeedRange seeds, int workers, Tally& tally,
           const std::function<bool(const SweepProgress&)>& go_on) {
    std::vector<Stretch> stretches;
    std::uint64_t total = 0;
    for (std::size_t i = 0; i < scenarios.size(); ++i) {
        const SweptScenario& own = scenarios[i];
        const ScenarioTally& before = tally_of(own, tally);
        ASSERT(before.content == own.content, "the tally of another scenario is continued");
        if (seeds.count() == 0) continue;
        for (const SeedRange& range : before.seeds.missing(seeds)) {
            stretches.push_back({i, range.first, total});
            total += range.count();
        }
    }
    const auto place_of = [&](std::uint64_t piece) {
        const auto next = std::ranges::upper_bound(stretches, piece, {}, &Stretch::before);
        const Stretch& stretch = *std::prev(next);
        return std::pair(stretch.scenario, stretch.first + piece - stretch.before);
    };
    SweepProgress progress{.total = total, .tally = tally};
    const auto work = [&](std::uint64_t piece) {
        const auto [which, seed] = place_of(piece);
        return pack(judge_run(scenarios[which], seed));
    };
    do_apart(total, workers, work, [&](const PieceDone* done) {
        progress.scenario = nullptr;
        progress.outcome = nullptr;
        if (done == nullptr) return go_on(progress);
        const auto [which, seed] = place_of(done->piece);
        const RunOutcome outcome = unpack(seed, *done);
        tally.find(scenarios[which].name)->add(outcome);
        ++progress.done;
        progress.scenario = &scenarios[which];
        progress.outcome = &outcome;
        return go_on(progress);
    });
}

}  // namespace brokerscope::sim
