#pragma once
// Tells an application's group how far it is, when and as the scenario says (`commit`).
//
// What the consumer commits by itself (enable.auto.commit) is not told here.

#include "core/consumer/consumer.h"
#include "sim/scenario/scenario.h"
#include "sim/world/app/progress.h"

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <utility>

namespace brokerscope::sim {

class Committer {
public:
    /// Both outlive it.
    Committer(core::Consumer& consumer, const scenario::Commit& rule)
        : consumer_(consumer), rule_(rule) {}

    void on_polled(const core::TopicPartition& partition, core::Offset from, std::int32_t count,
                   core::LeaderEpoch epoch = core::no_leader_epoch);
    /// A record is done with. True: a commit is due (`every`).
    bool on_finished(const core::TopicPartition& partition, core::Offset offset);
    /// Where the next reader would begin, if this record were done now too.
    core::Offset next_after(const core::TopicPartition& partition, core::Offset offset) const;
    /// The offset after the partition's finished records; empty if it has been revoked.
    core::Offsets finished(const core::TopicPartition& partition) const;
    /// Nothing if every polled record of the partition is finished.
    std::optional<core::Offset> first_unfinished(const core::TopicPartition& partition) const;
    /// How many more records must finish before a commit is due. Pre: `every` is a number.
    std::int64_t until_due() const { return rule_.every - finished_ % rule_.every; }
    /// Somebody else has them from now on.
    void forget(const core::PartitionList& partitions);

    /// There is something that a commit would tell.
    bool has_news() const { return !news().empty(); }
    /// Commits what is new; `then` follows with the answer, or at once if nothing is new or, async,
    /// nobody waits for it. commitSync() blocks the polling thread, so a synchronous commit starts
    /// only after the previous one has returned.
    void commit(core::CommitMode mode, const core::OnCommitted& then);
    /// `handler` is called when a commit fails, before its `then`.
    void on_failure(std::function<void(core::ErrorCode)> handler) {
        on_failure_ = std::move(handler);
    }
    /// Commits without an answer yet.
    std::int32_t open() const { return open_; }

private:
    core::Offsets news() const;
    void send(core::CommitMode mode, const core::OnCommitted& then);
    void send_waiting();

    core::Consumer& consumer_;
    const scenario::Commit& rule_;
    std::map<core::TopicPartition, Progress> progress_;
    std::map<core::TopicPartition, core::Offset> told_;  ///< asked to be stored, and not refused
    /// By the offset from which each applies. Kept only if commits carry an epoch.
    std::map<core::TopicPartition, std::map<core::Offset, core::LeaderEpoch>> epochs_;
    std::function<void(core::ErrorCode)> on_failure_;
    std::deque<core::OnCommitted> waiting_;  ///< synchronous commits that have not started
    bool is_blocked_ = false;
    std::int64_t finished_ = 0;
    std::int32_t open_ = 0;
};

}  // namespace brokerscope::sim
