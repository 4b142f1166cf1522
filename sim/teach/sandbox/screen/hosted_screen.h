#pragma once
// A sandbox's whole screen, without any toolkit: a draw list, and what a press on each of its
// entities does. A host paints the list, passes on presses and time, and serves a few requests.

#include "sim/teach/sandbox/model/record_story.h"
#include "sim/tell/scene/draw_list.h"
#include "sim/tell/scene/theme.h"

#include <optional>

namespace brokerscope::sim::sandbox {

/// What only the host can do.
enum class Request : std::uint8_t {
    none,
    save,           ///< `saved_text()`, as a file
    ask_for_key,    ///< then `set_key`
    search,         ///< `break_it`, with `show_search` and `end_search`
    stop_work,      ///< on a search, a rerun or an explanation
    explain,        ///< `story_of` the `focus()`, with `show_story`
    open_trace,     ///< open the scenario at `focus()`
    ask_for_value,  ///< then `set_value`
    choose,         ///< show the `menu()`, and press the entity of the chosen entry
    rerun,          ///< `record` the `wanted()` continuation, with `show_run`
    close,          ///< return to the sandbox that the user has built
};

/// What the host's own controls decide.
struct Preferences {
    bool reduces_motion = false;
    bool is_presenting = false;
    bool is_slide = false;  ///< only the stage and the transport bar
};

struct Menu {
    struct Entry {
        std::string entity;
        std::string text;
    };
    std::string title;
    std::vector<Entry> entries = {};
};

struct Status {
    core::Instant now;
    bool is_moving = false;  ///< the next frame will differ, even without a press
    bool is_aiming = false;
    bool can_cancel = false;  ///< `button:cancel` would do something
    bool can_undo = false;
    bool can_redo = false;
};

class HostedScreen {
public:
    virtual ~HostedScreen() = default;

    virtual scene::DrawList draw(const scene::Theme& theme, std::string_view language,
                                 scene::Size size) const = 0;
    /// The same for a phone: everything in one column, as tall as it needs to be.
    virtual scene::DrawList draw_upright(const scene::Theme& theme, std::string_view language,
                                         double width) const = 0;
    virtual void set_preferences(Preferences preferences) = 0;

    /// `seconds` of real time have passed. False if the picture is still the same.
    virtual bool advance(double seconds) = 0;
    /// `entity` is an ID in the draw list, or one of the controls that only keys have:
    /// `button:redo`, `button:slower`, `button:faster`, `button:start`, `button:live`,
    /// `button:cancel`. `across` is where in the entity, from 0 to 1.
    Request press(std::string_view entity, double across = 0.5) { return on_press(entity, across); }

    virtual Status status() const = 0;
    virtual Menu menu(std::string_view language) const = 0;
    /// An ordinary scenario with everything that the user has done.
    virtual std::string scenario_text() const = 0;
    /// The same as a file that reopens as this sandbox.
    virtual std::string saved_text() const = 0;
    virtual std::optional<Focus> focus() const = 0;
    virtual void show_story(const RecordStory& story, std::string_view language) = 0;

private:
    virtual Request on_press(std::string_view entity, double across) = 0;
};

}  // namespace brokerscope::sim::sandbox
