#pragma once
// The scoreboard of a recording at any of its events, from its account.

#include "sim/judge/view/records/scores.h"
#include "sim/session/recording.h"

#include <vector>

namespace brokerscope::sim {

class RunScores {
public:
    /// `recording` outlives it.
    explicit RunScores(const Recording& recording);

    Scores at(trace::EventId event) const;

private:
    /// A record moves to another term. One that is sent now comes from `Score::sent`.
    struct Move {
        trace::EventId event;
        Score from, to;
    };

    static void apply(const Move& move, Scores& scores);

    const Recording& recording_;
    std::vector<Move> moves_;          // in the order of their events
    std::vector<Scores> checkpoints_;  // before every `checkpoint_moves` of them
};

}  // namespace brokerscope::sim
