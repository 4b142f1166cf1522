#include "sim/language/speech.h"
#include "sim/search/sweep/tally.h"

#include "core/base/printable.h"
#include "sim/judge/metrics/rare_states.h"
#include "sim/language/plural.h"
#include "sim/language/xml_text.h"
#include "sim/scenario/check_table.h"
#include "sim/search/sweep/cause_text.h"
#include "sim/search/sweep/search_coverage.h"
#include "sim/search/sweep/step_kinds.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <ranges>
#include <utility>

namespace brokerscope::sim {

namespace {

std::string reason_text(const RunsWithReason& row, const Speech& say) {
    return core::printable(in_words(Promise{.because = row.because}, say.language()));
}

std::string runs_text(std::uint64_t count, const Speech& say) {
    return with_count(say, msgs("{n} run", "{n} runs"), static_cast<std::int64_t>(count));
}

std::string faults_text(std::uint64_t count, const Speech& say) {
    return with_count(say, msgs("{n} fault", "{n} faults"), static_cast<std::int64_t>(count));
}

std::string words_of(const std::vector<std::uint64_t>& seeds, std::uint64_t runs,
                     const Speech& say) {
    return fmt::format("{} {}{}", say(runs == 1 ? msg("seed") : msg("seeds")),
                       fmt::join(seeds, ", "), runs > seeds.size() ? " …" : "");
}

/// Findings, the most frequent first.
std::vector<const std::pair<const std::string, Finding>*> by_weight(const ScenarioTally& tally) {
    std::vector<const std::pair<const std::string, Finding>*> list;
    list.reserve(tally.findings.size());
    for (const auto& entry : tally.findings) list.push_back(&entry);
    std::ranges::stable_sort(list, [](const auto* one, const auto* other) {
        return std::pair(one->second.fate, one->second.runs) >
               std::pair(other->second.fate, other->second.runs);
    });
    return list;
}

/// Entries of `expect` that accept any number, for checks that spaces separate.
std::string unlimited(std::string_view checks) {
    std::string text;
    for (const auto check : std::views::split(checks, ' '))
        text += fmt::format(R"({}{}: ">= 0")", text.empty() ? "" : ", ",
                            std::string_view(check.begin(), check.end()));
    return text;
}

/// One line for each guarantee of a search.
std::string describe_results(const ScenarioTally& tally, const Speech& say) {
    std::string text;
    const std::uint64_t runs = tally.seeds.count();
    std::vector<std::string> accepted;
    for (const std::string& name : tally.search.expected)
        if (tally.coverage.allowed.contains(name)) accepted.push_back(core::printable(name));
    for (const SearchedGuarantee& one : tally.search.guarantees) {
        const std::string title = core::printable(one.title());
        const auto open = tally.coverage.left_open.find(one.title());
        const SearchResult result = tally.result_of(one);
        if (result == SearchResult::holds && !accepted.empty())
            text += say("  {0} holds, except for what the scenario expects of {1}.\n", title,
                        fmt::format("{}", fmt::join(accepted, ", ")));
        else if (result == SearchResult::holds)
            text += say("  {} holds.\n", title);
        else if (result == SearchResult::broken)
            text += say("  {0} is broken in {1} of {2}.\n", title,
                        tally.coverage.broken.at(one.title()).runs, runs_text(runs, say));
        else if (open != tally.coverage.left_open.end())
            text += say("  {0} is not ensured: it could not be judged in {1} of {2}.\n", title,
                        open->second.runs, runs_text(runs, say));
        else if (!one.because.empty())
            text +=
                say("  {0} is not ensured: no run broke it, but {1}.\n"
                    "    To accept that, add {2} to expect.\n",
                    title,
                    core::printable(
                        in_words({.because = one.because, .subject = one.subject}, say.language())),
                    core::printable(unlimited(one.accepted_by)));
    }
    if (tally.coverage.with_failed_sends > 0)
        text += say("  Sends failed in {0} of {1}.\n", tally.coverage.with_failed_sends,
                    runs_text(runs, say));
    else if (!tally.search.guarantees.empty())
        text += say("  No send failed.\n");
    return text;
}

/// How many runs failed, unless the result of a guarantee says so.
std::string describe_failures(const ScenarioTally& tally, const Speech& say) {
    const std::uint64_t failures = tally.failures();
    const bool is_said = std::ranges::any_of(tally.search.guarantees, [&](const auto& one) {
        const auto broken = tally.coverage.broken.find(one.title());
        return failures == (broken == tally.coverage.broken.end() ? 0 : broken->second.runs);
    });
    if (is_said) return "";
    if (failures == 0) return say("  No run failed.\n");
    return with_count(say,
                      msgs("  {failed} of {n} run failed.\n", "  {failed} of {n} runs failed.\n"),
                      static_cast<std::int64_t>(tally.seeds.count()),
                      {{"failed", static_cast<std::int64_t>(failures)}});
}

/// The failures by the checks that they broke.
std::string describe_findings(const ScenarioTally& tally, const Speech& say) {
    std::string text;
    for (const auto* entry : by_weight(tally)) {
        const auto& [what, finding] = *entry;
        text += fmt::format("    {}  {}, {}\n", core::printable(what), runs_text(finding.runs, say),
                            words_of(finding.seeds, finding.runs, say));
        if (!finding.example.empty() && finding.example != what)
            text += fmt::format("      {}\n", core::printable(finding.example));
        text += fmt::format("      {}\n", core::printable(tally.replay_of(finding.seeds.front())));
        if (!finding.saved.empty())
            text += say("      minimized: {}\n", core::printable(finding.saved));
    }
    return text;
}

std::string explain(const ScenarioTally& tally, bool verbose, const Speech& say) {
    std::string text =
        describe_failures(tally, say) + describe_results(tally, say) + describe_causes(tally, say);
    if (verbose || tally.causes.empty()) text += describe_findings(tally, say);
    if (tally.verdict() != SweepVerdict::vacuous) return text;
    if (tally.added_no_fault())
        text += say("    no fault was added, so these runs tested no failure\n");
    for (const SweptFault& fault : tally.faults)
        if (fault.struck_in == 0)
            text += say("    fault {} had no effect with any seed\n", core::printable(fault.name));
    return text;
}

std::string fault_recipe(const Speech& say) {
    return say(
        "To search for failures, add --faults one-broker,network,clients (docs/guides/search.md).");
}

bool tried_no_fault(const ScenarioTally& tally) {
    return tally.search.models.empty() && tally.coverage.runs > 0 &&
           tally.coverage.without_faults == tally.coverage.runs;
}

/// Checks with equal counts share a row. The most often guaranteed come first.
std::string enforcement_table(const SweepCoverage& coverage, const Speech& say) {
    constexpr std::size_t names_width = 72;
    std::map<Enforcement, std::vector<std::string>, std::greater<>> rows;
    for (const auto& [check, enforcement] : coverage.checks) {
        std::vector<std::string>& lines = rows[enforcement];
        const std::string name = core::printable(check);
        if (!lines.empty()) lines.back() += ',';
        if (lines.empty() || lines.back().size() + name.size() >= names_width)
            lines.push_back(name);
        else
            lines.back() += ' ' + name;
    }
    std::string text = say("  guaranteed  not judged  check\n");
    for (const auto& [enforcement, lines] : rows)
        text += fmt::format("  {:>10}  {:>10}  {}\n", enforcement.guaranteed,
                            enforcement.not_judged, fmt::join(lines, "\n" + std::string(26, ' ')));
    return text;
}

/// `heading`, and the counts after it on as many lines as they need.
std::string count_lines(const std::string& heading,
                        const std::map<std::string, std::uint64_t>& counts) {
    constexpr std::size_t width = 100;
    std::string text, line = heading;
    for (const auto& [name, count] : counts) {
        const std::string item = fmt::format(" {} {},", core::printable(name), count);
        if (line.size() + item.size() > width) text += std::exchange(line, "     ") + '\n';
        line += item;
    }
    line.back() = '\n';
    return text + line;
}

/// Kinds of step that never occurred are listed too: a pass says nothing about them.
std::string describe_kinds_of_step(const FaultsTried& tried, const Speech& say) {
    std::vector<std::string> hit, missed;
    for (const KindOfStep& kind : kinds_of_step) {
        const bool is_hit = std::ranges::any_of(
            tried.by_step, [&](const auto& step) { return kind.has(step.first); });
        (is_hit ? hit : missed).push_back(say(kind.name));
    }
    const auto list = [&](const std::vector<std::string>& names) {
        return names.empty() ? say("none") : fmt::format("{}", fmt::join(names, say(", ")));
    };
    return say("  Kinds of step hit: {}; not hit: {}\n", list(hit), list(missed));
}

std::string describe_search_in_detail(const ScenarioTally& tally, const Speech& say) {
    const FaultsTried& tried = tally.coverage.tried;
    const FaultSearchPlan& search = tally.search;
    std::string text;
    if (tried.runs_with_faults > 0) {
        text = say("  Added {0} in {1} of {2}.\n", faults_text(tried.faults(), say),
                   tried.runs_with_faults, runs_text(tried.runs, say));
        text += count_lines(say("    by kind:"), tried.by_kind);
        if (!tried.by_step.empty()) text += count_lines(say("    by step:"), tried.by_step);
    }
    const auto list_untried = [&](const std::string& heading, std::vector<std::string> names,
                                  const std::map<std::string, std::uint64_t>& counts) {
        std::erase_if(names, [&](const std::string& name) { return counts.contains(name); });
        if (!names.empty())
            text += heading + core::printable(fmt::format("{}", fmt::join(names, ", "))) + '\n';
    };
    list_untried(say("  Steps without a fault: "), search.steps, tried.by_step);
    return text + describe_kinds_of_step(tried, say);
}

/// What a fault search has tried, and what it has not.
std::string describe_search(const ScenarioTally& tally, bool verbose, const Speech& say) {
    const FaultSearchPlan& search = tally.search;
    // A result of an earlier release has only the details.
    std::string text =
        verbose || search.default_seeds == 0 ? describe_search_in_detail(tally, say) : "";
    for (const std::string& sentence : coverage_sentences(tally, say.language()))
        text += "  " + core::printable(sentence) + '\n';
    const std::uint64_t last = std::max(search.default_seeds, search.aimed_seeds);
    if (last > 0 && !tally.seeds.missing({1, last}).empty())
        text += say("  For the whole search, run seeds 1..{}.\n", last);
    return text;
}

std::string describe_rare_states(const SweepCoverage& coverage, const Speech& say) {
    if (coverage.rare_states.empty()) return "";
    const std::array<std::string, RareStates::all.size()> descriptions{
        say("two controllers believe that they lead"),
        say("a controller election with metadata in flight"),
        say("a lagging voter fetches a snapshot"), say("a leader changes during a reassignment")};
    std::string text = say("  Runs that reached a rare state:\n");
    for (std::size_t i = 0; i < descriptions.size(); ++i) {
        const auto found = coverage.rare_states.find(std::string(RareStates::all[i]));
        text +=
            fmt::format("  {:>10}  {}\n", found == coverage.rare_states.end() ? 0 : found->second,
                        descriptions[i]);
    }
    return text;
}

/// Violations that did not fail their runs, in the order of a report.
std::string describe_allowed(const SweepCoverage& coverage, bool verbose, const Speech& say) {
    std::string text;
    for (const CheckInfo& check : check_table) {
        const auto found = coverage.allowed.find(std::string(check.name));
        if (found == coverage.allowed.end()) continue;
        const RunsWithReason& row = found->second;
        text += !verbose
                    ? say("  Allowed in {0}: {1}.\n", runs_text(row.runs, say), check.counts)
                    : say("  allowed: {0} in {1} of {2} ({3})\n      first with seed {4}: {5}\n",
                          check.name, row.runs, runs_text(coverage.runs, say), check.counts,
                          row.first_seed, reason_text(row, say));
    }
    return text;
}

/// The rest of the verdict's line: the expected checks that could only have held by luck. A search
/// has a result for those instead.
std::string describe_unguaranteed(const Tally& tally, const Speech& say) {
    std::string text;
    std::size_t more = 0;
    for (const ScenarioTally& scenario : tally.scenarios) {
        std::map<std::string, std::vector<std::string>> by_reason;
        for (const auto& [check, row] : scenario.coverage.unguaranteed)
            if (row.runs == scenario.coverage.runs && scenario.search.guarantees.empty())
                by_reason[reason_text(row, say)].push_back(core::printable(check));
        if (!text.empty()) {
            if (!by_reason.empty()) ++more;
            continue;
        }
        const std::string where =
            tally.scenarios.size() == 1 ? "" : say(" of {}", core::printable(scenario.name));
        for (const auto& [reason, checks] : by_reason)
            text += say("; {0} {1} guaranteed in no run{2}: {3}",
                        fmt::format("{}", fmt::join(checks, ", ")),
                        checks.size() == 1 ? "was" : "were", where, reason);
    }
    if (more > 0) text += say("; likewise in {} of the other scenarios", more);
    return text;
}

std::string describe_coverage(const ScenarioTally& tally, bool is_alone, bool verbose,
                              const Speech& say) {
    const SweepCoverage& coverage = tally.coverage;
    if (coverage.runs == 0) return "";
    std::string text;
    if ((is_alone || verbose) && coverage.runs != tally.seeds.count())
        text += say("  The following counts cover only {0} of the {1}.\n", coverage.runs,
                    runs_text(tally.seeds.count(), say));
    if (verbose) text += enforcement_table(coverage, say) + describe_rare_states(coverage, say);
    if (tried_no_fault(tally))
        return text + say("  No fault was tried: seeds do not add faults to a scenario.\n  {}\n",
                          fault_recipe(say));
    if ((verbose || coverage.with_idle_fault > 0) &&
        (tally.search.models.empty() || !tally.faults.empty()))
        text += say("  A fault had no effect in {0} of {1} ({2:.1f}%).\n", coverage.with_idle_fault,
                    runs_text(coverage.runs, say),
                    100.0 * static_cast<double>(coverage.with_idle_fault) /
                        static_cast<double>(coverage.runs));
    return tally.search.models.empty() ? text : text + describe_search(tally, verbose, say);
}

/// The last lines for a sweep of several scenarios, of which `passed` are as expected.
std::string describe_totals(const Tally& tally, std::ptrdiff_t passed, const Speech& say) {
    std::string text = say("{0} of {1} scenarios as expected, {2}\n", passed,
                           tally.scenarios.size(), runs_text(tally.runs(), say));
    FaultsTried tried;
    for (const ScenarioTally& scenario : tally.scenarios) tried.add(scenario.coverage.tried);
    if (tried.runs > 0)
        text += say("Added {0} in {1}; --verbose lists them.\n", faults_text(tried.faults(), say),
                    runs_text(tried.runs_with_faults, say));
    if (const auto harmed = std::ranges::count_if(
            tally.scenarios,
            [](const ScenarioTally& one) { return !one.coverage.allowed.empty(); });
        harmed > 0)
        text += say("{} of them had violations that Kafka allows; --verbose lists them.\n", harmed);
    if (const auto faultless = std::ranges::count_if(tally.scenarios, tried_no_fault);
        faultless > 0)
        text += say("No fault was tried in {} of them. {}\n", faultless, fault_recipe(say));
    return text;
}

}  // namespace

std::vector<std::string> describe_missing_shards(const ScenarioTally& tally) {
    std::vector<std::string> sentences;
    for (const SeedSplit& split : tally.unfinished_splits()) {
        SeedSet seeds, shards;
        for (const SeedRange& range : tally.seeds.missing(split.seeds)) {
            seeds.add(range);
            shards.add({shard_of(range.first, split.seeds, split.shards),
                        shard_of(range.last, split.seeds, split.shards)});
        }
        const bool is_one = shards.count() == 1;
        sentences.push_back(
            fmt::format("{} unfinished: no results for {} {}",
                        split.shards == 1
                            ? "the sweep is"
                            : fmt::format("{} {} of {} {} missing or", is_one ? "shard" : "shards",
                                          shards.text(), split.shards, is_one ? "is" : "are"),
                        seeds.count() == 1 ? "seed" : "seeds", seeds.text()));
    }
    return sentences;
}

std::string to_text(const Tally& tally, bool colour, bool verbose, std::string_view language) {
    const Speech say(language);
    const auto passes = [&](const ScenarioTally& scenario) {
        return scenario.verdict() == SweepVerdict::as_expected && !tally.lacks_shards(scenario);
    };
    const auto painted = [&](SweepVerdict verdict) {
        const bool is_well = verdict == SweepVerdict::as_expected && !tally.lacks_shards();
        const std::string_view name = verdict_name(verdict, tally.lacks_shards());
        return colour ? fmt::format("\x1b[{}m{}\x1b[0m", is_well ? 32 : 31, name)
                      : std::string(name);
    };
    std::string text;
    for (const ScenarioTally& scenario : tally.scenarios) {
        if (passes(scenario) && tally.scenarios.size() > 1 && !verbose) continue;
        text += say("{}  {}, seeds {}\n", core::printable(scenario.name),
                    runs_text(scenario.seeds.count(), say), scenario.seeds.text());
        for (std::size_t i = 0; i < fate_names.size(); ++i)
            if (verbose && scenario.fates[i] > 0)
                text += fmt::format("  {:<17} {:>8}\n", fate_names[i], scenario.fates[i]);
        text += explain(scenario, verbose, say) + describe_allowed(scenario.coverage, verbose, say);
        text += describe_coverage(scenario, tally.scenarios.size() == 1, verbose, say);
    }
    if (tally.scenarios.size() > 1)
        text += describe_totals(tally, std::ranges::count_if(tally.scenarios, passes), say);
    return text +
           say("verdict: {}{}\n", painted(tally.verdict()), describe_unguaranteed(tally, say));
}

std::string to_junit(const Tally& tally) {
    std::size_t failures = 0;
    std::string cases;
    for (const ScenarioTally& scenario : tally.scenarios) {
        const SweepVerdict verdict = scenario.verdict();
        const std::string head =
            fmt::format("  <testcase classname=\"brokerscope.sweep\" name=\"{}\"",
                        junit_text(core::printable(scenario.name)));
        const bool lacks_shards = tally.lacks_shards(scenario);
        if (verdict == SweepVerdict::as_expected && !lacks_shards) {
            cases += head + "/>\n";
            continue;
        }
        ++failures;
        std::string details = explain(scenario, true, Speech("en"));
        if (lacks_shards)
            for (const std::string& missing : describe_missing_shards(scenario))
                details += fmt::format("    {}\n", missing);
        cases += fmt::format(
            "{}>\n    <failure type=\"{}\" message=\"{} of {}\">{}</failure>\n  "
            "</testcase>\n",
            head, verdict_name(verdict, lacks_shards), scenario.failures(),
            runs_text(scenario.seeds.count(), Speech("en")), junit_text(details));
    }
    return fmt::format(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
        "<testsuite name=\"brokerscope sweep\" tests=\"{}\" failures=\"{}\">\n{}"
        "</testsuite>\n",
        tally.scenarios.size(), failures, cases);
}

}  // namespace brokerscope::sim
