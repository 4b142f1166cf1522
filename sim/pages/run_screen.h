#pragma once
// The viewer (sim/screen/viewer) on a page, for a run and for a lesson: where its pictures go, and
// its commands as JSON.

#include "sim/pages/page.h"
#include "sim/screen/document/branches.h"
#include "sim/screen/playback/marks.h"
#include "sim/screen/playback/time_axis.h"
#include "sim/screen/viewer/record_finder.h"
#include "sim/screen/viewer/viewer.h"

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

class RunScreen {
public:
    RunScreen(RecordingPtr recording, const Context& context);

    Viewer& viewer() { return viewer_; }
    Reel& playhead() { return *reel_; }
    const RecordingPtr& recording() const { return reel_->shared(); }
    TimeAxis& axis() { return axis_; }
    Branches& branches() { return branches_; }

    /// Continues with another recording at the same time, and forgets the branches.
    void replace(RecordingPtr recording);
    /// Continues with the run of another text at the same time. Undo returns to the present one.
    void rewrite(RecordingPtr recording, RunDocument document, std::string name);
    /// Null ends the comparison. The caller moves `beside()`.
    void compare_with(const RecordingPtr& recording, std::string first, std::string second);
    const std::array<std::string, 2>& titles() const { return titles_; }
    Reel* beside() { return beside_.get(); }

    void set_future(Future future) { future_ = future; }
    /// `finds`: the disk view shows how a record in `focus` is looked up.
    void set_focus(Viewer::EntityIds focus, Viewer::EntityIds kept, bool finds);
    void set_marks(Viewer::EntityIds selected, Viewer::EntityIds lit);

    struct BarOptions {
        bool has_tracks = false;
        bool may_move_ends = false;
        bool may_scroll = false;  ///< on a phone, the stage takes the height that its cards need
    };
    Frame frame(scene::Size size, double bar_width, BarOptions bar);
    /// Ends a drag on the timeline.
    std::optional<MovedEnd> drop() { return axis_.drop(timeline_state()); }

    /// Moving in time, choosing a view, pressing on a picture, actions and undo. Nothing if
    /// `name` is another command.
    std::optional<Reply> command(std::string_view name, const Json& request);

private:
    void show_branch(core::Instant time);
    Pane pane_of(Reel& reel, scene::Rect area);
    std::string title_of(std::size_t side, bool is_narrow) const;
    std::vector<Pane> both_runs(scene::Rect area);
    /// With a button for each run, which shows it.
    std::vector<Pane> one_of_two_runs(scene::Rect area);
    scene::Look look(scene::Size size) const;
    scene::TimelineState timeline_state();

    bool move(std::string_view entity, double across);
    Reply press(const std::string& entity, double across);
    Reply act(const Json& request);
    /// Reruns with the action, and shows the new run.
    Reply perform(const Act& act, std::string_view way);
    Json views() const;
    Reply enter(const std::string& text);
    Json menu(const std::string& entity) const;
    Json targets();

    const Context& context_;
    Branches branches_;
    Viewer viewer_;
    std::unique_ptr<Reel> reel_;
    std::unique_ptr<Reel> beside_;
    std::array<std::string, 2> titles_;
    std::size_t shown_side_ = 1;  // on a phone; the second run has the change that is asked about
    Future future_ = Future::shown;
    Viewer::EntityIds focus_, kept_, selected_, lit_;
    bool asks_for_record_ = false;  // else the text that is entered is looked up on the disk
    std::vector<FoundRecord> found_;
    std::optional<RunMarks> marks_;
    BarOptions bar_;
    TimeAxis axis_;
    std::optional<std::string> tracked_;  // the zoom that `tracks_` is for
    std::vector<scene::Track> tracks_;
};

}  // namespace brokerscope::sim::web
