#pragma once
// What every part of the sandbox's screen draws with, and the parts themselves.

#include "sim/picture/stage/marks.h"
#include "sim/picture/stage/scoreboard.h"
#include "sim/screen/sandbox/screen/frame.h"
#include "sim/screen/sandbox/screen/live_source.h"

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::sandbox {

struct Pad : Words, stage::Marks {
    Pad(scene::DrawList& into, const scene::Theme& look, std::string_view tongue,
        const Sandbox& model, const ViewState& shown);

    using Words::say;

    /// Null: none is shown.
    const Harm* shown_harm() const { return sandbox::shown_harm(state, sandbox); }

    const LiveSource source;
    const Sandbox& sandbox;
    const Playthrough& run;
    const ViewState& state;
    const Topic& topic;             ///< the one on the board
    const std::optional<int> zoom;  ///< if the topic still has that partition
    const LiveAccount& account;
    bool has_bars = false;  ///< set by the board, if it has no room for records
};

/// Returns where they end.
double draw_tools(Pad& pad, Rect area);
void draw_board(Pad& pad, Rect area);
void draw_callout(Pad& pad, Rect area);

void draw_settings(Pad& pad, Rect area);

// The same parts for a phone. Each starts at the top of `area`, and returns where it ends.
double stack_tools(Pad& pad, Rect area);
double stack_board(Pad& pad, Rect area);

double stack_settings(Pad& pad, Rect area);
double stack_layer_menu(Pad& pad, Rect area);

/// The timeline runs from time 0 to here. It grows in steps, so that its marks stand still.
core::Instant timeline_end(const Sandbox& sandbox);

inline constexpr int slow_motion = 6;
/// How many times slower than its speed the clock runs now.
int slowdown_of(const Sandbox& sandbox, const ViewState& state);

stage::Transport transport_of(const Pad& pad);
/// Nothing for what an operator does.
std::optional<scene::TimelineMark> mark_of(const Firing& firing, std::string_view language);

}  // namespace brokerscope::sim::sandbox
