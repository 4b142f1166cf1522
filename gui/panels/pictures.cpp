#include "gui/panels/pictures.h"

#include "sim/tell/scene/durability.h"
#include "sim/tell/scene/overview.h"
#include "sim/tell/scene/space_time.h"
#include "sim/tell/stage/stage.h"

namespace brokerscope::gui {

namespace {

sim::scene::DrawList ground(const Workspace& workspace, sim::scene::Size size) {
    return {.size = size, .ground = workspace.theme().ground, .items = {}, .entities = {}};
}

}  // namespace

SharedScale scaleOf(const sim::scene::Moment& first, const sim::scene::Moment& second) {
    return {std::max(sim::stage::places_for_all(first), sim::stage::places_for_all(second)),
            std::max(first.time, second.time)};
}

sim::scene::DrawList stagePicture(Workspace& workspace, sim::scene::Size size,
                                  const sim::stage::Options& options, StageForm form,
                                  SharedScale scale) {
    if (!workspace.isOpen()) return ground(workspace, size);
    sim::scene::Look look = workspace.look(size);
    look.places = scale.places;
    Playback& playback = *workspace.playback();
    if (form == StageForm::overview) return sim::scene::overview(playback.moment(), look);
    if (form == StageForm::durability) return sim::scene::durability(playback.moment(), look);
    if (form == StageForm::ownership)
        return sim::scene::ownership_chart(playback.ownership(), playback.moment(), look,
                                           scale.time);
    return sim::stage::draw(playback.moment(), look, options);
}

sim::scene::DrawList spaceTimePicture(Workspace& workspace, sim::scene::Size size,
                                      const sim::stage::Options& options) {
    if (!workspace.isOpen()) return ground(workspace, size);
    // The record that is followed has priority over the zoom.
    std::string partition = options.zoom;
    constexpr std::string_view kind = "record:";
    if (const auto lit = workspace.lit().lower_bound(kind);
        lit != workspace.lit().end() && lit->starts_with(kind))
        partition = lit->substr(kind.size(), lit->find('@') - kind.size());
    return sim::scene::space_time(workspace.playback()->moment(), workspace.look(size),
                                  workspace.playback()->story(partition));
}

sim::scene::DrawList loadPicture(Workspace& workspace, sim::scene::Size size,
                                 sim::scene::LoadRun beside) {
    if (!workspace.isOpen()) return ground(workspace, size);
    return sim::scene::load_chart(workspace.playback()->load(), workspace.look(size), beside);
}

sim::scene::DrawList logsPicture(Workspace& workspace, sim::scene::Size size,
                                 const sim::scene::LogsOptions& options, bool together,
                                 SharedScale scale) {
    if (!workspace.isOpen()) return ground(workspace, size);
    sim::scene::Look look = workspace.look(size);
    look.together = together;
    look.places = scale.places;
    return sim::scene::logs(workspace.playback()->moment(), look, options);
}

sim::scene::DrawList diskPicture(Workspace& workspace, sim::scene::Size size,
                                 const sim::scene::DiskShown& shown) {
    if (!workspace.isOpen()) return ground(workspace, size);
    return sim::scene::disk(workspace.playback()->moment(), workspace.look(size), shown);
}

}  // namespace brokerscope::gui
