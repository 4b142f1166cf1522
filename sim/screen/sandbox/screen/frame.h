#pragma once
// What surrounds the stage in every sandbox: a callout, the transport bar and the settings.

#include "sim/picture/stage/transport.h"

namespace brokerscope::sim::sandbox {

using scene::draw_icon;
using scene::Icon;

using scene::Align;
using scene::Colour;
using scene::Point;
using scene::Rect;
using stage::Button;
using stage::first_that_fits;
using stage::Marks;
using stage::sign_of;

inline constexpr double margin = 24;
inline constexpr double upright_margin = 12;
inline constexpr double settings_row_height = 62;
inline constexpr double control_height = 34;

/// From top to bottom, before the picture is scaled by `factor`.
struct Layout {
    Layout(scene::Size window, int settings_rows, bool is_presenting);
    /// For a slide: the transport bar is at the bottom, with no callout and no settings.
    static Layout of_slide(scene::Size window);

    double factor = 1;
    scene::Size size;
    Rect callout, transport, settings;
    Rect explanation;  ///< it and the transport bar above it replace those three
};
/// The scale of the single column on a phone.
double upright_factor(double width);

struct Callout {
    std::string headline;
    std::string detail;
    std::vector<Button> buttons = {};
    // Only a whole answer has these.
    std::vector<Button> steps = {};
    std::string fix = {};
};

struct Choice {
    std::string value;
    std::string text;
};

struct Setting {
    std::string id;
    std::string name;
    int value = 0;  ///< of a stepper, or the place of the chosen one
    std::vector<Choice> choices = {};
    bool begins_section = false;
};

/// Each of these that returns a number starts at the top of `area`, and returns where it ends.
double draw_transport(Marks& pad, Rect area, const stage::Transport& transport);
void draw_panel(Marks& pad, Rect area);
void draw_settings_row(Marks& pad, Rect area, const std::vector<Setting>& settings);
double wrap_settings(Marks& pad, Rect area, const std::vector<Setting>& settings);

Button close_button(const Marks& pad);
void draw_callout(Marks& pad, Rect area, const Callout& callout);
/// A callout with its steps and its fix, in place of the settings.
void draw_explanation(Marks& pad, Rect area, const Callout& callout);
double stack_callout(Marks& pad, Rect area, const Callout& callout);

}  // namespace brokerscope::sim::sandbox
