#include "sim/crash_test/report/record_causes.h"

#include "sim/crash_test/frameworks.h"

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
            return of(say_("Sending it to {} failed, and the program has neither recovered "
                           "from that nor exited.",
                           send_->text),
                      say_("Retry after errors, or exit so that a supervisor can restart it."));
        if (is_sent && commit_ == nullptr)
            return of(say_("The program sent it to {}, and then went silent without a commit.",
                           send_->text),
                      stall_fix());
        // Without these, the history does not show what was fetched.
        if (!record_.input || record_.steps.empty() || is_shared() || commit_ != nullptr)
            return std::nullopt;
        if (record_.next(Kind::fetch, restart) != nullptr)
            return of(say_("The program asked for it, but went silent before it had finished it."),
                      stall_fix());
        bool is_new = false;  // the latest process has fetched nothing
        for (const Happening& one : run_.history)
            is_new = one.kind == Kind::end || (is_new && one.kind != Kind::fetch);
        return of(is_new ? say_("After its restart, the program never fetched it.")
                         : say_("The consumer stopped fetching before it had got this record."),
                  stall_fix());
    }

private:
    std::string stall_fix() const {
        return say_(
            "If its output shows an error that has ended the consumer, exit after that error, so "
            "that a supervisor can restart the program. Otherwise try a newer version of the "
            "client library, or restart the program when its lag stops falling.");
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
                           "it has no committed offsets."),
                      say_("Use a consumer group with a fixed group.id, or store the offsets with "
                           "the results."));
        if (position == nullptr) return std::nullopt;
        return of(
            say_("The consumer began at offset {}, although its group had not committed "
                 "that far.",
                 position->from),
            say_("If the program keeps its own offsets, store each together with its result. "
                 "Otherwise the client library has ignored the committed offset, so try a newer "
                 "version."));
    }

    Found deduplicated() const {
        if (!is_produce(send_) || !send_->has_arrived() ||
            record_.next(Kind::deduplicated, send_) == nullptr)
            return std::nullopt;
        return of(say_("The broker dropped its batch as a duplicate, because the producer had "
                       "used the same sequence number for a different batch."),
                  say_("This is a defect of the client library. Try a newer version, or await "
                       "each send before the next."));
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
                ? say_("Kafka delivered it again after the crash, but the program skipped it. The "
                       "crash "
                       "may have come between two writes, of which the first marked it as done.")
                : say_("The program did not finish it after the crash. The crash may have come "
                       "between two writes, of which the first marked it as done or accepted."),
            say_("Make both writes in one transaction, with an outbox table if one goes to Kafka. "
                 "Otherwise mark work as done only after its result is stored or acknowledged."));
    }

    Found failed_send() const {
        if (send_ == nullptr || send_->fate != Fate::rejected) return std::nullopt;
        if (commit_ != nullptr && end_ != nullptr && commit_ < record_.next(Kind::send))
            return std::nullopt;
        if (commit_ != nullptr && record_.next(Kind::end, commit_) != nullptr)
            return of(say_("A send failed, and the program committed its offset before a retry had "
                           "succeeded."),
                      say_("Commit only up to the first record that waits for a retry."),
                      is_produce(send_) ? Remedy::check_sends : Remedy::none);
        if (commit_ != nullptr && trial_.is_stall())
            return of(
                say_("Sending it to {} failed. The program committed past it anyway, and then "
                     "stopped working.",
                     send_->text),
                say_("After a failed send, send again or exit without a commit. A consumer with "
                     "automatic commits also commits when it is closed."));
        if (!is_produce(send_))
            return of(
                say_("Its request to {} failed, and the program went on without it.", send_->text),
                say_("Check every response and its status. Retry without a limit, or exit "
                     "without a commit."),
                Remedy::commit_later);
        return of(say_("A send failed, and the program went on as if it had succeeded."),
                  say_("Check the result of every send. After a failure, send again or exit before "
                       "you commit offsets or mark the record as sent."),
                  Remedy::check_sends);
    }

    Found committed_early() const {
        if (commit_ == nullptr || (end_ == nullptr && !is_shared())) return std::nullopt;
        if (is_produce(send_) && send_->fate == Fate::cut_off)
            return of(say_("The program committed past it before a broker had acknowledged its "
                           "result."),
                      say_("Flush the producer and check the results before you commit offsets or "
                           "exit."),
                      Remedy::check_sends);
        if (is_shared())
            return of(
                say_("The program accepted records before it had finished them. With implicit "
                     "acknowledgment, every poll() accepts the records of the previous one."),
                say_("Finish the records before the next poll() or commitSync(), or set "
                     "share.acknowledgement.mode=explicit and acknowledge each one after its "
                     "work."));
        const std::string why = say_("The program committed past it before it had stored it.");
        if (run_.baseline.commits_on_timer())
            return of(why,
                      say_("Turn off automatic commits, and commit an offset only when all records "
                           "before it are processed."),
                      Remedy::commit_later);
        if (record_.was_overtaken)
            return of(why, say_("Commit only the lowest offset that is not finished, for each "
                                "partition."));
        if (is_commit_late())
            return of(
                why,
                say_(
                    "Commit only after the records are processed. This commit came so late that it "
                    "may be an automatic one, in addition to the program's own."),
                Remedy::commit_later);
        return of(why,
                  say_("Commit only after the records are processed and their output is "
                       "acknowledged."),
                  Remedy::commit_later);
    }

    Found dropped() const {
        if (fetch_ == nullptr || commit_ == nullptr || record_.next(Kind::join) == nullptr)
            return std::nullopt;
        return of(say_("The program held it during a rebalance, and then committed past it without "
                       "having stored it."),
                  say_("When partitions are revoked, finish the records that you hold before you "
                       "commit, or commit only those that are finished."));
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
                return of(say_("The program sent it to {} again, although the first request "
                               "had taken effect.",
                               first->text),
                          idempotent_write());
            if (run_.is_idempotent) return std::nullopt;
            return of(say_("The producer retried a batch that the broker had already written."),
                      say_("Set enable.idempotence=true."));
        }
        return std::nullopt;
    }

    Found done_twice() const {
        const bool is_repeated = record_.input && !is_shared() ? fetch_ != record_.last(Kind::fetch)
                                                               : end_ != nullptr || is_shared();
        if (!is_repeated) return std::nullopt;
        // With several groups, the history does not show whose commit and fetch these are.
        if (record_.input && !is_shared() && run_.groups.size() == 1 && commit_ != nullptr &&
            record_.next(Kind::fetch, commit_) != nullptr)
            return of(
                say_("The program fetched it again, although its group had committed past it."),
                say_("Resume at the committed offset. If the program does not seek and keeps no "
                     "offsets of its own, try a newer version of the client library."));
        const bool is_in_topic = std::ranges::all_of(trial_.differences, [](const Difference& one) {
            return one.check.is_topic() || !one.has_surplus();
        });
        const std::string why = say_(
            "Work was done, but the fault came before that was committed, so it was done again.");
        if (!is_in_topic) return of(why, idempotent_write());
        if (std::ranges::count(run_.history, Kind::offsets_in_transaction, &Happening::kind) == 0)
            return of(
                why,
                say_("Commit the offsets in the transaction that writes the output "
                     "(sendOffsetsToTransaction), or accept duplicates with --at-least-once."));
        if (record_.next(Kind::join) == nullptr) return std::nullopt;
        return of(say_("After a rebalance it was fetched again, while its first transaction was "
                       "still open. Both transactions were committed."),
                  say_("Finish or abort the transaction before you give up partitions."));
    }

    std::string idempotent_write() const {
        return say_(
            "Make the write idempotent, for example with a unique key that comes from the "
            "record.");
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
