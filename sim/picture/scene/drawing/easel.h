#pragma once
// A picture with its look: what is drawn says by a number to which entity it belongs, and what is
// selected gets its ring at the end. It draws with a `Sketch`.

#include "sim/language/speech.h"
#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/drawing/sketch.h"
#include "sim/picture/scene/moment.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scene {

/// Between the two, `part` of the way from `from` to `to`.
Colour mix(Colour from, Colour to, double part);

class Easel {
public:
    explicit Easel(const Look& look);
    Easel(const Easel&) = delete;
    Easel& operator=(const Easel&) = delete;

    EntityIndex entity(EntityKind kind, std::string id, Rect bounds, std::string name,
                       std::string description = {});
    void box(Rect rect, double radius, Brush fill, Pen pen, EntityIndex entity = -1);
    void ellipse(Rect rect, Brush fill, Pen pen, EntityIndex entity = -1);
    void line(Point from, Point to, Pen pen, EntityIndex entity = -1);
    void path(std::vector<Point> points, Pen pen, EntityIndex entity = -1);
    void polygon(std::vector<Point> points, Brush fill, Pen pen, EntityIndex entity = -1);
    /// Shortened with an ellipsis if it is too wide; nothing if not even that fits.
    void text(Rect rect, std::string_view text, const TextStyle& style, EntityIndex entity = -1);
    /// The pencil, for marks of this entity.
    Sketch& of(EntityIndex entity);

    /// Rings round what is selected, in focus or lit, above everything.
    DrawList finish() &&;

    const Look& look() const { return look_; }
    const Theme& theme() const { return look_.theme; }

    const Speech say;

private:
    const Look& look_;
    DrawList list_;
    Sketch sketch_{list_};
};

}  // namespace brokerscope::sim::scene
