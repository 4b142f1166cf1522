#pragma once
// The parts of a disk's picture that stand round the log: the device with its arm, a look-up step
// by step, and the figures.

#include "sim/judge/view/disk_view.h"
#include "sim/picture/scene/disk/disk_plan.h"
#include "sim/picture/scene/drawing/easel.h"

namespace brokerscope::sim::scene {

struct DiskPicture {
    Easel& easel;
    const DiskPlan& plan;
    const DiskView& view;
    core::Instant now;
    core::Duration pace;  ///< virtual time that passes in a second on the screen

    TextStyle text(Colour colour, bool bold = false, Align align = Align::left) const {
        return {.size = plan.text, .bold = bold, .align = align, .colour = colour};
    }
    TextStyle small(Colour colour, Align align = Align::left, bool bold = false) const {
        return {.size = plan.small, .bold = bold, .align = align, .colour = colour};
    }
    Pen pen(Colour colour, double width = 1, Dash dash = Dash::solid) const {
        return {.colour = colour, .width = width * easel.theme().line * plan.scale, .dash = dash};
    }
    /// What is only in memory.
    Brush unsynced() const;
};

/// Over the files: where the device reads or writes, how it got there, and who waits.
void paint_device(const DiskPicture& picture);
/// How an offset or a time was found, a numbered line a step.
void paint_lookup(const DiskPicture& picture);
/// A row a figure, on one clock that ends now.
void paint_figures(const DiskPicture& picture);

/// A number in a disc: a step, wherever it happens in the picture.
void paint_step(const DiskPicture& picture, Point centre, int number);

}  // namespace brokerscope::sim::scene
