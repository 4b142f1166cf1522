#include "sim/live/crash_test/diagnosis.h"

#include "core/base/printable.h"
#include "sim/live/crash_test/frameworks.h"
#include "sim/live/crash_test/placeholders.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

Diagnosis diagnose_stall(const TrialResult& trial, const Speech& say) {
    const Fault& fault = trial.fault;
    const bool is_librarys =
        !trial.outcome.has_exited && trial.outcome.ending != Ending::never_idle &&
        fault.step.proxy.empty() &&
        (fault.kind == FaultKind::retriable_error || fault.kind == FaultKind::lose_request ||
         fault.kind == FaultKind::lose_response || fault.kind == FaultKind::failover);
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
    const ResultCheck& check = trial.differences.front().check;
    std::string both = core::printable(check.what);
    both.insert(std::min(both.find('#'), both.size()), "+" + topic);
    return {say.fill("The program seems to use {} as a dead-letter topic.",
                     "程序似乎把 {} 用作死信主题。", topic),
            check.is_topic()
                ? say.fill("If that is intended, check both topics as one: {}.",
                           "如果这是有意的，请把两个主题合起来检查：{}。", both)
                : say.fill("If that is intended, let the query also print the records of {}.",
                           "如果这是有意的，请让查询也输出 {} 的消息。", topic)};
}

/// Did the fault interrupt work that Kafka then delivered again, or that a caller sent again?
bool is_between_writes(const TrialResult& trial) {
    const FaultKind kind = trial.fault.kind;
    const std::string& step = trial.fault.step.name;
    return (kind == FaultKind::kill_before || kind == FaultKind::kill_after) &&
           (step == proxy_step || step == "Produce" || step == processing_step) &&
           !trial.outcome.had_committed_at_fault;
}

/// The causes of a loss that the kind of fault gives away.
std::optional<Diagnosis> diagnose_lost_work(const TrialResult& trial, const Speech& say) {
    const auto of = [&](std::string_view why, std::string_view fix, Remedy remedy) {
        return Diagnosis{std::string(why),
                         std::string(fix) + advice_for(trial.framework, remedy, say)};
    };
    const FaultKind kind = trial.fault.kind;
    const bool is_proxy = !trial.fault.step.proxy.empty();
    if (trial.outcome.has_jumped_ahead)
        return of(say("After its restart, the consumer began at the end of the topic, because it "
                      "has no committed offsets.",
                      "消费者没有已提交的偏移量，所以重启后从主题末尾开始读。"),
                  say("Use a consumer group with a fixed group.id, or store the offsets with the "
                      "results.",
                      "使用 group.id 固定的消费者组，或者把偏移量和结果存在一起。"),
                  Remedy::none);
    if (trial.fault.step.name == "ShareAcknowledge" && kind == FaultKind::kill_after)
        return of(
            say("The program accepted records before it had finished them. With implicit "
                "acknowledgment, every poll() accepts the records of the previous one.",
                "程序在处理完消息之前就确认了它们。使用隐式确认时，每次 poll() "
                "都会确认上一次取到的消息。"),
            say("Finish the records before the next poll() or commitSync(), or set "
                "share.acknowledgement.mode=explicit and acknowledge each one after its work.",
                "在下一次 poll() 或 commitSync() 之前处理完消息，或者设置 "
                "share.acknowledgement.mode=explicit 并在处理完成后逐条确认。"),
            Remedy::none);
    if (kind == FaultKind::error_then_kill)
        return of(
            say("A send failed, and the program committed its offset before a retry had succeeded.",
                "有一次发送失败了，程序在重试成功之前就提交了它的偏移量。"),
            say("Commit only up to the first record that waits for a retry.",
                "只提交到第一条等待重试的消息之前。"),
            Remedy::check_sends);
    if (kind == FaultKind::outage && !trial.outcome.has_exited)
        return of(say("The program gave up on a record during the outage, and went on.",
                      "程序在中断期间放弃了一条消息，然后继续运行。"),
                  say("Retry without a limit, or exit without a commit when the retries run out.",
                      "无限次重试，或者在重试用完时不提交就退出。"),
                  is_proxy ? Remedy::commit_later : Remedy::check_sends);
    if (is_proxy && (kind == FaultKind::lose_request || kind == FaultKind::lose_response))
        return of(say("A request to the dependency failed, and the rest of that record's work was "
                      "never done.",
                      "对依赖的一个请求失败了，这条消息剩下的工作再也没有做。"),
                  say("Process the record again after an error, and make all of its writes in one "
                      "transaction.",
                      "出错后重新处理这条消息，并把它的所有写入放在一个事务里。"),
                  Remedy::commit_later);
    if (kind == FaultKind::http_error)
        return of(
            say("The dependency responded with an error, and the record was never sent again.",
                "依赖返回了错误，而这条消息再也没有被重发。"),
            say("Check the status of every response, and retry or exit before you commit.",
                "检查每个响应的状态码，在提交之前重试或退出。"),
            Remedy::none);
    if (is_between_writes(trial))
        return of(
            say("The crash came between two writes. The first marked the work as done or accepted, "
                "so the second was never made.",
                "宕机发生在两次写入之间。第一次写入已把工作标记为完成或已接受，所以第二次再也没有做"
                "。"),
            say("Make both writes in one transaction, with an outbox table if one goes to Kafka. "
                "Otherwise mark work as done only after its result is stored or acknowledged.",
                "把两次写入放在一个事务里；如果其中一次写 Kafka，就使用 outbox "
                "表。否则要在结果保存或得到确认之后，再把工作标记为完成。"),
            Remedy::none);
    if (is_proxy && (kind == FaultKind::kill_before || kind == FaultKind::kill_after))
        return of(say("The crash interrupted a record that an earlier write or commit had already "
                      "marked as done.",
                      "宕机打断了一条消息，而之前的写入或提交已经把它标记为完成。"),
                  say("Make all writes for a record in one transaction, and commit its offset "
                      "after that.",
                      "把一条消息的所有写入放在一个事务里，之后再提交偏移量。"),
                  Remedy::none);
    return std::nullopt;
}

Diagnosis diagnose_loss(const TrialResult& trial, const Speech& say) {
    const auto of = [&](std::string_view why, std::string_view fix, Remedy remedy = Remedy::none) {
        return Diagnosis{std::string(why),
                         std::string(fix) + advice_for(trial.framework, remedy, say)};
    };
    if (auto special = diagnose_lost_work(trial, say)) return *std::move(special);
    const FaultKind kind = trial.fault.kind;
    const bool is_produce = trial.fault.step.name == "Produce";
    const bool lacks_records = std::ranges::any_of(trial.differences, [](const Difference& one) {
        return one.check.is_topic() && !one.missing.empty();
    });
    if (trial.outcome.lost_acked > 0)
        return of(say("The producer took records as written that no surviving replica had.",
                      "生产者认为消息已写入，但存活的副本里都没有这些消息。"),
                  say("Set acks=all.", "设置 acks=all。"));
    if (is_produce && !trial.outcome.has_exited &&
        (kind == FaultKind::fatal_error || kind == FaultKind::retriable_error ||
         kind == FaultKind::lose_request || kind == FaultKind::failover))
        return of(
            say("A send failed, and the program went on as if it had succeeded.",
                "有一次发送失败了，程序却当作成功继续运行。"),
            say("Check the result of every send. After a failure, send again or exit before "
                "you commit offsets or mark the record as sent.",
                "检查每次发送的结果。失败后要重发或退出，不要提交偏移量，也不要标记为已发送。"),
            Remedy::check_sends);
    if (kind == FaultKind::terminate && lacks_records)
        return of(
            say("The program gave up records that no broker had acknowledged, and did not send "
                "them again after its restart.",
                "程序放弃了 Broker 还没确认的消息，重启后也没有重发。"),
            say("Flush the producer and check the results before you commit offsets or exit.",
                "提交偏移量或退出之前，先 flush 生产者并检查结果。"),
            Remedy::check_sends);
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
                      "消息处理完、输出得到确认之后再提交。"),
            Remedy::commit_later);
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

Diagnosis diagnose_program(const TrialResult& trial, const Speech& say) {
    if (!trial.outcome.is_injected)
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
    if (!trial.outcome.skipped_topics.empty() && !trial.has_surplus())
        return {say.fill("The consumer started {} after its first records, and never read those.",
                         "消费者从 {} 最初的消息之后开始读，再也没有读到它们。",
                         core::printable(*trial.outcome.skipped_topics.begin())),
                std::string(
                    say("A consumer must start at its committed offsets. If the group has "
                        "some, try a newer version of the client library.",
                        "消费者必须从已提交的偏移量开始读。如果组里有已提交的偏移量，请尝试更新的"
                        "客户端库。"))};
    // A program that has lost everything leaves no file for the query.
    if (trial.outcome.ending == Ending::query_failed && trial.outcome.has_committed_all &&
        std::ranges::any_of(trial.differences, [](const Difference& one) {
            return one.missing.size() == one.expected;
        }))
        return {
            std::string(say("All input is committed, but the query finds no result at all.",
                            "所有输入都已提交，但查询找不到任何结果。")),
            std::string(say("If the trial's work folder has no results, commit only after they "
                            "are stored. Otherwise, the query cannot read them.",
                            "如果该试验的 work 目录里没有结果，请在保存结果之后再提交。否则，是查询"
                            "无法读取它们。"))};
    if (trial.outcome.ending == Ending::query_failed)
        return {std::string(
                    say("The fault left the program's files in a state that the query cannot read.",
                        "故障之后，程序的文件处于查询无法读取的状态。")),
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
    return has_lost || !has_surplus ? diagnose_loss(trial, say) : diagnose_surplus(trial, say);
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
