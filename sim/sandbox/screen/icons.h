#pragma once
// The small line drawings on the sandbox's buttons and nodes.

#include "sim/tell/scene/sketch.h"

#include <cstdint>

namespace brokerscope::sim::sandbox {

/// The first seven are in the order of `Tool`.
enum class Icon : std::uint8_t {
    crash,
    power,
    isolate,
    pause,
    restart,
    drop_request,
    drop_response,
    none,
    play,
    plus,
    minus,
    close,
    tick,
    broker,
    producer,
    consumer,
};

void draw_icon(scene::Sketch& sketch, Icon icon, scene::Point centre, double size,
               scene::Colour colour);

}  // namespace brokerscope::sim::sandbox
