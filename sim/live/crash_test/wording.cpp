#include "sim/live/crash_test/wording.h"

#include "core/base/printable.h"
#include "sim/live/crash_test/placeholders.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <sstream>

namespace brokerscope::sim::crash_test {

namespace {

constexpr std::size_t items_shown = 5;
constexpr std::size_t item_bytes = 80;

std::string describe(const Step& step, const Speech& say) {
    const std::string name = core::printable(step.name);
    if (step.topic.empty() && step.proxy.empty())
        return say.fill("{1} {0}", "第 {0} 个 {1}", step.nth, name);
    return say.fill("{1} {0} to {2}", "第 {0} 个发往 {2} 的 {1}", step.nth, name,
                    core::printable(step.topic + step.proxy));
}

std::string describe_alone(const Fault& fault, const Speech& say) {
    const bool is_processing = fault.step.name == processing_step;
    const std::string step = describe(fault.step, say);
    const std::string when = is_processing
                                 ? std::string(say("while it processes records", "处理消息时"))
                                 : say.fill("at {}", "在{} 处", step);
    switch (fault.kind) {
        case FaultKind::kill_after:
            return say.fill("SIGKILL after {} has taken effect", "{} 生效之后 SIGKILL", step);
        case FaultKind::kill_before:
            return is_processing
                       ? say.fill("SIGKILL {}", "{} SIGKILL", when)
                       : say.fill("SIGKILL before {} arrives", "{} 到达之前 SIGKILL", step);
        case FaultKind::terminate:
            return say.fill("SIGTERM {}, with slow Produce requests",
                            "{} SIGTERM，同时 Produce 请求变慢", when);
        case FaultKind::stall_then_kill:
            return say.fill("a pause {}, and SIGKILL after the next commit",
                            "{}暂停，下一次提交之后 SIGKILL", when);
        case FaultKind::error_then_kill:
            return say.fill("{} gets {}, and SIGKILL after the next commit",
                            "{} 得到 {}，下一次提交之后 SIGKILL", step, error_of(fault));
        case FaultKind::outage:
            if (!fault.step.proxy.empty())
                return say.fill("an outage from {} on: every connection is reset",
                                "从{} 起中断：所有连接都被重置", step);
            return say.fill("an outage from {} on: every Produce gets {}",
                            "从{} 起中断：每个 Produce 都得到 {}", step, error_of(fault));
        case FaultKind::http_error: return say.fill("{} gets HTTP 503", "{} 得到 HTTP 503", step);
        case FaultKind::lose_request: return say.fill("{} is lost", "{} 丢失", step);
        case FaultKind::lose_response:
            return say.fill("the response to {} is lost", "{} 的响应丢失", step);
        case FaultKind::fatal_error:
        case FaultKind::retriable_error:
            return say.fill("{} gets {}", "{} 得到 {}", step, error_of(fault));
        case FaultKind::failover:
            return say.fill("the broker crashes before it replicates {}",
                            "Broker 在复制{} 之前宕机", step);
        case FaultKind::broker_down:
            return say.fill("the broker crashes {}, and stays down", "Broker {}宕机，并且不再恢复",
                            when);
        case FaultKind::pause:
            return say.fill("a pause past the session timeout {}", "{}暂停，超过会话超时", when);
        case FaultKind::rebalance: return say.fill("a rebalance {}", "{}重平衡", when);
    }
    UNREACHABLE("a fault without words");
}

}  // namespace

std::string describe(const Fault& fault, const Speech& say) {
    const std::string& service = fault.step.service;
    return describe_alone(fault, say) +
           (service.empty() ? "" : say.fill(", in {}", "（{}）", core::printable(service))) +
           (fault.parts == 0
                ? ""
                : say.fill(", in part {} of {} of the input", "（输入的第 {} 部分，共 {} 部分）",
                           fault.part, fault.parts));
}

std::string describe(const TrialResult& trial, const Speech& say) {
    const bool has_failed =
        trial.status == TrialStatus::failed || trial.status == TrialStatus::unconfirmed;
    std::string faults;
    for (const Fault& fault : trial.faults)
        faults += fmt::format("{}{}", faults.empty() ? "" : say("; then ", "；然后"),
                              describe(fault, say));
    if (!has_failed || trial.is_injected()) return faults;
    return say.fill("without any fault, because the planned one never fired ({})",
                    "没有任何故障，因为计划的故障没有触发（{}）", faults);
}

std::string describe(const InputRecord& input, const std::string& field, const Speech& say) {
    return say.fill("{} ({}/{}, offset {}) was {}, and has no result",
                    "{}（{}/{}，偏移量 {}）{}，但没有结果", some_of({item_of(input.record, field)}),
                    core::printable(input.topic), input.record.partition, input.offset,
                    input.is_committed && input.is_fetched
                        ? say("fetched and committed", "已拉取并提交")
                    : input.is_committed ? say("committed", "已提交")
                                         : say("not committed", "未提交"));
}

std::string describe_counts(std::size_t inputs, std::span<const ReferenceResult> results,
                            const Speech& say) {
    std::vector<std::size_t> counts;
    for (const ReferenceResult& one : results) counts.push_back(one.items.size() - one.preexisting);
    const std::string out = fmt::format("{}", fmt::join(counts, " + "));
    return inputs > 0
               ? say.fill("{} in, {} out", "输入 {} 条，输出 {} 条", inputs, out)
               : say.fill("No input from Kafka, {} out", "没有来自 Kafka 的输入，输出 {} 条", out);
}

std::vector<std::string> describe_harm(const TrialResult& trial, const Speech& say) {
    std::vector<std::string> lines;
    if (trial.is_stall_with_loss())
        lines.push_back(say.fill("{} of {} input records lost, and the program has also stalled",
                                 "{1} 条输入消息中丢失了 {0} 条，而且程序停滞了",
                                 trial.account.lost, trial.account.total()));
    if (trial.outcome.ending == Ending::query_failed)
        lines.push_back(say.fill("the query fails: {}", "查询失败：{}", trial.outcome.detail));
    else if (trial.outcome.ending != Ending::caught_up)
        lines.push_back(say.fill("the program never catches up: {}", "程序一直没有赶上进度：{}",
                                 describe_ending(trial.outcome, say)));
    for (const Difference& one : trial.differences) {
        const std::string name = core::printable(one.check.what);
        if (!one.missing.empty() && trial.is_stall())
            lines.push_back(say.fill(
                "{} of {} missing in {}, with unread or uncommitted input still in Kafka: {}",
                "{2} 缺少 {1} 项中的 {0} 项，Kafka 里还有未读或未提交的输入：{3}",
                one.missing.size(), one.expected, name, some_of(one.missing)));
        else if (!one.missing.empty() && !trial.detours.empty())
            lines.push_back(say.fill("{} of {} missing in {}: {}",
                                     "{2} 缺少 {1} 项中的 {0} 项：{3}", one.missing.size(),
                                     one.expected, name, some_of(one.missing)));
        else if (!one.missing.empty())
            lines.push_back(say.fill("{} of {} lost in {}: {}", "{2} 丢失了 {1} 项中的 {0} 项：{3}",
                                     one.missing.size(), one.expected, name, some_of(one.missing)));
        if (!one.duplicated.empty())
            lines.push_back(say.fill("{} duplicated in {}: {}", "{1} 重复了 {0} 项：{2}",
                                     one.duplicated.size(), name, some_of(one.duplicated)));
        if (!one.unexpected.empty())
            lines.push_back(say.fill("{} in {} only with the fault: {}",
                                     "{1} 中有 {0} 项只在故障时出现：{2}", one.unexpected.size(),
                                     name, some_of(one.unexpected)));
    }
    if (trial.outcome.has_lost_acked_results)
        lines.push_back(say.fill("{} acknowledged records are not in the log",
                                 "{} 条已确认的消息不在日志里", trial.outcome.lost_acked));
    lines.insert(lines.end(), trial.lost_inputs.begin(), trial.lost_inputs.end());
    for (const auto& [topic, count] : trial.detours)
        lines.push_back(say.fill("{} went to {}, which gets no records without faults",
                                 "{} 条消息写入了 {}，没有故障时它不会收到消息", count,
                                 core::printable(topic)));
    return lines;
}

std::string shortened(const std::string& item) {
    std::size_t end = std::min(item.size(), item_bytes);
    while (end < item.size() && (static_cast<unsigned char>(item[end]) & 0xc0) == 0x80) --end;
    return item.substr(0, end) + (end < item.size() ? "…" : "");
}

std::string program_title(const Spec& spec) {
    // The whole command may have a password, and recordings get passed around.
    constexpr std::size_t words_shown = 2;
    std::vector<std::string> words;
    std::istringstream typed(fmt::format("{}", fmt::join(spec.typed_command, " ")));
    for (std::string word; words.size() < words_shown && typed >> word;)
        if (!word.starts_with('-') && !word.contains('=') && !is_shell(word))
            words.push_back(word.substr(word.find_last_of("/\\") + 1));
    for (const auto& [name, script] : spec.services) words.push_back(name);
    return shortened(core::printable(fmt::format("{}", fmt::join(words, " "))));
}

std::string some_of(const Items& items) {
    std::string text;
    for (std::size_t i = 0; i < std::min(items.size(), items_shown); ++i)
        text += fmt::format("{}\"{}\"", i == 0 ? "" : ", ", shortened(items[i]));
    return items.size() > items_shown ? text + ", …" : text;
}

std::string describe_ending(const Outcome& outcome, const Speech& say) {
    switch (outcome.ending) {
        case Ending::stalled:
            if (outcome.detail.empty()) return std::string(say("it stops working", "它停止了工作"));
            return say.fill("it stops with unread records in {}", "它停了下来，{} 中还有未读的消息",
                            outcome.detail);
        case Ending::never_idle:
            return std::string(say("it never finishes its work", "它一直没有做完"));
        case Ending::keeps_exiting:
            return say.fill("it {} again and again", "它一次又一次{}", outcome.detail);
        case Ending::never_connects:
            if (outcome.detail.empty())
                return std::string(say("it never connects", "它一直没有连接"));
            return say.fill("it {} before it connects", "它还没连接就{}", outcome.detail);
        case Ending::cannot_start:
            return say.fill("it cannot start: {}", "它无法启动：{}", outcome.detail);
        case Ending::started_at_end:
            return std::string(say("it starts at the end of its input", "它从输入的末尾开始读"));
        default: return outcome.detail;
    }
}

std::string describe_exit(ExitStatus status, const Speech& say) {
    return status >= 0 ? say.fill("exits with code {}", "以退出码 {} 退出", status)
                       : say.fill("ends with signal {} ({})", "因信号 {}（{}）结束", -status,
                                  platform::signal_name(static_cast<int>(-status)));
}

}  // namespace brokerscope::sim::crash_test
