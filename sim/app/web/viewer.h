#pragma once
// A recording on the screen, for a run and for a lesson: its playhead, its pictures, its timeline,
// and the actions that a user can take in it.

#include "sim/app/web/page.h"
#include "sim/session/inspect/disk_look.h"
#include "sim/teach/actions/acts.h"
#include "sim/teach/actions/aim.h"
#include "sim/teach/playback/marks.h"
#include "sim/teach/playback/playhead.h"
#include "sim/teach/playback/views.h"
#include "sim/tell/scene/logs.h"
#include "sim/tell/scene/timeline.h"
#include "sim/tell/stage/options.h"

#include <array>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope::sim::web {

using RecordingPtr = std::shared_ptr<const Recording>;
using EntityIds = std::set<std::string, std::less<>>;

/// A playhead that also looks at the disks of its run.
class Reel final : public Playhead {
public:
    using Playhead::Playhead;

    const DiskView* disk(const DiskPlace& place, const std::function<bool()>& go_on);

private:
    std::optional<DiskLook> look_;
    std::optional<std::pair<DiskPlace, Position>> seen_at_;
    std::optional<DiskView> seen_;
};

class Viewer {
public:
    Viewer(RecordingPtr recording, const Context& context);

    Reel& playhead() { return *reel_; }
    const RecordingPtr& recording() const { return reel_->shared(); }
    /// Continues with another recording, at `time`.
    void show(RecordingPtr recording, core::Instant time = {});
    /// The same, and undo returns to the present one.
    void branch(RecordingPtr recording, core::Instant time);
    /// Null ends the comparison. The caller moves `beside()`.
    void compare_with(const RecordingPtr& recording, std::string first, std::string second);
    Reel* beside() { return beside_.get(); }

    void set_view(View view) { view_ = view; }
    void set_future(Future future) { future_ = future; }
    /// `finds`: the disk view shows how a record in `focus` is looked up.
    void set_focus(EntityIds focus, EntityIds kept, bool finds);
    void set_refusal(ActionRule refusal) { refusal_ = std::move(refusal); }
    void set_staging(const stage::Options& staging) { staging_.follow(staging); }
    const std::string& zoom() const { return staging_.options().zoom; }
    void make_counts_buttons() { counts_are_buttons_ = true; }

    Frame frame(scene::Size size, double bar_width);
    /// Moving in time, choosing a view, pressing on a picture, actions and undo. Nothing if
    /// `name` is another command.
    std::optional<Reply> command(std::string_view name, const Json& request);

    bool can_undo() const { return !earlier_.empty(); }
    bool is_aiming() const { return staging_.options().tool.has_value(); }
    void forget_actions() { earlier_.clear(); }

private:
    void add_panes(Frame& frame, Reel& reel, scene::Rect area);
    scene::DrawList picture(Reel& reel, View view, scene::Look look);
    scene::DrawList disk_picture(Reel& reel, const scene::Look& look);
    scene::Look look(scene::Size size) const;
    scene::TimelineState timeline_state();
    bool move(std::string_view entity, double across);
    Reply press(const std::string& entity, double across);
    Reply use_tool(stage::Tool tool, const std::string& entity);
    Reply act(const Json& request);
    /// Reruns with the action, and shows the new run.
    Reply perform(const Act& act, std::string_view way);
    void undo();
    Json views() const;
    Reply find_on_disk(const std::string& text);
    Aim aim() const;
    Json menu(const std::string& entity) const;
    Json targets();

    const Context& context_;
    std::unique_ptr<Reel> reel_;
    std::unique_ptr<Reel> beside_;
    std::array<std::string, 2> titles_;
    stage::Choices staging_;
    std::vector<std::pair<RecordingPtr, Position>> earlier_;
    View view_ = View::stage;
    bool counts_are_buttons_ = false;
    Future future_ = Future::shown;
    EntityIds focus_, kept_;
    ActionRule refusal_;
    scene::LogsOptions logs_;
    scene::Size logs_size_;
    std::string disk_node_;
    std::optional<Sought> sought_;
    std::optional<RunMarks> marks_;
};

}  // namespace brokerscope::sim::web
