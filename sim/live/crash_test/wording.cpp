#include "sim/live/crash_test/wording.h"

#include "core/base/printable.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

constexpr std::size_t items_shown = 5;
constexpr std::size_t item_bytes = 80;

std::string some_of(const Items& items) {
    std::string text;
    for (std::size_t i = 0; i < std::min(items.size(), items_shown); ++i) {
        std::size_t end = std::min(items[i].size(), item_bytes);
        while (end < items[i].size() && (static_cast<unsigned char>(items[i][end]) & 0xc0) == 0x80)
            --end;
        text += fmt::format("{}\"{}{}\"", i == 0 ? "" : ", ", items[i].substr(0, end),
                            end < items[i].size() ? "…" : "");
    }
    return items.size() > items_shown ? text + ", …" : text;
}

std::string describe(const Step& step, const Speech& say) {
    const std::string name = core::printable(step.name);
    if (step.topic.empty()) return say.fill("{1} {0}", "第 {0} 个 {1}", step.nth, name);
    return say.fill("{1} {0} to {2}", "第 {0} 个发往 {2} 的 {1}", step.nth, name,
                    core::printable(step.topic));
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

Diagnosis diagnose_loss(const TrialResult& trial, const Speech& say) {
    const auto of = [](std::string_view why, std::string_view fix) {
        return Diagnosis{std::string(why), std::string(fix)};
    };
    const FaultKind kind = trial.fault.kind;
    const bool is_produce = trial.fault.step.name == "Produce";
    const bool lacks_records = std::ranges::any_of(trial.differences, [](const Difference& one) {
        return one.check.is_topic() && !one.missing.empty();
    });
    if (trial.outcome.lost_acked > 0)
        return of(say("The producer took records as written that no surviving replica had.",
                      "生产者认为消息已写入，但存活的副本里都没有这些消息。"),
                  say("Set acks=all.", "设置 acks=all。"));
    if (is_produce && lacks_records && !trial.outcome.has_exited &&
        (kind == FaultKind::fatal_error || kind == FaultKind::retriable_error ||
         kind == FaultKind::lose_request || kind == FaultKind::failover))
        return of(
            say("A send failed, and the program went on as if it had succeeded.",
                "有一次发送失败了，程序却当作成功继续运行。"),
            say("Check the result of every send. After a failure, send again or exit before "
                "you commit offsets or mark the record as sent.",
                "检查每次发送的结果。失败后要重发或退出，不要提交偏移量，也不要标记为已发送。"));
    if (kind == FaultKind::terminate && lacks_records)
        return of(
            say("The program gave up records that no broker had acknowledged, and did not send "
                "them again after its restart.",
                "程序放弃了 Broker 还没确认的消息，重启后也没有重发。"),
            say("Flush the producer and check the results before you commit offsets or exit.",
                "提交偏移量或退出之前，先 flush 生产者并检查结果。"));
    if (trial.outcome.has_committed_all)
        return of(
            say("The group's committed offsets are past records whose work was not finished, so "
                "Kafka does not deliver those again.",
                "消费者组提交的偏移量越过了还没处理完的消息，所以 Kafka 不会再投递它们。"),
            kind == FaultKind::stall_then_kill
                ? say("Turn off automatic commits, and commit an offset only when all records "
                      "before it are processed.",
                      "关闭自动提交，只在一个偏移量之前的消息全部处理完后才提交它。")
                : say("Commit only after the records are processed and their output is "
                      "acknowledged.",
                      "消息处理完、输出得到确认之后再提交。"));
    return of(say("The program did not repeat the work that the fault had interrupted.",
                  "程序没有重做被故障打断的工作。"),
              say("Mark work as done only after its result is stored or acknowledged.",
                  "结果保存或得到确认之后，再把工作标记为完成。"));
}

Diagnosis diagnose_surplus(const TrialResult& trial, const Speech& say) {
    const bool is_in_topic = std::ranges::all_of(trial.differences, [](const Difference& one) {
        return one.check.is_topic() || !one.has_surplus();
    });
    const FaultKind kind = trial.fault.kind;
    if (is_in_topic && trial.outcome.duplicated_by_retry > 0 &&
        trial.fault.step.name == "Produce" &&
        (kind == FaultKind::lose_response || kind == FaultKind::failover))
        return {std::string(say("The producer retried a batch that the broker had already written.",
                                "生产者重发了 Broker 已经写入的批次。")),
                std::string(say("Set enable.idempotence=true.", "设置 enable.idempotence=true。"))};
    return {
        std::string(say(
            "Work was done, but the fault came before that was committed, so it was done again.",
            "工作做完了，但还没提交就遇到故障，于是又做了一遍。")),
        std::string(
            is_in_topic
                ? say("Commit the offsets in the transaction that writes the output "
                      "(sendOffsetsToTransaction), or accept duplicates with --at-least-once.",
                      "在写输出的同一个事务里提交偏移量（sendOffsetsToTransaction），或者用 "
                      "--at-least-once 接受重复。")
                : say("Make the write idempotent, for example with a unique key that comes "
                      "from the record.",
                      "让写入幂等，例如使用来自消息的唯一键。"))};
}

}  // namespace

std::string describe(const Fault& fault, const Speech& say) {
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
        case FaultKind::lose_request: return say.fill("{} is lost", "{} 丢失", step);
        case FaultKind::lose_response:
            return say.fill("the response to {} is lost", "{} 的响应丢失", step);
        case FaultKind::fatal_error:
        case FaultKind::retriable_error:
            return say.fill("{} gets {}", "{} 得到 {}", step, error_of(fault));
        case FaultKind::failover:
            return say.fill("the broker crashes before it replicates {}",
                            "Broker 在复制{} 之前宕机", step);
        case FaultKind::pause:
            return say.fill("a pause past the session timeout {}", "{}暂停，超过会话超时", when);
        case FaultKind::rebalance: return say.fill("a rebalance {}", "{}重平衡", when);
    }
    UNREACHABLE("a fault without words");
}

std::vector<std::string> describe_harm(const TrialResult& trial, const Speech& say) {
    std::vector<std::string> lines;
    if (trial.outcome.ending == Ending::query_failed)
        lines.push_back(say.fill("the query fails: {}", "查询失败：{}", trial.outcome.detail));
    else if (trial.outcome.ending != Ending::caught_up)
        lines.push_back(say.fill("the program never catches up: {}", "程序一直没有赶上进度：{}",
                                 describe_ending(trial.outcome, say)));
    for (const Difference& one : trial.differences) {
        const std::string name = core::printable(one.check.what);
        if (!one.missing.empty())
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
    return lines;
}

Diagnosis diagnose(const TrialResult& trial, const Speech& say) {
    if (trial.outcome.ending == Ending::query_failed)
        return {std::string(
                    say("The fault left the program's files in a state that the query cannot read.",
                        "故障之后，程序的文件处于查询无法读取的状态。")),
                std::string(say("Look at the files in the trial's work folder.",
                                "查看该试验 work 目录里的文件。"))};
    if (trial.outcome.ending != Ending::caught_up)
        return {std::string(say("The program does not recover from this fault.",
                                "程序没能从这个故障中恢复。")),
                std::string(
                    say("Retry after errors, or exit so that a supervisor can restart it. If it "
                        "only waits longer before a retry, raise --patience.",
                        "出错后要重试，或者退出以便被重启。如果它只是重试前等得更久，请调大 "
                        "--patience。"))};
    const bool has_surplus = std::ranges::any_of(trial.differences, &Difference::has_surplus);
    const bool has_lost = std::ranges::any_of(trial.differences, [](const Difference& one) {
        return one.missing.size() > one.unexpected.size();
    });
    return has_lost || !has_surplus ? diagnose_loss(trial, say) : diagnose_surplus(trial, say);
}

std::string describe_calm_ending(const Outcome& outcome, const Spec& spec, const Speech& say) {
    const std::string program = core::printable(spec.command.front());
    std::string text = say.fill("the program does not work without faults: {}.",
                                "程序在没有故障时也不能工作：{}。", describe_ending(outcome, say));
    switch (outcome.ending) {
        case Ending::cannot_start:
            return say.fill(
                "cannot start {}: {}. Give the path of an executable file, or put its "
                "interpreter first, as in `python3 app.py`.",
                "无法启动 {}：{}。请给出可执行文件的路径，或者先写解释器，例如 `python3 app.py`。",
                program, outcome.detail);
        case Ending::never_connects:
            return text +
                   std::string(say(" It must connect to the brokers in $KAFKA_BOOTSTRAP_SERVERS, "
                                   "without TLS or SASL. It starts in an empty folder.",
                                   "它必须连接 $KAFKA_BOOTSTRAP_SERVERS 中的 Broker，不用 TLS 或 "
                                   "SASL。它在一个空目录里启动。"));
        case Ending::stalled:
            return text + std::string(say(" If it is only slow, raise --patience.",
                                          "如果它只是慢，请调大 --patience。"));
        case Ending::never_idle:
            return text +
                   std::string(say(
                       " It must stop writing once its input is processed. If it only "
                       "needs longer, raise --budget.",
                       "处理完输入后它必须停止写入。如果它只是需要更多时间，请调大 --budget。"));
        case Ending::query_failed:
            return say.fill("the query fails without faults: {}", "没有故障时查询也失败：{}",
                            outcome.detail);
        case Ending::cannot_serve: return core::printable(outcome.detail);
        case Ending::defect:
            return fmt::format("internal error: {}. This is a bug in Brokerscope.",
                               core::printable(outcome.detail));
        default: return text;
    }
}

std::string describe_disagreement(const Difference& difference, const Speech& say) {
    std::string text =
        say.fill("two runs without faults differ in {}, so there is nothing to compare with.",
                 "两次没有故障的运行在 {} 上结果不同，所以没有可比较的基准。",
                 core::printable(difference.check.what));
    Items second = difference.unexpected;
    second.insert(second.end(), difference.duplicated.begin(), difference.duplicated.end());
    if (!difference.missing.empty())
        text += say.fill("\n  Only in the first:  {}", "\n  只在第一次：{}",
                         some_of(difference.missing));
    if (!second.empty())
        text += say.fill("\n  Only in the second: {}", "\n  只在第二次：{}", some_of(second));
    return text + std::string(say(
                      "\nCompare something without times or random IDs, and keep all state in the "
                      "working folder. If the program was not finished, raise --settle.",
                      "\n请比较不含时间和随机 ID "
                      "的内容，并把所有状态放在工作目录里。如果程序还没做完，请调大 --settle。"));
}

}  // namespace brokerscope::sim::crash_test
