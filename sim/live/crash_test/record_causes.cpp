#include "sim/live/crash_test/record_causes.h"

#include "sim/live/crash_test/frameworks.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

class CauseFinder {
public:
    using Kind = Happening::Kind;
    using Fate = Happening::Fate;
    using Found = std::optional<Diagnosis>;

    CauseFinder(const RecordHistory& record, const TrialResult& trial, const Speech& say)
        : record_(record),
          trial_(trial),
          run_(trial.outcome),
          say_(say),
          fetch_(record.next(Kind::fetch)),
          commit_(record.next(Kind::commit)),
          send_(record.last(Kind::send)),
          end_(record.next(Kind::end)) {}

    Found find() const {
        if (!record_.is_lost) {
            const Found retry = sent_twice();
            return retry ? retry : done_twice();
        }
        for (const auto rule : {&CauseFinder::never_fetched, &CauseFinder::deduplicated,
                                &CauseFinder::skipped_when_repeated, &CauseFinder::failed_send,
                                &CauseFinder::committed_early, &CauseFinder::dropped})
            if (Found found = (this->*rule)()) return found;
        return std::nullopt;
    }

    Found find_stall() const {
        if (Found skip = never_fetched()) return skip;
        // Only the process that runs now has stalled.
        const Happening* restart = record_.last(Kind::end);
        const bool is_sent = send_ != nullptr && (restart == nullptr || restart < send_);
        if (is_sent && send_->fate != Fate::served)
            return of(say_.fill("Sending it to {} failed, and the program has neither recovered "
                                "from that nor exited.",
                                "把它发往 {} 失败了，程序既没有恢复，也没有退出。", send_->text),
                      say_("Retry after errors, or exit so that a supervisor can restart it.",
                           "出错后要重试，或者退出以便被重启。"));
        if (is_sent && commit_ == nullptr)
            return of(say_.fill("The program sent it to {}, and then went silent without a commit.",
                                "程序把它发往了 {}，之后就没有了动静，也没有提交。", send_->text),
                      stall_fix());
        // Without these, the history does not show what was fetched.
        if (!record_.input || record_.steps.empty() || is_shared() || commit_ != nullptr)
            return std::nullopt;
        if (record_.next(Kind::fetch, restart) != nullptr)
            return of(say_("The program asked for it, but went silent before it had finished it.",
                           "程序请求了它，但还没处理完就没有了动静。"),
                      stall_fix());
        bool is_new = false;  // the latest process has fetched nothing
        for (const Happening& one : run_.history)
            is_new = one.kind == Kind::end || (is_new && one.kind != Kind::fetch);
        return of(is_new ? say_("After its restart, the program never fetched it.",
                                "重启之后，程序一直没有拉取它。")
                         : say_("The consumer stopped fetching before it had got this record.",
                                "消费者还没取到这条消息就停止了拉取。"),
                  stall_fix());
    }

private:
    std::string_view stall_fix() const {
        return say_(
            "If its output shows an error that has ended the consumer, exit after that error, so "
            "that a supervisor can restart the program. Otherwise try a newer version of the "
            "client library, or restart the program when its lag stops falling.",
            "如果输出里有使消费者停止的错误，请在这个错误之后退出，以便被重启。否则请尝试更新的客户"
            "端库，或者在积压不再减少时重启程序。");
    }

    Diagnosis of(std::string_view why, std::string_view fix, Remedy remedy = Remedy::none) const {
        // That advice is only about automatic commits, which this program does not seem to use.
        if (remedy == Remedy::commit_later && trial_.framework == "librdkafka" &&
            !run_.baseline.commits_on_timer() && !is_commit_late())
            remedy = Remedy::none;
        return {std::string(why), std::string(fix) + advice_for(trial_.framework, remedy, say_)};
    }
    static bool is_produce(const Happening* send) {
        return send != nullptr && !send->partition.topic.empty();
    }
    /// Manual commits hide automatic ones, unless a record is held for as long as the default of
    /// auto.commit.interval.ms.
    bool is_commit_late() const {
        return fetch_ != nullptr && commit_ != nullptr &&
               commit_->time_ns - fetch_->time_ns >= core::seconds(5).ns;
    }
    bool is_shared() const { return !run_.share_groups.empty(); }

    Found never_fetched() const {
        const Happening* position = record_.skipping_start();
        // A group with offsets gets its input late, too, if it has been seen to ignore them.
        if (run_.has_jumped_ahead && run_.baseline.commits.empty())
            return of(say_("After its restart, the consumer began at the end of the topic, because "
                           "it has no committed offsets.",
                           "消费者没有已提交的偏移量，所以重启后从主题末尾开始读。"),
                      say_("Use a consumer group with a fixed group.id, or store the offsets with "
                           "the results.",
                           "使用 group.id 固定的消费者组，或者把偏移量和结果存在一起。"));
        if (position == nullptr) return std::nullopt;
        return of(
            say_.fill("The consumer began at offset {}, although its group had not committed "
                      "that far.",
                      "消费者从偏移量 {} 开始读，而它的组并没有提交到那里。", position->from),
            say_("If the program keeps its own offsets, store each together with its result. "
                 "Otherwise the client library has ignored the committed offset, so try a newer "
                 "version.",
                 "如果程序自己保存偏移量，请把它和结果一起保存。否则是客户端库忽略了已提交的偏移量"
                 "，请尝试更新的版本。"));
    }

    Found deduplicated() const {
        if (!is_produce(send_) || !send_->has_arrived() ||
            record_.next(Kind::deduplicated, send_) == nullptr)
            return std::nullopt;
        return of(
            say_("The broker dropped its batch as a duplicate, because the producer had "
                 "used the same sequence number for a different batch.",
                 "Broker 把它的批次当作重复丢弃了，因为生产者已经把同一个序列号用于另一个批次。"),
            say_("This is a defect of the client library. Try a newer version, or await "
                 "each send before the next.",
                 "这是客户端库的缺陷。请尝试更新的版本，或者等一次发送完成后再发下一次。"));
    }

    /// The program had another chance after a crash, and did not take it.
    Found skipped_when_repeated() const {
        if (end_ == nullptr) return std::nullopt;
        const bool is_repeated = record_.input ? record_.next(Kind::fetch, end_) != nullptr
                                               : !is_produce(send_) || send_->fate == Fate::cut_off;
        if (!is_repeated || (send_ != nullptr && send_ > end_ && send_->fate == Fate::rejected))
            return std::nullopt;
        return of(
            record_.input
                ? say_("Kafka delivered it again after the crash, but the program skipped it. So "
                       "the crash came between two writes, and the first had marked it as done.",
                       "宕机后 Kafka 再次投递了它，但程序跳过了它。所以宕机发生在两次写入之间，而第"
                       "一次写入已把它标记为完成。")
                : say_(
                      "The program did not finish it after the crash. So the crash came between "
                      "two writes, and the first had marked it as done or accepted.",
                      "宕机后程序没有完成它。所以宕机发生在两次写入之间，而第一次写入已把它标记为完"
                      "成或已接受。"),
            say_("Make both writes in one transaction, with an outbox table if one goes to Kafka. "
                 "Otherwise mark work as done only after its result is stored or acknowledged.",
                 "把两次写入放在一个事务里；如果其中一次写 Kafka，就使用 outbox "
                 "表。否则要在结果保存或得到确认之后，再把工作标记为完成。"));
    }

    Found failed_send() const {
        if (send_ == nullptr || send_->fate != Fate::rejected) return std::nullopt;
        if (commit_ != nullptr && end_ != nullptr && commit_ < record_.next(Kind::send))
            return std::nullopt;
        if (commit_ != nullptr && record_.next(Kind::end, commit_) != nullptr)
            return of(say_("A send failed, and the program committed its offset before a retry had "
                           "succeeded.",
                           "有一次发送失败了，程序在重试成功之前就提交了它的偏移量。"),
                      say_("Commit only up to the first record that waits for a retry.",
                           "只提交到第一条等待重试的消息之前。"),
                      is_produce(send_) ? Remedy::check_sends : Remedy::none);
        if (commit_ != nullptr && trial_.is_stall())
            return of(
                say_.fill("Sending it to {} failed. The program committed past it anyway, and then "
                          "stopped working.",
                          "把它发往 {} 失败了。程序仍然提交并越过了它，然后停止了工作。",
                          send_->text),
                say_("After a failed send, send again or exit without a commit. A consumer with "
                     "automatic commits also commits when it is closed.",
                     "发送失败后要重发，或者不提交就退出。使用自动提交的消费者在关闭时也会提交。"));
        if (!is_produce(send_))
            return of(say_.fill("Its request to {} failed, and the program went on without it.",
                                "它发往 {} 的请求失败了，程序丢下它继续运行。", send_->text),
                      say_("Check every response and its status. Retry without a limit, or exit "
                           "without a commit.",
                           "检查每个响应及其状态。无限次重试，或者不提交就退出。"),
                      Remedy::commit_later);
        return of(
            say_("A send failed, and the program went on as if it had succeeded.",
                 "有一次发送失败了，程序却当作成功继续运行。"),
            say_("Check the result of every send. After a failure, send again or exit before "
                 "you commit offsets or mark the record as sent.",
                 "检查每次发送的结果。失败后要重发或退出，不要提交偏移量，也不要标记为已发送。"),
            Remedy::check_sends);
    }

    Found committed_early() const {
        if (commit_ == nullptr || (end_ == nullptr && !is_shared())) return std::nullopt;
        if (is_produce(send_) && send_->fate == Fate::cut_off)
            return of(say_("The program committed past it before a broker had acknowledged its "
                           "result.",
                           "Broker 还没确认它的结果，程序就提交并越过了它。"),
                      say_("Flush the producer and check the results before you commit offsets or "
                           "exit.",
                           "提交偏移量或退出之前，先 flush 生产者并检查结果。"),
                      Remedy::check_sends);
        if (is_shared())
            return of(
                say_("The program accepted records before it had finished them. With implicit "
                     "acknowledgment, every poll() accepts the records of the previous one.",
                     "程序在处理完消息之前就确认了它们。使用隐式确认时，每次 poll() "
                     "都会确认上一次取到的消息。"),
                say_("Finish the records before the next poll() or commitSync(), or set "
                     "share.acknowledgement.mode=explicit and acknowledge each one after its work.",
                     "在下一次 poll() 或 commitSync() 之前处理完消息，或者设置 "
                     "share.acknowledgement.mode=explicit 并在处理完成后逐条确认。"));
        const std::string_view why = say_("The program committed past it before it had stored it.",
                                          "程序还没保存它，就提交并越过了它。");
        if (run_.baseline.commits_on_timer())
            return of(why,
                      say_("Turn off automatic commits, and commit an offset only when all records "
                           "before it are processed.",
                           "关闭自动提交，只在一个偏移量之前的消息全部处理完后才提交它。"),
                      Remedy::commit_later);
        if (record_.was_overtaken)
            return of(why, say_("Commit only the lowest offset that is not finished, for each "
                                "partition.",
                                "对每个分区，只提交最小的未完成偏移量。"));
        if (is_commit_late())
            return of(
                why,
                say_(
                    "Commit only after the records are processed. This commit came so late that it "
                    "may be an automatic one, in addition to the program's own.",
                    "消息处理完之后再提交。这次提交来得很晚，可能是程序自己的提交之外的自动提交。"),
                Remedy::commit_later);
        return of(why,
                  say_("Commit only after the records are processed and their output is "
                       "acknowledged.",
                       "消息处理完、输出得到确认之后再提交。"),
                  Remedy::commit_later);
    }

    Found dropped() const {
        if (fetch_ == nullptr || commit_ == nullptr || record_.next(Kind::join) == nullptr)
            return std::nullopt;
        return of(say_("The program held it during a rebalance, and then committed past it without "
                       "having stored it.",
                       "重平衡时它还在程序手里，之后程序没有保存它就提交并越过了它。"),
                  say_("When partitions are revoked, finish the records that you hold before you "
                       "commit, or commit only those that are finished.",
                       "分区被撤销时，先处理完手里的消息再提交，或者只提交已完成的消息。"));
    }

    /// The same process has sent the same bytes twice, without having fetched the record again.
    Found sent_twice() const {
        for (const Happening* first = record_.next(Kind::send); first != nullptr;
             first = record_.next(Kind::send, first)) {
            const Happening* again = record_.next(Kind::send, first);
            const Happening* fetch = record_.next(Kind::fetch, first);
            if (again == nullptr || !first->has_arrived() || again->life != first->life ||
                again->contents != first->contents || (fetch != nullptr && fetch < again))
                continue;
            if (!is_produce(first))
                return of(say_.fill("The program sent it to {} again, although the first request "
                                    "had taken effect.",
                                    "第一个请求已经生效，程序却又把它发给了 {}。", first->text),
                          idempotent_write());
            if (run_.is_idempotent) return std::nullopt;
            return of(say_("The producer retried a batch that the broker had already written.",
                           "生产者重发了 Broker 已经写入的批次。"),
                      say_("Set enable.idempotence=true.", "设置 enable.idempotence=true。"));
        }
        return std::nullopt;
    }

    Found done_twice() const {
        const bool is_repeated = record_.input && !is_shared() ? fetch_ != record_.last(Kind::fetch)
                                                               : end_ != nullptr || is_shared();
        if (!is_repeated) return std::nullopt;
        const bool is_in_topic = std::ranges::all_of(trial_.differences, [](const Difference& one) {
            return one.check.is_topic() || !one.has_surplus();
        });
        const std::string_view why = say_(
            "Work was done, but the fault came before that was committed, so it was done again.",
            "工作做完了，但还没提交就遇到故障，于是又做了一遍。");
        if (!is_in_topic) return of(why, idempotent_write());
        if (std::ranges::count(run_.history, Kind::offsets_in_transaction, &Happening::kind) == 0)
            return of(why,
                      say_("Commit the offsets in the transaction that writes the output "
                           "(sendOffsetsToTransaction), or accept duplicates with --at-least-once.",
                           "在写输出的同一个事务里提交偏移量（sendOffsetsToTransaction），或者用 "
                           "--at-least-once 接受重复。"));
        if (record_.next(Kind::join) == nullptr) return std::nullopt;
        return of(say_("After a rebalance it was fetched again, while its first transaction was "
                       "still open. Both transactions were committed.",
                       "重平衡之后它被再次拉取，而它的第一个事务还没结束。两个事务都提交了。"),
                  say_("Finish or abort the transaction before you give up partitions.",
                       "交出分区之前，先提交或中止事务。"));
    }

    std::string_view idempotent_write() const {
        return say_(
            "Make the write idempotent, for example with a unique key that comes from the "
            "record.",
            "让写入幂等，例如使用来自消息的唯一键。");
    }

    const RecordHistory& record_;
    const TrialResult& trial_;
    const Outcome& run_;
    const Speech& say_;
    // The first fetch, commit and end, and the last send. Each may be null.
    const Happening* fetch_;
    const Happening* commit_;
    const Happening* send_;
    const Happening* end_;
};

}  // namespace

std::optional<Diagnosis> cause_in_history(const RecordHistory& record, const TrialResult& trial,
                                          const Speech& say) {
    return CauseFinder(record, trial, say).find();
}

std::optional<Diagnosis> stall_in_history(const RecordHistory& record, const TrialResult& trial,
                                          const Speech& say) {
    return CauseFinder(record, trial, say).find_stall();
}

}  // namespace brokerscope::sim::crash_test
