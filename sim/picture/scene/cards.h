#pragma once
// The marks that every picture of records shares: a record's card, its ghost, and the small signs
// for harm, for a leader and for "look here".

#include "sim/picture/scene/drawing/sketch.h"

#include <cstdint>
#include <string_view>

namespace brokerscope::sim::scene {

struct CardStyle {
    Colour fill;
    Pen edge;
    Colour ink;
};
CardStyle leader_card(const Theme& theme);
CardStyle follower_card(const Theme& theme);
/// On a node that is down, or outside the ISR.
CardStyle idle_card(const Theme& theme);
/// In the hands of the group member with this number, from 0.
CardStyle member_card(const Theme& theme, std::size_t member);
CardStyle ghost_card(const Theme& theme);

/// For a key or a measure. No blue and no vermilion: those belong to replicas and to harm.
Colour series_color(std::size_t number);

/// A card with a cut corner.
void draw_card(Sketch& sketch, Rect rect, std::string_view label, const CardStyle& style);

enum class HarmSign : std::uint8_t { lost, duplicate, out_of_order, other };
/// A disc in the color of harm, with a cross, a 2 or a backward arrow.
void draw_harm_sign(Sketch& sketch, Point centre, double radius, HarmSign sign, const Theme& theme);
/// An arc from the top of a duplicate to the top of its original.
void draw_tie(Sketch& sketch, Point from, Point to, double height, const Theme& theme);
void draw_crown(Sketch& sketch, Rect rect, Colour colour);
/// The yellow ground behind what a picture is about. Draw it before that thing.
void draw_attention(Sketch& sketch, Rect around, const Theme& theme);

/// The same picture, `factor` times as large.
DrawList scaled(DrawList list, double factor);

}  // namespace brokerscope::sim::scene
