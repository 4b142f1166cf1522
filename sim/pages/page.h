#pragma once
// What the pages of the web app have in common: the sandbox, a run and a lesson.

#include "sim/language/speech.h"
#include "sim/pages/laboratory.h"
#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/drawing/theme.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <expected>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::web {

using Json = nlohmann::json;
/// An error is a message for the user.
template <class Value>
using Result = std::expected<Value, std::string>;
using Reply = Result<Json>;

/// Below this width, in pixels, pictures are laid out for a phone.
inline constexpr double narrow_width = 700;

/// The host, and how the user wants things to look.
struct Context {
    Host host;
    Speech say{"en"};
    const scene::Theme* theme = &scene::light_theme();
    bool reduces_motion = false;
    bool is_slide = false;  ///< a page has only its stage and its transport bar

    /// A `go_on` for work of unknown length. It never says no: the host cancels by starting over.
    std::function<bool()> working(const Translatable& what) const {
        return [this, text = say(what)] {
            host.on_progress(-1, text);
            return true;
        };
    }
};

/// A picture and where it goes. Its list is drawn at `scale`.
struct Pane {
    scene::Point at;
    double scale = 1;
    scene::DrawList list;
};

struct Frame {
    std::vector<Pane> panes;
    std::vector<Pane> timeline;  ///< the transport bar, if it has its own canvas
    bool is_moving = false;      ///< the next frame will differ, even without a command
    Json state = Json::object();
};

class Page {
public:
    Page() = default;
    virtual ~Page() = default;
    Page(const Page&) = delete;
    Page& operator=(const Page&) = delete;

    /// After `seconds` of real time. The panes may need more height than `size` has.
    virtual Frame frame(double seconds, scene::Size size, double bar_width) = 0;
    virtual Reply command(std::string_view name, const Json& request) = 0;
    /// What a link holds: opening it shows the same again.
    virtual Json place() = 0;
    /// The same for a slide, which shows the picture that this page has now.
    virtual Json slide_place() { return place(); }
    /// Empty, or what the user gives up by asking for `slide_place`.
    virtual std::string slide_warning() { return {}; }
};

inline std::unexpected<std::string> unknown_command(std::string_view name) {
    return std::unexpected(fmt::format("There is no command \"{}\" on this page.", name));
}

}  // namespace brokerscope::sim::web
