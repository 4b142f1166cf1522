#pragma once
// The account of a sandbox at its present moment, in the form that its screen asks for.

#include "sim/run/account_so_far.h"
#include "sim/screen/viewer/run_scores.h"

#include <set>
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

    /// `so_far` has dated harms, and is from after event `last`. Nobody waits for `removed_groups`.
    LiveAccount(AccountSoFar so_far, trace::EventId last, std::int64_t acked,
                const std::set<std::string>& removed_groups);
    LiveAccount(const LiveAccount&) = delete;
    LiveAccount& operator=(const LiveAccount&) = delete;

    const Scores& scores() const { return scores_; }
    /// Those that a card shows, in the order in which they happened.
    std::span<const Harm> harms() const { return harms_; }
    /// The term of `Score::sent` that counts it; nothing if it has not been sent.
    std::optional<Score> term_of(RecordId record) const { return terms_.last_term_of(record); }
    Record record(RecordId id) const;

private:
    AccountSoFar so_far_;
    RunScores terms_;
    Scores scores_;
    std::vector<Harm> harms_;
};

/// The number of the score that counts this kind of harm. Pre: a card shows it.
Score score_of(Harm::Kind kind);

}  // namespace brokerscope::sim::sandbox
