#include "sim/experiment/sweep/tally.h"

#include "core/base/printable.h"
#include "sim/experiment/sweep/search_coverage.h"
#include "sim/experiment/sweep/step_kinds.h"
#include "sim/judge/metrics/rare_states.h"
#include "sim/scenario/check_table.h"
#include "sim/tell/report/junit_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <utility>

namespace brokerscope::sim {

namespace {

/// Chooses between the English and the Chinese wording.
struct SweepWords {
    bool is_chinese = false;

    template <class... Values>
    std::string operator()(std::string_view english, std::string_view chinese,
                           const Values&... values) const {
        return fmt::format(fmt::runtime(is_chinese ? chinese : english), values...);
    }
    std::string reason(const RunsWithReason& row) const {
        return core::printable(in_words(Promise{.because = row.because}, is_chinese ? "zh" : "en"));
    }
    std::string runs(std::uint64_t count) const {
        return (*this)(count == 1 ? "{} run" : "{} runs", "{} 次运行", count);
    }
    std::string faults(std::uint64_t count) const {
        return (*this)(count == 1 ? "{} fault" : "{} faults", "{} 个故障", count);
    }
};

std::string words_of(const std::vector<std::uint64_t>& seeds, std::uint64_t runs, SweepWords say) {
    return fmt::format("{} {}{}", say(runs == 1 ? "seed" : "seeds", "种子"), fmt::join(seeds, ", "),
                       runs > seeds.size() ? " …" : "");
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

std::string explain(const ScenarioTally& tally, SweepWords say) {
    std::string text;
    for (const auto* entry : by_weight(tally)) {
        const auto& [what, finding] = *entry;
        text += fmt::format("    {}  {}, {}\n", core::printable(what), say.runs(finding.runs),
                            words_of(finding.seeds, finding.runs, say));
        if (!finding.example.empty() && finding.example != what)
            text += fmt::format("      {}\n", core::printable(finding.example));
        text += fmt::format("      {}\n", core::printable(tally.replay_of(finding.seeds.front())));
        if (!finding.saved.empty())
            text += say("      minimized: {}\n", "      最小场景：{}\n",
                        core::printable(finding.saved));
    }
    if (tally.verdict() != SweepVerdict::vacuous) return text;
    if (tally.added_no_fault())
        text += say("    no fault was added, so these runs tested no failure\n",
                    "    没有注入任何故障，这些运行没有测试到故障\n");
    for (const SweptFault& fault : tally.faults)
        if (fault.struck_in == 0)
            text += say("    fault {} had no effect with any seed\n",
                        "    故障 {} 在所有种子下都没有产生影响\n", core::printable(fault.name));
    return text;
}

std::string fault_recipe(SweepWords say) {
    return say(
        "To search for failures, add --faults one-broker,network,clients (docs/guides/search.md).",
        "要搜索故障，请加上 --faults one-broker,network,clients（见 docs/guides/search.md）。");
}

bool tried_no_fault(const ScenarioTally& tally) {
    return tally.search.models.empty() && tally.coverage.runs > 0 &&
           tally.coverage.without_faults == tally.coverage.runs;
}

/// Checks with equal counts share a row. The most often guaranteed come first.
std::string enforcement_table(const SweepCoverage& coverage, SweepWords say) {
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
    std::string text = say("  guaranteed  not judged  check\n", "      有保证    无法判定  检查\n");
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
std::string describe_kinds_of_step(const FaultsTried& tried, SweepWords say) {
    std::vector<std::string> hit, missed;
    for (const KindOfStep& kind : kinds_of_step) {
        const bool is_hit = std::ranges::any_of(
            tried.by_step, [&](const auto& step) { return kind.has(step.first); });
        (is_hit ? hit : missed).push_back(say(kind.english, kind.chinese));
    }
    const auto list = [&](const std::vector<std::string>& names) {
        return names.empty() ? say("none", "无")
                             : fmt::format("{}", fmt::join(names, say(", ", "、")));
    };
    return say("  Kinds of step hit: {}; not hit: {}\n", "  命中的步骤类别：{}；未命中：{}\n",
               list(hit), list(missed));
}

std::string describe_search_in_detail(const ScenarioTally& tally, SweepWords say) {
    const FaultsTried& tried = tally.coverage.tried;
    const FaultSearchPlan& search = tally.search;
    std::string text;
    if (tried.runs_with_faults > 0) {
        text = say("  Added {0} in {1} of {2}.\n", "  在 {2}中的 {1} 次里注入了 {0}。\n",
                   say.faults(tried.faults()), tried.runs_with_faults, say.runs(tried.runs));
        text += count_lines(say("    by kind:", "    按类型："), tried.by_kind);
        if (!tried.by_step.empty())
            text += count_lines(say("    by step:", "    按步骤："), tried.by_step);
    }
    const auto list_untried = [&](const std::string& heading, std::vector<std::string> names,
                                  const std::map<std::string, std::uint64_t>& counts) {
        std::erase_if(names, [&](const std::string& name) { return counts.contains(name); });
        if (!names.empty())
            text += heading + core::printable(fmt::format("{}", fmt::join(names, ", "))) + '\n';
    };
    list_untried(say("  Steps without a fault: ", "  没有注入故障的步骤："), search.steps,
                 tried.by_step);
    return text + describe_kinds_of_step(tried, say);
}

/// What a fault search has tried, and what it has not.
std::string describe_search(const ScenarioTally& tally, bool verbose, SweepWords say) {
    const FaultSearchPlan& search = tally.search;
    // A result of an earlier release has only the details.
    std::string text =
        verbose || search.default_seeds == 0 ? describe_search_in_detail(tally, say) : "";
    for (const std::string& sentence : coverage_sentences(tally, say.is_chinese ? "zh" : "en"))
        text += "  " + core::printable(sentence) + '\n';
    const std::uint64_t last = std::max(search.default_seeds, search.aimed_seeds);
    if (last > 0 && !tally.seeds.missing({1, last}).empty())
        text += say("  For the whole search, run seeds 1..{}.\n",
                    "  要完成整个搜索，请运行种子 1..{}。\n", last);
    return text;
}

std::string describe_rare_states(const SweepCoverage& coverage, SweepWords say) {
    if (coverage.rare_states.empty()) return "";
    const std::array<std::string, RareStates::all.size()> descriptions{
        say("two controllers believe that they lead", "两个控制器都认为自己是 leader"),
        say("a controller election with metadata in flight", "元数据尚未提交时发生控制器选举"),
        say("a lagging voter fetches a snapshot", "落后的投票者拉取快照"),
        say("a leader changes during a reassignment", "分区迁移期间更换 leader")};
    std::string text = say("  Runs that reached a rare state:\n", "  到达罕见状态的运行次数：\n");
    for (std::size_t i = 0; i < descriptions.size(); ++i) {
        const auto found = coverage.rare_states.find(std::string(RareStates::all[i]));
        text +=
            fmt::format("  {:>10}  {}\n", found == coverage.rare_states.end() ? 0 : found->second,
                        descriptions[i]);
    }
    return text;
}

/// Violations that did not fail their runs, in the order of a report.
std::string describe_allowed(const SweepCoverage& coverage, SweepWords say) {
    std::string text;
    for (const CheckInfo& check : check_table) {
        const auto found = coverage.allowed.find(std::string(check.name));
        if (found == coverage.allowed.end()) continue;
        const RunsWithReason& row = found->second;
        text +=
            say("  allowed: {0} in {1} of {2} ({3})\n      first with seed {4}: {5}\n",
                "  允许：{2}中有 {1} 次出现 {0}\n      首次出现于种子 {4}：{5}\n", check.name,
                row.runs, say.runs(coverage.runs), check.counts, row.first_seed, say.reason(row));
    }
    return text;
}

/// The rest of the verdict's line: the expected checks that could only have held by luck.
std::string describe_unguaranteed(const Tally& tally, SweepWords say) {
    std::string text;
    std::size_t more = 0;
    for (const ScenarioTally& scenario : tally.scenarios) {
        std::map<std::string, std::vector<std::string>> by_reason;
        for (const auto& [check, row] : scenario.coverage.unguaranteed)
            if (row.runs == scenario.coverage.runs)
                by_reason[say.reason(row)].push_back(core::printable(check));
        if (!text.empty()) {
            if (!by_reason.empty()) ++more;
            continue;
        }
        const std::string where = tally.scenarios.size() == 1
                                      ? ""
                                      : say(" of {}", " {} 的", core::printable(scenario.name));
        for (const auto& [reason, checks] : by_reason)
            text += say("; {0} {1} guaranteed in no run{2}: {3}",
                        "；{0} 在{2}所有运行中都没有保证：{3}",
                        fmt::format("{}", fmt::join(checks, ", ")),
                        checks.size() == 1 ? "was" : "were", where, reason);
    }
    if (more > 0)
        text +=
            say("; likewise in {} of the other scenarios", "；另有 {} 个场景也有这类检查", more);
    return text;
}

std::string describe_coverage(const ScenarioTally& tally, bool is_alone, bool verbose,
                              SweepWords say) {
    const bool with_table = is_alone || verbose;
    const SweepCoverage& coverage = tally.coverage;
    if (coverage.runs == 0) return "";
    std::string text;
    if (with_table && coverage.runs != tally.seeds.count())
        text += say("  The following counts cover only {0} of the {1}.\n",
                    "  以下统计只涵盖 {1}中的 {0} 次。\n", coverage.runs,
                    say.runs(tally.seeds.count()));
    if (with_table) text += enforcement_table(coverage, say) + describe_rare_states(coverage, say);
    if (tried_no_fault(tally))
        return text + say("  No fault was tried: seeds do not add faults to a scenario.\n  {}\n",
                          "  没有尝试任何故障：种子不会给场景添加故障。\n  {}\n",
                          fault_recipe(say));
    if (tally.search.models.empty() || !tally.faults.empty())
        text += say("  A fault had no effect in {0} of {1} ({2:.1f}%).\n",
                    "  {1}中有 {0} 次（{2:.1f}%）存在没有产生影响的故障。\n",
                    coverage.with_idle_fault, say.runs(coverage.runs),
                    100.0 * static_cast<double>(coverage.with_idle_fault) /
                        static_cast<double>(coverage.runs));
    return tally.search.models.empty() ? text : text + describe_search(tally, verbose, say);
}

/// The last lines for a sweep of several scenarios, of which `passed` are as expected.
std::string describe_totals(const Tally& tally, std::ptrdiff_t passed, SweepWords say) {
    std::string text =
        say("{0} of {1} scenarios as expected, {2}\n", "{1} 个场景中有 {0} 个符合预期，{2}\n",
            passed, tally.scenarios.size(), say.runs(tally.runs()));
    FaultsTried tried;
    for (const ScenarioTally& scenario : tally.scenarios) tried.add(scenario.coverage.tried);
    if (tried.runs > 0)
        text += say("Added {0} in {1}; --verbose lists them.\n",
                    "在 {1}中注入了 {0}；详见 --verbose。\n", say.faults(tried.faults()),
                    say.runs(tried.runs_with_faults));
    if (const auto harmed = std::ranges::count_if(
            tally.scenarios,
            [](const ScenarioTally& one) { return !one.coverage.allowed.empty(); });
        harmed > 0)
        text += say("{} of them had violations that Kafka allows; --verbose lists them.\n",
                    "其中 {} 个出现了 Kafka 允许的违例；详见 --verbose。\n", harmed);
    if (const auto faultless = std::ranges::count_if(tally.scenarios, tried_no_fault);
        faultless > 0)
        text += say("No fault was tried in {} of them. {}\n", "其中 {} 个没有尝试任何故障。{}\n",
                    faultless, fault_recipe(say));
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
        sentences.push_back(fmt::format(
            "{} {} of {} {} missing or unfinished: no results for {} {}",
            is_one ? "shard" : "shards", shards.text(), split.shards, is_one ? "is" : "are",
            seeds.count() == 1 ? "seed" : "seeds", seeds.text()));
    }
    return sentences;
}

std::string to_text(const Tally& tally, bool colour, bool verbose, std::string_view language) {
    const SweepWords say{language == "zh"};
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
        text += say("{}  {}, seeds {}\n", "{}  {}，种子 {}\n", core::printable(scenario.name),
                    say.runs(scenario.seeds.count()), scenario.seeds.text());
        for (std::size_t i = 0; i < fate_names.size(); ++i)
            if (scenario.fates[i] > 0)
                text += fmt::format("  {:<17} {:>8}\n", fate_names[i], scenario.fates[i]);
        text += explain(scenario, say) + describe_allowed(scenario.coverage, say);
        text += describe_coverage(scenario, tally.scenarios.size() == 1, verbose, say);
    }
    if (tally.scenarios.size() > 1)
        text += describe_totals(tally, std::ranges::count_if(tally.scenarios, passes), say);
    return text + say("verdict: {}{}\n", "结论：{}{}\n", painted(tally.verdict()),
                      describe_unguaranteed(tally, say));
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
        std::string details = explain(scenario, {});
        if (lacks_shards)
            for (const std::string& missing : describe_missing_shards(scenario))
                details += fmt::format("    {}\n", missing);
        cases += fmt::format(
            "{}>\n    <failure type=\"{}\" message=\"{} of {}\">{}</failure>\n  "
            "</testcase>\n",
            head, verdict_name(verdict, lacks_shards), scenario.failures(),
            SweepWords{}.runs(scenario.seeds.count()), junit_text(details));
    }
    return fmt::format(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
        "<testsuite name=\"brokerscope sweep\" tests=\"{}\" failures=\"{}\">\n{}"
        "</testsuite>\n",
        tally.scenarios.size(), failures, cases);
}

}  // namespace brokerscope::sim
