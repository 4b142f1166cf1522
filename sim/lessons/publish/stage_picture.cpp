#include "sim/lessons/publish/stage_picture.h"

#include "sim/picture/export/svg.h"
#include "sim/picture/scene/camera.h"
#include "sim/picture/stage/stage.h"

namespace brokerscope::sim::lesson {

namespace {

constexpr scene::Size paper{1120, 560};

}  // namespace

std::string stage_picture(const Recording& recording, const Stop& stop,
                          const std::vector<std::string>& focus, const stage::Options& options,
                          std::string_view language) {
    scene::Camera camera(recording.scenario(), recording.store(), recording.index(),
                         recording.flights(), recording.harms());
    const std::size_t behind = camera.reader().lower_bound(trace::EventId{stop.event.value + 1});
    const scene::Moment moment = camera.behind(behind, stop.time);
    const scene::Look look{.theme = scene::light_theme(),
                           .language = language,
                           .size = paper,
                           .selected = {},
                           .focus = {focus.begin(), focus.end()},
                           .lit = {}};
    return to_svg(stage::draw(moment, look, options), {.title = {}, .language = language});
}

}  // namespace brokerscope::sim::lesson
