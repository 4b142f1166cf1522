// The pictures and the timeline. See run_screen.h.

#include "sim/pages/run_screen.h"

#include "sim/picture/scene/drawing/sketch.h"
#include "sim/picture/scene/sentences/event_sentence.h"
#include "sim/picture/stage/marks.h"
#include "sim/picture/stage/stage.h"
#include "sim/screen/playback/run_tracks.h"

#include <algorithm>

namespace brokerscope::sim::web {

namespace {

constexpr double title_height = 22;
constexpr double tab_height = 30;
/// A smaller picture is laid out at this size, and scaled down.
constexpr scene::Size layout_least{560, 300};

Pane title_pane(const std::string& title, scene::Rect area, const scene::Theme& theme) {
    Pane pane{.at = {area.x, area.y},
              .list = {.size = {area.width, title_height}, .ground = theme.ground}};
    scene::Sketch(pane.list).text({12, 2, area.width - 16, title_height - 2}, title,
                                  {.size = 16, .bold = true, .colour = theme.ink});
    return pane;
}

/// A fault has the words of its mark on the timeline.
std::string latest_event(Reel& reel, std::string_view language) {
    const trace::Event* last = reel.last_visible();
    if (last == nullptr) return {};
    const trace::NameTable& names = reel.recording().names();
    if (const auto* fired = std::get_if<trace::FaultFired>(&last->payload))
        return scene::fault_mark(last->time, names.text(fired->action), names.text(fired->target),
                                 language)
            .label;
    return scene::sentence_of(*last, {names, reel.recording().index(), language});
}

}  // namespace

const DiskView* Reel::disk(const DiskPlace& place, const std::function<bool()>& go_on) {
    if (!look_) look_.emplace(shared());
    if (seen_at_ != std::pair(place, position()))
        seen_ = look_->at(place, position().event, time(), go_on);
    seen_at_ = {place, position()};
    return seen_ ? &*seen_ : nullptr;
}

RunScreen::RunScreen(RecordingPtr recording, const Context& context)
    : context_(context), branches_(std::move(recording), {}) {
    show_branch({});
}

void RunScreen::show_branch(core::Instant time) {
    auto next = std::make_unique<Reel>(branches_.current().recording);
    if (reel_ != nullptr) {
        next->set_hop_seconds(reel_->hop_seconds());
        next->set_real_time(reel_->real_time());
    }
    next->set_reduced_motion(context_.reduces_motion);
    if (time > next->start()) next->seek(time);
    reel_ = std::move(next);
    marks_.reset();
}

void RunScreen::replace(RecordingPtr recording) {
    const bool is_another = recording != this->recording();
    branches_ = Branches(std::move(recording), {});
    if (is_another) show_branch(reel_->time());
}

void RunScreen::rewrite(RecordingPtr recording, RunDocument document, std::string name) {
    branches_.add_rewrite(std::move(recording), std::move(document), std::move(name));
    show_branch(reel_->time());
}

void RunScreen::compare_with(const RecordingPtr& recording, std::string first, std::string second) {
    titles_ = {std::move(first), std::move(second)};
    if (beside_ != nullptr && beside_->shared() == recording) return;
    beside_ = recording == nullptr ? nullptr : std::make_unique<Reel>(recording);
    shown_side_ = 1;
}

void RunScreen::set_focus(Viewer::EntityIds focus, Viewer::EntityIds kept, bool finds) {
    focus_ = std::move(focus);
    kept_ = std::move(kept);
    viewer_.turn_disk_to(*reel_, focus_);
    viewer_.find_focus_on_disk(*reel_, finds ? focus_ : Viewer::EntityIds{});
}

void RunScreen::set_marks(Viewer::EntityIds selected, Viewer::EntityIds lit) {
    selected_ = std::move(selected);
    lit_ = std::move(lit);
}

scene::Look RunScreen::look(scene::Size size) const {
    return {*context_.theme, context_.say.language(), size, selected_, focus_, lit_, kept_};
}

Pane RunScreen::pane_of(Reel& reel, scene::Rect area) {
    const View view = viewer_.view();
    // The stage finds its own scale.
    const double scale =
        view == View::stage
            ? 1
            : std::min({1.0, area.width / layout_least.width, area.height / layout_least.height});
    const bool is_first = &reel == reel_.get();
    const auto place = view == View::disk ? viewer_.disk_place(*reel_) : std::nullopt;
    const Viewer::Pane pane{
        .run = reel,
        .other = is_first ? beside_.get() : reel_.get(),
        .disk = place ? reel.disk(*place, context_.working(msg("Reading the disk…"))) : nullptr,
        .has_controls = is_first && !context_.is_slide,
        .is_animated = true};
    const auto height = static_cast<int>(area.height / scale);
    return {{area.x, area.y},
            scale,
            viewer_.draw(view, pane, look({area.width / scale, static_cast<double>(height)}))};
}

std::string RunScreen::title_of(std::size_t side, bool is_narrow) const {
    // The text speaks of left and right, and one run may end before the other.
    std::string title = titles_[side];
    if (is_narrow && !viewer_.stacks_runs())
        title = context_.say(side == 0 ? msg("Left: {}") : msg("Right: {}"), title);
    if (scene::clock_text(reel_->time()) != scene::clock_text(beside_->time()))
        title += " · " + scene::clock_text((side == 0 ? reel_ : beside_)->time());
    return title;
}

std::vector<Pane> RunScreen::both_runs(scene::Rect area) {
    const bool is_narrow = area.width < narrow_width;
    const bool is_stacked = is_narrow || viewer_.stacks_runs();
    double& length = is_stacked ? area.height : area.width;
    length = static_cast<int>(length / 2);
    std::vector<Pane> panes;
    for (std::size_t side = 0; side < 2; ++side) {
        panes.push_back(title_pane(title_of(side, is_narrow), area, *context_.theme));
        panes.push_back(
            pane_of(side == 0 ? *reel_ : *beside_,
                    {area.x, area.y + title_height, area.width, area.height - title_height}));
        (is_stacked ? area.y : area.x) += length;
    }
    return panes;
}

std::vector<Pane> RunScreen::one_of_two_runs(scene::Rect area) {
    using Look = stage::Button::Look;
    Pane tabs{.list = {.size = {area.width, 2 * tab_height}, .ground = context_.theme->ground}};
    stage::Marks marks(tabs.list, *context_.theme, context_.say.language());
    for (std::size_t side = 0; side < 2; ++side)
        marks.button(
            {8, 3 + static_cast<double>(side) * tab_height, area.width - 16, tab_height - 4},
            {.id = side == 0 ? "left-run" : "right-run",
             .text = title_of(side, true),
             .look = side == shown_side_ ? Look::chosen : Look::plain});
    return {std::move(tabs),
            pane_of(shown_side_ == 0 ? *reel_ : *beside_,
                    {0, 2 * tab_height, area.width, area.height - 2 * tab_height})};
}

Frame RunScreen::frame(scene::Size size, double bar_width, BarOptions bar) {
    bar_ = bar;
    bar_.has_tracks &= bar_width >= narrow_width;
    Frame frame{.is_moving = reel_->is_moving()};
    const scene::Rect area{0, 0, std::max(size.width, 240.0), std::max(size.height, 200.0)};
    const bool scrolls =
        bar.may_scroll && area.width < narrow_width && viewer_.view() == View::stage;
    if (beside_ == nullptr)
        frame.panes.push_back(pane_of(*reel_, {0, 0, area.width, scrolls ? 0 : area.height}));
    else if (area.width < narrow_width && !context_.is_slide)
        frame.panes = one_of_two_runs(area);  // half of a phone's stage is too small to read
    else
        frame.panes = both_runs(area);
    stage::Transport transport = transport_of(*reel_, timeline_state());
    transport.can_undo = branches_.can_undo();
    if (!context_.is_slide) transport.more = {{"views", context_.say("View…")}};
    if (branches_.can_redo())
        transport.more.insert(transport.more.begin(), {"redo", context_.say("Redo")});
    const double width = std::max(bar_width, 240.0);
    frame.timeline.push_back(
        {.list = stage::draw(
             transport,
             look({width, stage::transport_height(width, transport.timeline.tracks.size())}))});
    frame.state["playback"] = {{"clock", scene::clock_text(reel_->time())},
                               {"event", latest_event(*reel_, context_.say.language())}};
    return frame;
}

scene::TimelineState RunScreen::timeline_state() {
    if (!marks_) {
        marks_.emplace(*recording(), context_.say.language());
        tracked_.reset();
    }
    scene::TimelineState state = marks_->timeline(*reel_, future_);
    if (const std::string& zoom = viewer_.staging().zoom; bar_.has_tracks) {
        if (std::exchange(tracked_, zoom) != zoom)
            tracks_ = tracks_of(*recording(), zoom, context_.say.language());
        state.tracks = tracks_;
    }
    state.may_move_ends = bar_.may_move_ends;
    return axis_.adjusted(std::move(state));
}

}  // namespace brokerscope::sim::web
