#pragma once
// "It cannot be done" is proved: every way to act is tried, and none reaches the goal.
//
//   the story, undisturbed ──────●──────────────●────────▶     one world a worker, only ever
//   onwards
//                                ├ crash a      ├ crash a
//                                ├ crash b      ├ pause b      at each moment the world is forked
//                                └ pause a      └ …            for each act, and plays to its end
//
// Acts of equal effect stand for each other (placements.h). An act on a message is part of the
// story from its beginning: that run is made whole.

#include "sim/lessons/model/lesson.h"
#include "sim/session/recording.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

/// An act as it came to pass in a run.
struct ActDone {
    std::string word;    ///< `crash`; `set`: another setting
    std::string target;  ///< `billing-2`, `max.poll.records=1`
    core::Instant at;    ///< of a setting the beginning
};

/// What was tried, and what came of it.
struct Exploration {
    std::uint64_t runs = 0;                           ///< that were made
    std::uint64_t planned = 0;                        ///< that there are
    bool complete = false;                            ///< all of them were made
    std::shared_ptr<const Recording> counterexample;  ///< null: none reaches the goal
    std::string acts;           ///< of the counterexample, as a scenario file has them
    std::vector<ActDone> done;  ///< the same, as they came to pass
    // The last that was tried: word of its action, and when; no time for an act on a message.
    std::string trying;
    std::optional<core::Instant> trying_at;
};

/// Tries every placement of every allowed act, up to `acts_max` together, in as many processes as
/// the machine has processors; of more than `runs_max` only every so-manieth. `go_on` is told now
/// and then how far it is, and may stop it.
Exploration explore(const Try& challenge, const Recording& undisturbed,
                    const std::function<bool(const Exploration&)>& go_on = {},
                    std::uint64_t runs_max = 20'000);

/// The same for all that a challenge of a lesson allows: first another value of each setting that
/// it offers. `undisturbed` is its own run.
Exploration explore(const Lesson& lesson, const Try& challenge, const Recording& undisturbed,
                    const std::function<bool(const Exploration&)>& go_on = {});

/// "Not possible: all 412 ways to act were tried.", or which act does it, and when, in `language`.
std::string sentence_of(const Exploration& exploration, std::string_view language);

}  // namespace brokerscope::sim::lesson
