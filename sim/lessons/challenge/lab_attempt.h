#pragma once
// Runs and checks an attempt at a lab, for the student and again for the teacher.

#include "sim/lessons/challenge/challenge.h"

namespace brokerscope::sim::lesson {

/// What a student has done in a challenge.
struct Moves {
    std::vector<std::string> actions = {};   ///< see answer_actions.h
    std::vector<std::string> settings = {};  ///< `PATH=VALUE`
    bool had_cases = true;  ///< false: release 0.3.0 gave every student the task as it is written

    bool empty() const { return actions.empty() && settings.empty(); }
    friend auto operator<=>(const Moves&, const Moves&) = default;
};

Moves moves_in(const Recording& run, std::vector<std::string> settings);

struct Attempt {
    Judged judged;
    /// If the fault search has found a failure, it is that run.
    std::shared_ptr<const Recording> run;
};

/// Gets the share that is done. False interrupts the work, whose error is then empty.
using OnProgress = std::function<bool(double)>;

/// Fails on a move that the screen does not offer, such as one crash of three brokers.
std::expected<Attempt, std::string> replay(const Lesson& lesson, const Try& task,
                                           const Moves& moves, const OnProgress& go_on);
/// Pre: `lab` is a student's variant, and its task is a challenge.
std::expected<Attempt, std::string> replay(const Lesson& lab, const Moves& moves,
                                           const OnProgress& go_on);

/// The run of `replay` with its last `actions` faults as the student's own edits, so that they can
/// be undone and added to. Null if `go_on` interrupts it.
std::shared_ptr<const Recording> with_own_edits(const Recording& replayed, std::size_t actions,
                                                const OnProgress& go_on);

/// The lab's own solution, as a student would click it. The same precondition holds.
std::expected<Moves, std::string> solution_moves(const Lesson& lab);

}  // namespace brokerscope::sim::lesson
