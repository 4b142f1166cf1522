#include "sim/live/crash_test/diagnosis.h"

#include "core/base/printable.h"
#include "sim/live/crash_test/placeholders.h"
#include "sim/live/crash_test/record_causes.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

Diagnosis diagnose_stall(const TrialResult& trial, const Speech& say) {
    const Fault& fault = trial.fault();
    const bool is_librarys =
        !trial.outcome.has_exited && trial.outcome.ending != Ending::never_idle &&
        fault.step.proxy.empty() &&
        (fault.kind == FaultKind::retriable_error || fault.kind == FaultKind::lose_request ||
         fault.kind == FaultKind::lose_response || fault.kind == FaultKind::failover ||
         fault.kind == FaultKind::broker_down);
    if (is_librarys)
        return {
            std::string(say("A stall, probably in the client library: it should retry this request "
                            "by itself, but the program went silent. Kafka still has the input.",
                            "停滞，很可能出在客户端库里：它本应自己重试这个请求，但程序没有了动静。"
                            "输入还在 Kafka 里。")),
            say.fill("Try a newer version of the library, or restart the program when its lag "
                     "stops falling. To accept this stall, add --skip {}:{}.",
                     "请尝试更新的客户端库，或者在积压不再减少时重启程序。要接受这个停滞，请加上 "
                     "--skip {}:{}。",
                     name_of(fault.kind), core::printable(fault.step.name))};
    return {
        std::string(say("The program stalls: it does not recover from this fault.",
                        "程序停滞了：它没能从这个故障中恢复。")),
        std::string(say(
            "Retry after errors, or exit so that a supervisor can restart it. If it only waits "
            "longer before a retry, raise --patience.",
            "出错后要重试，或者退出以便被重启。如果它只是重试前等得更久，请调大 --patience。"))};
}

Diagnosis diagnose_detour(const TrialResult& trial, const Speech& say) {
    const std::string topic = core::printable(trial.detours.begin()->first);
    return {say.fill("The program seems to use {} as a dead-letter topic.",
                     "程序似乎把 {} 用作死信主题。", topic),
            say.fill("If that is intended, add --dead-letters {}.",
                     "如果这是有意的，请加上 --dead-letters {}。", topic)};
}

Diagnosis diagnose_program(const TrialResult& trial, const Speech& say) {
    const std::optional<Diagnosis> seen =
        trial.record ? cause_in_history(*trial.record, trial, say) : std::nullopt;
    if (!trial.is_injected() && !seen)
        return {
            std::string(say("The cause was not found. No fault had been injected yet.",
                            "没有找到原因。当时还没有注入任何故障。")),
            std::string(say("Run the test again on an idle machine. If it fails again, the "
                            "program fails without any fault.",
                            "请在空闲的机器上再测一次。如果仍然失败，说明程序没有故障也会出错。"))};
    if (trial.is_unfinished())
        return {say.fill("The program has not finished the records that it wrote to {}.",
                         "程序还没有处理完它写入 {} 的消息。",
                         core::printable(*trial.outcome.unfinished_topics.begin())),
                std::string(say("If it retries them later, raise --patience.",
                                "如果它稍后才重试，请调大 --patience。"))};
    // A program that has lost everything leaves no file for the query, and one that has skipped its
    // input has nothing to commit.
    if (seen &&
        (trial.outcome.ending == Ending::query_failed || !trial.outcome.skipped_topics.empty()))
        return *seen;
    if (trial.outcome.ending == Ending::query_failed)
        return {std::string(say("The cause was not found. The query cannot read any result.",
                                "没有找到原因。查询读不到任何结果。")),
                std::string(say("Look at the files in the trial's work folder.",
                                "查看该试验 work 目录里的文件。"))};
    if (trial.outcome.ending != Ending::caught_up || (trial.is_stall() && !trial.has_surplus()))
        return diagnose_stall(trial, say);
    const bool has_surplus = std::ranges::any_of(trial.differences, &Difference::has_surplus);
    const bool has_lost = std::ranges::any_of(trial.differences, [](const Difference& one) {
        return one.missing.size() > one.unexpected.size();
    });
    if (has_lost && !trial.detours.empty()) return diagnose_detour(trial, say);
    if (has_surplus && !has_lost && !trial.has_surplus())
        return {std::string(say(
                    "A value has changed. If it counts too little, the fault came between two "
                    "writes, or after an early commit. If it counts too much, work was done again.",
                    "有一个值变了。如果偏小，说明故障发生在两次写入之间或过早的提交之后。如果偏大，"
                    "说明工作被重做了。")),
                std::string(say("Change the value and mark the record as seen in one transaction, "
                                "and commit its offset after that.",
                                "在一个事务里修改这个值并把消息标记为已处理，之后再提交偏移量。"))};
    if (trial.outcome.lost_acked > 0 && !trial.outcome.is_acks_all && !trial.has_surplus())
        return {
            std::string(say("The producer took records as written that no surviving replica had.",
                            "生产者认为消息已写入，但存活的副本里都没有这些消息。")),
            std::string(say("Set acks=all.", "设置 acks=all。"))};
    if (seen) return *seen;
    return {std::string(say("The cause was not found.", "没有找到原因。")),
            std::string(say("Compare the steps above with the program's output.",
                            "请把上面的步骤与程序的输出对照。"))};
}

bool is_wrapper(const std::vector<std::string>& command) {
    if (command.empty()) return false;
    if (command.size() > 2 && is_script(command, 2))
        return command[2].find_first_of(";&\n") != std::string::npos;
    return is_shell(command.front()) || command.front().ends_with(".sh");
}

}  // namespace

Diagnosis diagnose(const TrialResult& trial, const Spec& spec) {
    const Speech say(spec.language);
    Diagnosis diagnosis = diagnose_program(trial, say);
    if (is_wrapper(spec.command))
        diagnosis.fix +=
            say(" The whole script is faulted and restarted as one program. If it also resets "
                "state, loads input, calls the service or starts a second one, move that to "
                "--setup, --input, --drive or --service.",
                "整个脚本被当作一个程序注入故障和重启。如果它还负责重置状态、加载输入、调用服务或启"
                "动第二个服务，请把这些移到 --setup、--input、--drive 或 --service。");
    return diagnosis;
}

}  // namespace brokerscope::sim::crash_test
