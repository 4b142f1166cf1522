#include "sim/live/crash_test/coverage.h"

#include "core/base/printable.h"
#include "sim/live/crash_test/wording.h"

#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim::crash_test {

std::vector<std::string> describe_doubts(const SearchResult& result, const Speech& say) {
    std::vector<std::string> doubts;
    if (result.verdict() != SearchVerdict::inconclusive) return doubts;
    std::vector<std::size_t> counts;
    counts.reserve(result.reference.size());
    for (const ReferenceResult& one : result.reference) counts.push_back(one.items.size());
    for (const ReferenceResult& one : result.reference) {
        if (!one.is_short) continue;
        const Items& lacking = one.inputs_without_result;
        doubts.push_back(say.fill(
            "Without any fault, {} input records give {} items in {}{}. If the program filters or "
            "combines records, and that is right, add --count {}.",
            "没有故障时，{0} 条输入消息在 {2} 里得到 {1} 项{3}。如果程序会过滤或合并消息，而且这是"
            "对的，请加上 --count {4}。",
            result.inputs, one.items.size() - one.preexisting, core::printable(one.check.what),
            lacking.empty() ? ""
                            : say.fill(", and {} have no result: {}", "，其中 {} 条没有结果：{}",
                                       lacking.size(), some_of(lacking)),
            fmt::format("{}", fmt::join(counts, " --count "))));
    }
    for (const auto& [group, topic] : result.ignored_offsets)
        doubts.push_back(say.fill(
            "Without any fault, the program skipped records of {1}, although group {0} had "
            "committed offsets before them. It would also skip what arrives while it is down. If "
            "it does not seek there itself, try a newer version of the client library.",
            "没有故障时，程序就跳过了 {1} 的消息，而组 {0} 已提交的偏移量在它们之前。它也会跳过停机"
            "期间到达的消息。如果不是程序自己定位到那里的，请尝试更新的客户端库。",
            core::printable(group), core::printable(topic)));
    if (result.loses_input_in_parts)
        doubts.push_back(say.fill(
            "Without any fault, the program loses input if that arrives in parts: {}.",
            "没有故障时，如果输入分批到达，程序就会丢失消息：{}。", result.harm_in_parts.back()));
    if (result.lacking_sigterm > 0)
        doubts.push_back(
            say.fill("{} trials of a graceful shutdown were not run, because this system has no "
                     "SIGTERM. To pass without them, add --skip terminate.",
                     "{} 个正常关闭的试验没有运行，因为这个系统没有 SIGTERM。若不需要它们，请加上 "
                     "--skip terminate。",
                     result.lacking_sigterm));
    for (const std::string& topic : result.untested_topics)
        doubts.push_back(say.fill(
            "The program writes to {} only while it shuts down, so no fault tested those writes.",
            "程序只在关闭时写入 {}，所以没有故障测试过这些写入。", core::printable(topic)));
    for (const std::string& group : result.silent_groups)
        doubts.push_back(say.fill(
            "Commits were not tested: group {} made none in 65 s. Shorten its commit interval. If "
            "it never commits, add --skip kill-after:OffsetCommit.",
            "提交没有被测试：组 {} 在 65 秒内没有提交。请缩短提交间隔。如果它从不提交，请加上 "
            "--skip kill-after:OffsetCommit。",
            core::printable(group)));
    for (const TrialResult& trial : result.trials) {
        if (trial.status == TrialStatus::not_reached && trial.fault().is_targeted)
            doubts.push_back(
                say.fill("Not tested, because the program did not come to the step: {}.",
                         "没有测试，因为程序没有走到那一步：{}。", describe(trial.fault(), say)));
        if (trial.status == TrialStatus::unconfirmed && trial.is_unfinished())
            doubts.push_back(say.fill(
                "The program still had records to process in {} after this fault: {}. If it "
                "retries "
                "them later, raise --patience.",
                "这个故障之后，程序在 {} 里还有消息要处理：{}。如果它稍后才重试，请调大 "
                "--patience。",
                core::printable(*trial.outcome.unfinished_topics.begin()), describe(trial, say)));
        else if (trial.status == TrialStatus::unconfirmed)
            doubts.push_back(say.fill("Failed once, but not again: {}.",
                                      "失败了一次，但没有再现：{}。", describe(trial, say)));
    }
    if (doubts.empty()) doubts.emplace_back(say("No fault was injected.", "没有注入任何故障。"));
    return doubts;
}

std::vector<std::string> describe_limits(const SearchResult& result, const Spec& spec) {
    const Speech say(spec.language);
    std::vector<std::string> limits;
    if (result.is_single_trial)
        return {std::string(say("every other fault (--only)", "其他所有故障（--only）"))};
    if (result.trials.size() < result.planned)
        limits.push_back(say.fill("{} more trials (raise --budget)",
                                  "其余 {} 个试验（调大 --budget）",
                                  result.planned - result.trials.size()));
    std::set<FaultKind> untried = result.planned_kinds;
    std::set<std::pair<FaultKind, std::string>> missed;
    for (const TrialResult& trial : result.trials)
        if (trial.status == TrialStatus::not_reached)
            missed.emplace(trial.fault().kind, trial.fault().step.name);
    for (const TrialResult& trial : result.trials) {
        if (trial.status == TrialStatus::not_reached) continue;
        untried.erase(trial.fault().kind);
        missed.erase({trial.fault().kind, trial.fault().step.name});
    }
    for (const FaultKind kind : untried)
        limits.push_back(say.fill("any {}", "任何 {}", name_of(kind)));
    for (const auto& [kind, step] : missed)
        if (!untried.contains(kind))
            limits.push_back(
                say.fill("{0} at {1}", "{1} 处的 {0}", name_of(kind), core::printable(step)));
    if (!result.harm_in_parts.empty())
        limits.push_back(say.fill("input that arrives in parts ({})", "分批到达的输入（{}）",
                                  result.harm_in_parts.front()));
    for (const auto& [waiver, count] : result.skipped) limits.push_back(waiver + " (--skip)");
    for (const ReferenceResult& one : result.reference) {
        const auto& [check, items] = std::tie(one.check, one.items);
        if (one.is_by_input)
            limits.push_back(say.fill("the contents of {}, which differ from run to run",
                                      "{} 的内容，因为每次运行都不同",
                                      core::printable(check.what)));
        if (one.preexisting > 0)
            limits.push_back(say.fill("{} lines of {} that are there before the program starts",
                                      "{1} 中程序启动前就有的 {0} 行", one.preexisting,
                                      core::printable(check.what)));
        if (std::set(items.begin(), items.end()).size() < items.size())
            limits.push_back(say.fill("a loss that a duplicate hides, as {} has equal items",
                                      "被重复掩盖的丢失，因为 {} 里有相同的项",
                                      core::printable(check.what)));
    }
    if (std::ranges::none_of(result.reference,
                             [](const ReferenceResult& one) { return one.check.is_exactly_once; }))
        limits.emplace_back(say("duplicates", "重复"));
    limits.emplace_back(say("order", "顺序"));
    limits.emplace_back(say("a crash between two writes that pass no --proxy",
                            "两次不经过 --proxy 的写入之间的宕机"));
    limits.push_back(say.fill("outages over {} s", "超过 {} 秒的中断", spec.outage));
    if (!spec.proxies.empty())
        limits.emplace_back(say("error responses of a dependency, except a 503 over plain HTTP",
                                "依赖的错误响应（明文 HTTP 的 503 除外）"));
    limits.emplace_back(say("most pairs of faults", "大多数故障组合"));
    limits.emplace_back(say("power loss", "断电"));
    return limits;
}

}  // namespace brokerscope::sim::crash_test
