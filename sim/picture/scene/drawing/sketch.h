#pragma once
// A pencil over a draw list: short words for the marks that pictures are made of. Text is always
// cut to its place, so that it never runs out of it.

#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/drawing/theme.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scene {

class Sketch {
public:
    explicit Sketch(DrawList& list) : list_(list) {}

    /// Marks from here on belong to a new entity. Returns its index.
    EntityIndex begin(EntityKind kind, std::string id, Rect bounds, std::string name,
                      std::string description);
    /// Marks from here on belong to an entity that was begun before; -1: to none.
    void belong(EntityIndex entity) { entity_ = entity; }
    void end() { entity_ = -1; }
    /// To which the marks belong now.
    EntityIndex entity() const { return entity_; }

    void box(Rect rect, double radius, Brush fill, Pen pen = {});
    void ellipse(Rect rect, Brush fill, Pen pen = {});
    void circle(Point centre, double radius, Brush fill, Pen pen = {});
    void line(Point a, Point b, Pen pen);
    void polyline(std::vector<Point> points, Pen pen);
    void polygon(std::vector<Point> points, Brush fill, Pen pen = {});
    /// As much as fits into `rect`, one line. Returns the width of what was drawn; 0: nothing.
    double text(Rect rect, std::string_view what, const TextStyle& style);

private:
    friend class SpriteScope;
    Item& add(Item::Kind kind);

    DrawList& list_;
    EntityIndex entity_ = -1;
    SpriteIndex sprite_ = -1;
};

/// What is drawn while it exists moves as one sprite, except for what has a scope of its own.
class SpriteScope {
public:
    /// If `is_part`, the sprite's ID need only be unique within the sprite around it.
    SpriteScope(Sketch& sketch, Sprite sprite, bool is_part = false);
    ~SpriteScope() { sketch_.sprite_ = outer_; }
    SpriteScope(const SpriteScope&) = delete;
    SpriteScope& operator=(const SpriteScope&) = delete;

private:
    Sketch& sketch_;
    SpriteIndex outer_;
};

/// Why a thing has a ring: it belongs to the record that is followed, a lesson points at it, or a
/// person has chosen it. In every picture the same.
enum class Emphasis : std::uint8_t { lit, focus, selected };
struct Ring {
    double out = 0;  ///< how far outside of the thing
    Pen pen;
    Pen outline{};  ///< drawn below `pen`, for a color that is pale on its own
};
/// `line`: width of an ordinary line in this picture.
Ring ring_of(Emphasis why, const Theme& theme, double line);

/// WCAG's contrast of two opaque colours, 1 to 21.
double contrast(Colour a, Colour b);
/// `over` (with its alpha) painted on `ground`.
Colour blend(Colour over, Colour ground);
/// The same colour, seen through more: its alpha times `alpha`.
Colour faded(Colour colour, double alpha);
/// Whichever of the theme's dark and light inks is easier to read on `fill`.
Colour ink_on(Colour fill, const Theme& theme);

}  // namespace brokerscope::sim::scene
