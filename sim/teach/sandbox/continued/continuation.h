#pragma once
// A lesson's or a scenario's run that continues as a sandbox.
//
// Unlike a cluster that the user builds, it is recorded ahead, and again after each action. Only
// the checks of a whole run know the harm in every kind of application, and only a recording can be
// played at a pace that shows messages on a fast network.

#include "sim/teach/actions/acts.h"
#include "sim/teach/playback/playhead.h"
#include "sim/tell/stage/options.h"

#include <expected>

namespace brokerscope::sim::sandbox {

struct Continuation {
    std::string scenario;  ///< with the user's actions among its faults
    Position at;
    stage::Layers shown = {};
    stage::Layers hidden = {};
    core::BehaviorLevel behavior_level = core::current_behavior_level;
};

using Recorded = std::expected<std::shared_ptr<const Recording>, std::string>;

/// How far a recording reaches beyond the cursor: longer than the default delivery.timeout.ms.
inline constexpr core::Duration headroom = core::seconds(150);

/// The same run up to `at`. Pre: no real client took part.
Continuation continuation_of(const Recording& recording, Position at,
                             const stage::Options& staging);
/// Its main phase ends only with the scenario's duration, which is raised to leave the headroom.
Recorded record(const Continuation& continuation, const std::function<bool()>& go_on);

/// The scenario with one more action, just after `now`. The user's later actions are dropped.
std::string with_action(const Recording& recording, core::Instant now, const ActChoice& choice);
/// The scenario with these `PATH=VALUE` from its start. Pre: `other_settings` offered them.
std::string with_changes(const Recording& recording, const std::vector<std::string>& sets);

/// An ordinary scenario file, whose last line is a comment with the behavior level, the cursor and
/// the layers.
std::string saved_text(const Continuation& continuation);
/// Nothing if the file has no such comment, or one from a later release.
std::optional<Continuation> parse_continuation(std::string_view file);

}  // namespace brokerscope::sim::sandbox
