#include "sim/search/tally.h"

#include "core/base/printable.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>

namespace brokerscope::sim {

namespace {

std::string count_of(std::uint64_t count, std::string_view what) {
    return fmt::format("{} {}{}", count, what, count == 1 ? "" : "s");
}

std::string words_of(const std::vector<std::uint64_t>& seeds, std::uint64_t runs) {
    return fmt::format("{} {}{}", runs == 1 ? "seed" : "seeds", fmt::join(seeds, ", "),
                       runs > seeds.size() ? " …" : "");
}

/// Findings, the most frequent first.
std::vector<const std::pair<const std::string, Finding>*> by_weight(const ScenarioTally& tally) {
    std::vector<const std::pair<const std::string, Finding>*> list;
    for (const auto& entry : tally.findings) list.push_back(&entry);
    std::ranges::stable_sort(list, [](const auto* one, const auto* other) {
        return std::pair(one->second.fate, one->second.runs) >
               std::pair(other->second.fate, other->second.runs);
    });
    return list;
}

std::string escaped(std::string_view text) {
    std::string valid = core::printable_lines(text);
    // U+FFFE and U+FFFF are valid UTF-8, but XML forbids them.
    for (const std::string_view forbidden : {"\xef\xbf\xbe", "\xef\xbf\xbf"})
        for (std::size_t at = 0; (at = valid.find(forbidden, at)) != std::string::npos;)
            valid.replace(at, forbidden.size(), "\xef\xbf\xbd");
    std::string escaped;
    for (const char c : valid) {
        switch (c) {
            case '&': escaped += "&amp;"; break;
            case '<': escaped += "&lt;"; break;
            case '>': escaped += "&gt;"; break;
            case '"': escaped += "&quot;"; break;
            default: escaped += c;
        }
    }
    return escaped;
}

std::string explain(const ScenarioTally& tally) {
    std::string text;
    for (const auto* entry : by_weight(tally)) {
        const auto& [what, finding] = *entry;
        text += fmt::format("    {}  {}, {}\n", core::printable(what),
                            count_of(finding.runs, "run"), words_of(finding.seeds, finding.runs));
        if (!finding.example.empty() && finding.example != what)
            text += fmt::format("      {}\n", core::printable(finding.example));
        text += fmt::format("      {}\n", core::printable(tally.replay_of(finding.seeds.front())));
    }
    if (tally.verdict() == SweepVerdict::vacuous)
        for (const SweptFault& fault : tally.faults)
            if (fault.struck_in == 0)
                text += fmt::format("    fault {} had no effect with any seed\n",
                                    core::printable(fault.name));
    return text;
}

constexpr std::string_view fault_recipe =
    "To add random faults, see \"Random faults in your own scenario\" in docs/sweep.md.";

bool tried_no_fault(const ScenarioTally& tally) {
    return tally.coverage.runs > 0 && tally.coverage.without_faults == tally.coverage.runs;
}

/// Checks with equal counts share a row. The most often guaranteed come first.
std::string enforcement_table(const SweepCoverage& coverage) {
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
    std::string text = "  guaranteed  not judged  check\n";
    for (const auto& [enforcement, lines] : rows)
        text += fmt::format("  {:>10}  {:>10}  {}\n", enforcement.guaranteed,
                            enforcement.not_judged, fmt::join(lines, "\n" + std::string(26, ' ')));
    return text;
}

std::string describe_coverage(const ScenarioTally& tally, bool with_table) {
    const SweepCoverage& coverage = tally.coverage;
    if (coverage.runs == 0) return "";
    std::string text;
    if (with_table && coverage.runs != tally.seeds.count())
        text += fmt::format("  The following counts cover only {} of the {}.\n", coverage.runs,
                            count_of(tally.seeds.count(), "run"));
    if (with_table) text += enforcement_table(coverage);
    if (tried_no_fault(tally))
        return text +
               fmt::format("  No fault was tried: seeds do not add faults to a scenario.\n  {}\n",
                           fault_recipe);
    return text + fmt::format("  A fault had no effect in {} of {} ({:.1f}%).\n",
                              coverage.with_idle_fault, count_of(coverage.runs, "run"),
                              100.0 * static_cast<double>(coverage.with_idle_fault) /
                                  static_cast<double>(coverage.runs));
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
        sentences.push_back(fmt::format(
            "{} {} of {} {} missing or unfinished: no results for {} {}",
            is_one ? "shard" : "shards", shards.text(), split.shards, is_one ? "is" : "are",
            seeds.count() == 1 ? "seed" : "seeds", seeds.text()));
    }
    return sentences;
}

std::string to_text(const Tally& tally, bool colour, bool verbose) {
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
        text += fmt::format("{}  {}, seeds {}\n", core::printable(scenario.name),
                            count_of(scenario.seeds.count(), "run"), scenario.seeds.text());
        for (std::size_t i = 0; i < fate_names.size(); ++i)
            if (scenario.fates[i] > 0)
                text += fmt::format("  {:<17} {:>8}\n", fate_names[i], scenario.fates[i]);
        text += explain(scenario);
        text += describe_coverage(scenario, tally.scenarios.size() == 1 || verbose);
    }
    const auto well = std::ranges::count_if(tally.scenarios, passes);
    if (tally.scenarios.size() > 1)
        text += fmt::format("{} of {} scenarios as expected, {}\n", well, tally.scenarios.size(),
                            count_of(tally.runs(), "run"));
    const auto faultless = std::ranges::count_if(tally.scenarios, tried_no_fault);
    if (tally.scenarios.size() > 1 && faultless > 0)
        text += fmt::format("No fault was tried in {} of them. {}\n", faultless, fault_recipe);
    return text + fmt::format("verdict: {}\n", painted(tally.verdict()));
}

std::string to_junit(const Tally& tally) {
    std::size_t failures = 0;
    std::string cases;
    for (const ScenarioTally& scenario : tally.scenarios) {
        const SweepVerdict verdict = scenario.verdict();
        const std::string head =
            fmt::format("  <testcase classname=\"brokerscope.sweep\" name=\"{}\"",
                        escaped(core::printable(scenario.name)));
        const bool lacks_shards = tally.lacks_shards(scenario);
        if (verdict == SweepVerdict::as_expected && !lacks_shards) {
            cases += head + "/>\n";
            continue;
        }
        ++failures;
        std::string details = explain(scenario);
        if (lacks_shards)
            for (const std::string& missing : describe_missing_shards(scenario))
                details += fmt::format("    {}\n", missing);
        cases += fmt::format(
            "{}>\n    <failure type=\"{}\" message=\"{} of {}\">{}</failure>\n  "
            "</testcase>\n",
            head, verdict_name(verdict, lacks_shards), scenario.failures(),
            count_of(scenario.seeds.count(), "run"), escaped(details));
    }
    return fmt::format(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
        "<testsuite name=\"brokerscope sweep\" tests=\"{}\" failures=\"{}\">\n{}"
        "</testsuite>\n",
        tally.scenarios.size(), failures, cases);
}

}  // namespace brokerscope::sim
