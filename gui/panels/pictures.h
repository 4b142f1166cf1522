#pragma once
// The pictures of the window: what a workspace's cursor, selection and looks make of the pure
// functions of sim/tell/scene.

#include "gui/engine/workspace.h"
#include "sim/tell/scene/disk.h"
#include "sim/tell/scene/draw_list.h"
#include "sim/tell/scene/logs.h"
#include "sim/tell/stage/options.h"

namespace brokerscope::gui {

/// What the stage's canvas can show.
enum class StageForm : std::uint8_t { cluster, overview, ownership, durability };

/// What the two runs of a comparison share, so that they are drawn to the same scale.
struct SharedScale {
    std::size_t places = 0;
    core::Instant time;
};
SharedScale scaleOf(const sim::scene::Moment& first, const sim::scene::Moment& second);

sim::scene::DrawList stagePicture(Workspace& workspace, sim::scene::Size size,
                                  const sim::stage::Options& options = {},
                                  StageForm form = StageForm::cluster, SharedScale scale = {});
sim::scene::DrawList spaceTimePicture(Workspace& workspace, sim::scene::Size size,
                                      const sim::stage::Options& options);
/// `beside`: the other run of a comparison.
sim::scene::DrawList loadPicture(Workspace& workspace, sim::scene::Size size,
                                 sim::scene::LoadRun beside = {});
sim::scene::DrawList logsPicture(Workspace& workspace, sim::scene::Size size,
                                 const sim::scene::LogsOptions& options = {}, bool together = false,
                                 SharedScale scale = {});
sim::scene::DrawList diskPicture(Workspace& workspace, sim::scene::Size size,
                                 const sim::scene::DiskShown& shown);

}  // namespace brokerscope::gui
