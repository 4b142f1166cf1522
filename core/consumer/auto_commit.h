#pragma once
// enable.auto.commit: when offsets are committed without the application's doing, and which.
//
// Kafka's Java client commits inside `poll`, every auto.commit.interval.ms, what earlier polls have
// returned: whoever polls again has done with it. librdkafka stores an offset as soon as it hands
// the record out, and commits what is stored by a timer of its own, whether or not the application
// is done: a crash then loses what it was working on.

#include "core/client/client_profile.h"
#include "core/config/consumer_config.h"
#include "core/consumer/offset_commits.h"

#include <functional>

namespace brokerscope::core {

class AutoCommit {
public:
    /// `consumed` names what Java's client would commit. `on_change` is called when it is time to
    /// look again. `commits` and `config` outlive this.
    AutoCommit(Env& env, OffsetCommits& commits, const ConsumerConfig& config,
               ClientProfile profile, std::function<Offsets()> consumed,
               std::function<void()> on_change);

    /// The application is inside `poll`, and has not taken anything of it yet.
    void advance();
    /// The same, with one commit at a time (CommitRequestManager.AutoCommitState).
    void advance_unless_in_flight();
    /// The application has called `poll`.
    void on_poll();
    /// An assignment has come into force.
    void restart();
    /// Commits what is due at the end of an assignment or of the consumer, and calls back; at once
    /// with `none` if nothing is to be committed automatically.
    void commit_now(CommitMode mode, OnCommitted on_answer);

    /// librdkafka: the application has these behind it.
    void store(const Offsets& offsets);
    /// Not ours any more.
    void forget(const std::function<bool(const TopicPartition&)>& is_owned);
    void close() { timer_.disarm(); }

private:
    void commit_stored();
    void arm(Duration after);
    void start_interval();

    Env& env_;
    OffsetCommits& commits_;
    const ConsumerConfig& config_;
    ClientProfile profile_;
    std::function<Offsets()> consumed_;
    std::function<void()> on_change_;
    Offsets stored_;           ///< librdkafka
    Offsets committed_;        ///< librdkafka: what was sent of it
    bool in_flight_ = false;   ///< a periodic commit
    bool is_awaited_ = false;  ///< the next one is due when that is answered
    Instant due_;
    Timer timer_;
};

}  // namespace brokerscope::core
