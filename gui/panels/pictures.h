#pragma once
// The pictures of the window: what a workspace's cursor, selection and looks make of the pure
// functions of sim/tell/scene.

#include "gui/engine/workspace.h"
#include "sim/tell/scene/disk.h"
#include "sim/tell/scene/draw_list.h"
#include "sim/tell/scene/logs.h"

namespace brokerscope::gui {

/// What the stage's canvas can show.
enum class StageForm : std::uint8_t { cluster, overview, ownership, durability };

/// What the two runs of a comparison share, so that they are drawn to the same scale.
struct SharedScale {
    std::size_t places = 0;
    core::Instant time;
};
SharedScale scaleOf(const sim::scene::Moment& first, const sim::scene::Moment& second);

/// `together`: the logs stand below it.
sim::scene::DrawList stagePicture(Workspace& workspace, sim::scene::Size size,
                                  bool together = false, StageForm form = StageForm::cluster,
                                  SharedScale scale = {},
                                  const sim::scene::RecordKeys* keys = nullptr);
sim::scene::DrawList spaceTimePicture(Workspace& workspace, sim::scene::Size size);
/// `beside`: the other run of a comparison.
sim::scene::DrawList loadPicture(Workspace& workspace, sim::scene::Size size,
                                 sim::scene::LoadRun beside = {});
sim::scene::DrawList logsPicture(Workspace& workspace, sim::scene::Size size,
                                 const sim::scene::LogsOptions& options = {}, bool together = false,
                                 SharedScale scale = {});
sim::scene::DrawList diskPicture(Workspace& workspace, sim::scene::Size size,
                                 const sim::scene::DiskShown& shown);

}  // namespace brokerscope::gui
