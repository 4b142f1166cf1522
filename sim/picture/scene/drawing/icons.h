#pragma once
// The small line drawings on buttons and nodes.

#include "sim/picture/scene/drawing/sketch.h"

#include <cstdint>

namespace brokerscope::sim::scene {

/// The first seven are in the order of `stage::Tool`.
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
    step_back,
    step_forward,
    plus,
    minus,
    close,
    tick,
    broker,
    producer,
    consumer,
};

void draw_icon(Sketch& sketch, Icon icon, Point centre, double size, Colour colour);

}  // namespace brokerscope::sim::scene
