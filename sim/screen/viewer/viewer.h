#pragma once
// How a recording is looked at, without any toolkit: which view, zoom and layers, the picture that
// comes of them, and what a press on it does. A front end owns the playheads, paints the pictures,
// and does whatever takes time.

#include "sim/picture/stage/options.h"
#include "sim/screen/actions/aim.h"
#include "sim/screen/document/continuation.h"
#include "sim/screen/playback/playhead.h"
#include "sim/screen/playback/views.h"
#include "sim/screen/viewer/run_scores.h"
#include "sim/session/inspect/disk_look.h"

#include <array>
#include <optional>
#include <set>
#include <string>

namespace brokerscope::sim {

/// The value of `key=` among the words of a link; empty if it has none.
std::string word_in(std::string_view shown, std::string_view key);

class Viewer {
public:
    using EntityIds = std::set<std::string, std::less<>>;

    View view() const { return view_; }
    void set_view(View view) { view_ = view; }
    /// The stage of one partition, with its offsets: the zoomed one, or else the first.
    void show_replicas(Playhead& run);

    const stage::Options& staging() const { return choices_.options(); }
    /// Two runs stand one above the other, because each is a long line.
    bool stacks_runs() const {
        return view_ == View::stage && staging().shown.has(stage::Layer::flow);
    }
    /// What a lesson's step asks for. The user's own choices stay until the step differs.
    void follow(const stage::Options& step) { choices_.follow(step); }
    /// The same, whatever the user has zoomed to.
    void restage(const stage::Options& staging);
    /// A document has the scoreboard and the zoom's path, which would spoil a lesson.
    void set_document(bool is_document) { is_document_ = is_document; }
    /// Shows the moment and the layers of `from`, whose run this is.
    void resume(Playhead& run, const Continuation& from);
    /// The user's choices, as `Continuation::layers`.
    std::vector<std::string> layer_choices() const;
    /// The view, the zoom, the ringed records and the layers, as words for a link.
    std::string shown() const;
    /// The other way around. Unknown words are for someone else.
    void show_again(std::string_view shown);
    /// Call when another file has been opened.
    void reset();

    void set_rule(ActionRule rule) { rule_ = std::move(rule); }
    /// Real clients are being served, so their run takes actions.
    void set_live(bool is_live) { is_live_ = is_live; }
    Aim aim(const Playhead& run) const;
    void put_down_tool() { choices_.put_down_tool(); }
    bool is_aiming() const { return staging().tool.has_value(); }

    struct Pane {
        Playhead& run;
        Playhead* other = nullptr;       ///< of a comparison, for a common scale
        const DiskView* disk = nullptr;  ///< at `disk_place`; null: it is not known yet
        bool has_controls = false;
        bool is_animated = false;  ///< else it is the still, even while the run plays
        /// Completes the options for a run that goes on.
        std::function<void(stage::Options&)> stage_live = {};
    };
    scene::DrawList draw(View view, const Pane& pane, scene::Look look);

    /// What is left for the front end to do.
    struct Pressed {
        enum class Kind : std::uint8_t {
            nothing,
            act,           ///< perform `act`, or say why it is refused
            menu,          ///< list the actions of `target`
            find_record,   ///< ask for a key or a value
            find_on_disk,  ///< ask for an offset or a time
            other,         ///< it is none of the viewer's controls
        };
        Kind kind = Kind::nothing;
        Act act = {};
        std::string target = {};
    };
    /// A tool, a layer, a zoom or `button:cancel`. False: it did nothing.
    bool press_control(Playhead& run, std::string_view entity);
    Pressed press(Playhead& run, const std::string& entity);

    /// What the disk view shows; nothing before there is a partition.
    std::optional<DiskPlace> disk_place(Playhead& run) const;
    /// Turns the disk view to the partition and the broker of these entities.
    void turn_disk_to(Playhead& run, const EntityIds& entities);
    /// Shows how an offset (`4711`) or a time (`3.2s`) is looked up. False: the text is neither,
    /// and not empty.
    bool find_on_disk(const Playhead& run, std::string_view text);
    /// The same for the record among `focus`.
    void find_focus_on_disk(const Playhead& run, const EntityIds& focus);

private:
    scene::DrawList draw_stage(const Pane& pane, const scene::Look& look);
    scene::DrawList draw_disk(const Pane& pane, const scene::Look& look) const;
    const RunScores& scores_of(const Playhead& run);

    struct KnownScores {
        std::shared_ptr<const Recording> recording;
        std::unique_ptr<RunScores> scores;
    };

    View view_ = View::stage;
    stage::Choices choices_;
    bool is_document_ = false;
    bool is_live_ = false;
    ActionRule rule_;
    // By name, since the numbers of one trace mean nothing in another.
    std::optional<core::TopicPartition> disk_partition_;
    std::string disk_node_;  // empty: the partition's first replica
    std::optional<Sought> sought_;
    std::array<KnownScores, 2> known_;  // of the last two runs, the latest first
};

}  // namespace brokerscope::sim
