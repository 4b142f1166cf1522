#include "sim/live/crash_test/diagnosis.h"

#include "core/base/printable.h"
#include "sim/live/crash_test/placeholders.h"
#include "sim/live/crash_test/record_causes.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

Diagnosis cause_not_found(const Speech& say) {
    return {std::string(say("The cause was not found.", "没有找到原因。")),
            std::string(say("Compare the steps above with the program's output.",
                            "请把上面的步骤与程序的输出对照。"))};
}

Diagnosis diagnose_stall(const TrialResult& trial, const Speech& say) {
    if (trial.outcome.ending == Ending::keeps_exiting)
        return {std::string(say("The program exits after every restart, without any progress.",
                                "程序每次重启后都会退出，没有任何进展。")),
                std::string(say("Look for the error in its output.", "请在它的输出里查找错误。"))};
    const bool is_silent = trial.outcome.ending != Ending::never_idle;
    const std::optional<Diagnosis> seen = is_silent && trial.record && trial.record->is_lost
                                              ? stall_in_history(*trial.record, trial, say)
                                              : std::nullopt;
    Diagnosis diagnosis = seen.value_or(cause_not_found(say));
    if (trial.has_skipped_input) return diagnosis;
    const Fault& fault = trial.fault();
    diagnosis.fix += say.fill(
        " If it only needs longer, raise --patience. To accept this stall, add --skip {}:{}.",
        "如果它只是需要更多时间，请调大 --patience。要接受这个停滞，请加上 --skip {}:{}。",
        name_of(fault.kind), core::printable(fault.step.name));
    return diagnosis;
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
    // A restart would end the stall, but would not bring back a lost record.
    if (!trial.is_stall_with_loss() &&
        (trial.outcome.ending != Ending::caught_up || (trial.is_stall() && !trial.has_surplus())))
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
    return seen.value_or(cause_not_found(say));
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
