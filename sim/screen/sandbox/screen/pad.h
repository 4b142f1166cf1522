#pragma once
// What the sandbox's own controls draw with, and those controls.

#include "sim/picture/stage/marks.h"
#include "sim/picture/stage/scoreboard.h"
#include "sim/picture/stage/source.h"
#include "sim/screen/sandbox/screen/frame.h"
#include "sim/screen/sandbox/screen/staging.h"
#include "sim/screen/sandbox/screen/words.h"

#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::sandbox {

struct Pad : Words, stage::Marks {
    /// `choices` are those of the viewer.
    Pad(scene::DrawList& into, const scene::Theme& look, std::string_view tongue,
        const Sandbox& model, const ViewState& shown, const stage::Options& choices);

    using Words::say;

    /// Null: none is shown.
    const Harm* shown_harm() const { return sandbox::shown_harm(state, sandbox); }
    /// As on its card.
    std::string label(RecordId record) const;

    const stage::Options staging;
    const scene::Moment moment;
    const stage::Source source;
    const Sandbox& sandbox;
    const Playthrough& run;
    const ViewState& state;
    const Topic& topic;             ///< the one on the stage
    const std::optional<int> zoom;  ///< if the topic still has that partition
    const LiveAccount& account;
    bool has_bars = false;  ///< the stage has no room for records
};

void draw_callout(Pad& pad, Rect area);
/// A way to the first lesson, until the user has changed something. Returns where it ends.
double offer_course(Pad& pad, Rect area);
void draw_settings(Pad& pad, Rect area);
/// The same for a phone. Each of these two starts at the top of `area`, and returns where it ends.
double stack_settings(Pad& pad, Rect area);
/// Tabs, if there are several.
double draw_topics(Pad& pad, Rect area);

}  // namespace brokerscope::sim::sandbox
