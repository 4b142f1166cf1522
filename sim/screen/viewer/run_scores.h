#pragma once
// The scoreboard of a run at any of its events, from its account.

#include "sim/judge/view/records/scores.h"
#include "sim/session/recording.h"

#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace brokerscope::sim {

class RunScores {
public:
    /// `recording` outlives it.
    explicit RunScores(const Recording& recording);
    /// `records` outlives it, and its last event is `last`. Nobody waits for `ignored_readers`.
    RunScores(const RecordList& records, const Account& account, trace::EventId last,
              const std::set<std::string>& ignored_readers = {});

    Scores at(trace::EventId event) const;
    /// The term of `Score::sent` that counts it after `event`; nothing if it had not been sent.
    std::optional<Score> term_of(RecordId record, trace::EventId event) const;
    /// Those that `Score::sent` or one of its terms counts then, in the order in which they were
    /// sent.
    std::vector<RecordId> records_in(Score score, trace::EventId event) const;

private:
    /// A record moves to another term. One that is sent now comes from `Score::sent`.
    struct Move {
        trace::EventId event;
        Score from, to;
        RecordId record;
    };

    static void apply(const Move& move, Scores& scores);

    std::span<const Harm> harms_;
    std::vector<Move> moves_;          // in the order of their events
    std::vector<Scores> checkpoints_;  // before every `checkpoint_moves` of them
};

}  // namespace brokerscope::sim
