#pragma once
// The account of a sandbox at its cursor, in the form that its screen asks for.

#include "sim/screen/viewer/run_scores.h"

#include <span>
#include <string>
#include <vector>

namespace brokerscope::sim::sandbox {

class LiveAccount {
public:
    /// One record, over all of its groups.
    struct Record {
        std::string topic;
        std::int32_t partition = -1;  ///< -1: it got into no batch
        core::Offset offset{-1};      ///< -1: the leader's log does not have it
        bool is_processed = false;    ///< by some group
        bool is_forgotten = false;    ///< its producer crashed before the send had a result
    };

    /// Its arguments outlive it. `view` is the cluster at the cursor.
    LiveAccount(const Recording& recording, const RunScores& terms, const ClusterView& view);

    trace::EventId event() const { return event_; }
    const Scores& scores() const { return scores_; }
    /// Those that a card shows, in the order in which they happened.
    std::span<const Harm> harms() const { return harms_; }
    /// The term of `Score::sent` that counts it; nothing if it has not been sent.
    std::optional<Score> term_of(RecordId record) const { return terms_.term_of(record, event_); }
    std::vector<RecordId> records_in(Score term) const { return terms_.records_in(term, event_); }
    Record record(RecordId id) const;

private:
    const Recording& recording_;
    const RunScores& terms_;
    const ClusterView& view_;
    trace::EventId event_;
    Scores scores_;
    std::vector<Harm> harms_;
};

/// The number of the score that counts this kind of harm. Pre: a card shows it.
Score score_of(Harm::Kind kind);

}  // namespace brokerscope::sim::sandbox
