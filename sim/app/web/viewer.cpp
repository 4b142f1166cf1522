// The pictures and the timeline. See viewer.h.

#include "sim/app/web/viewer.h"

#include "sim/teach/lesson/model/prepared_lesson.h"
#include "sim/teach/playback/marks.h"
#include "sim/tell/scene/disk.h"
#include "sim/tell/scene/durability.h"
#include "sim/tell/scene/event_sentence.h"
#include "sim/tell/scene/overview.h"
#include "sim/tell/scene/sketch.h"
#include "sim/tell/scene/space_time.h"
#include "sim/tell/stage/stage.h"

#include <algorithm>

namespace brokerscope::sim::web {

namespace {

constexpr double title_height = 22;
/// A smaller picture is laid out at this size, and scaled down.
constexpr scene::Size layout_least{560, 300};

Pane title_pane(const std::string& title, scene::Rect area, const scene::Theme& theme) {
    Pane pane{.at = {area.x, area.y},
              .list = {.size = {area.width, title_height}, .ground = theme.ground}};
    scene::Sketch(pane.list).text({12, 2, area.width - 16, title_height - 2}, title,
                                  {.size = 16, .bold = true, .colour = theme.ink});
    return pane;
}

}  // namespace

const DiskView* Reel::disk(const DiskPlace& place, const std::function<bool()>& go_on) {
    if (!look_) look_.emplace(shared());
    if (seen_at_ != std::pair(place, position()))
        seen_ = look_->at(place, position().event, time(), go_on);
    seen_at_ = {place, position()};
    return seen_ ? &*seen_ : nullptr;
}

Viewer::Viewer(RecordingPtr recording, const Context& context) : context_(context) {
    show(std::move(recording));
}

void Viewer::show(RecordingPtr recording, core::Instant time) {
    auto next = std::make_unique<Reel>(std::move(recording));
    if (reel_ != nullptr) {
        next->set_hop_seconds(reel_->hop_seconds());
        // A partition is a number in the names of one trace.
        if (const auto shown = std::exchange(logs_, {}).partition) {
            const std::string_view name = reel_->recording().names().text(shown->topic);
            if (const trace::Name* topic = next->recording().names().find(name))
                logs_.partition = trace::Partition{*topic, shown->index};
        }
    }
    next->set_reduced_motion(context_.reduces_motion);
    if (time > next->start()) next->seek(time);
    reel_ = std::move(next);
    marks_.reset();
}

void Viewer::compare_with(const RecordingPtr& recording, std::string first, std::string second) {
    titles_ = {std::move(first), std::move(second)};
    if (recording == nullptr)
        beside_.reset();
    else if (beside_ == nullptr || beside_->shared() != recording)
        beside_ = std::make_unique<Reel>(recording);
}

void Viewer::set_focus(EntityIds focus, EntityIds kept, bool finds) {
    focus_ = std::move(focus);
    kept_ = std::move(kept);
    sought_.reset();
    const scenario::Scenario& story = recording()->scenario();
    for (const std::string& id : focus_) {
        if (const std::string_view broker = broker_of(id, story); !broker.empty())
            disk_node_ = broker;
        if (finds && id.starts_with("record:"))
            sought_ = parse_sought(id.substr(id.find('#') + 1), story.came.time_zero);
    }
    if (const auto other = partition_in_focus(reel_->moment(), focus_, logs_.partition))
        logs_ = {.partition = other, .first = {}};
}

scene::Look Viewer::look(scene::Size size) const {
    return {*context_.theme, context_.language, size, {}, focus_, {}, kept_};
}

scene::DrawList Viewer::disk_picture(Reel& reel, const scene::Look& look) {
    const scene::Moment first = reel_->moment();
    const std::vector<trace::Partition> partitions = scene::partitions_in_order(first);
    if (partitions.empty()) return scene::disk(reel.moment(), look, {});
    const trace::Partition partition = logs_.partition.value_or(partitions.front());
    const DiskPlace place{disk_node_.empty() ? scene::first_replica(partition, first) : disk_node_,
                          {std::string(first.view.names().text(partition.topic)), partition.index},
                          sought_};
    const DiskView* view =
        place.node.empty()
            ? nullptr
            : reel.disk(place, context_.working({"Reading the disk…", "正在读取磁盘…"}));
    const trace::Name* topic = reel.recording().names().find(place.partition.topic);
    return scene::disk(
        reel.moment(), look,
        {{topic != nullptr ? *topic : trace::Name{}, partition.index}, place.node, view});
}

scene::DrawList Viewer::picture(Reel& reel, View view, scene::Look look) {
    const bool is_first = &reel == reel_.get();
    Reel* other = is_first ? beside_.get() : reel_.get();
    if (other != nullptr)
        look.places =
            std::max(stage::places_for_all(reel.moment()), stage::places_for_all(other->moment()));
    switch (view) {
        case View::both:
        case View::stage: break;
        case View::logs:
            logs_size_ = look.size;
            return scene::logs(reel.moment(), look,
                               is_first ? logs_
                                        : scene::LogsOptions{.partition = same_partition(
                                                                 logs_.partition, reel_->moment(),
                                                                 reel.moment())});
        case View::space_time:
            return scene::space_time(reel.moment(), look, reel.story(staging_.options().zoom));
        case View::load:
            return scene::load_chart(reel.load(), look,
                                     other != nullptr ? other->load() : scene::LoadRun{});
        case View::disk: return disk_picture(reel, look);
        case View::overview: return scene::overview(reel.moment(), look);
        case View::durability: return scene::durability(reel.moment(), look);
        case View::ownership:
            return scene::ownership_chart(
                reel.ownership(), reel.moment(), look,
                other != nullptr ? std::max(reel.time(), other->time()) : core::Instant{});
    }
    stage::Options options = aim().with_targets(staging_.options());
    options.has_controls = is_first && !context_.is_slide;
    options.counts_are_buttons = counts_are_buttons_;
    if (!is_first) options.tool.reset();
    if (recording()->was_served()) options.tools.emplace();
    return stage::draw(reel.moment(), look, options);
}

void Viewer::add_panes(Frame& frame, Reel& reel, scene::Rect area) {
    // The stage finds its own scale.
    const double scale =
        view_ == View::stage
            ? 1
            : std::min({1.0, area.width / layout_least.width, area.height / layout_least.height});
    const auto height = static_cast<int>(area.height / scale);
    const double below = view_ == View::both ? logs_height(recording()->scenario(), *context_.theme,
                                                           height, beside_ != nullptr)
                                             : 0;
    scene::Look part = look({area.width / scale, height - below});
    part.together = below > 0;
    frame.panes.push_back({{area.x, area.y}, scale, picture(reel, view_, part)});
    part.size.height = below;
    if (below > 0)
        frame.panes.push_back(
            {{area.x, area.y + (height - below) * scale}, scale, picture(reel, View::logs, part)});
}

Frame Viewer::frame(scene::Size size, double bar_width) {
    Frame frame{.is_moving = reel_->playing()};
    const bool is_narrow = size.width < narrow_width;
    scene::Rect area{0, 0, std::max(size.width, 240.0), std::max(size.height, 200.0)};
    if (beside_ != nullptr && !is_narrow) area.width = static_cast<int>(area.width / 2);
    if (beside_ != nullptr && is_narrow) area.height = static_cast<int>(area.height / 2);
    if (beside_ == nullptr) add_panes(frame, *reel_, area);
    for (std::size_t side = 0; beside_ != nullptr && side < 2; ++side) {
        Reel& reel = side == 0 ? *reel_ : *beside_;
        // The text speaks of left and right, and one run may end before the other.
        std::string title = titles_[side];
        if (is_narrow)
            title = context_.say(side == 0 ? scene::Bilingual{"Left: {}", "左：{}"}
                                           : scene::Bilingual{"Right: {}", "右：{}"},
                                 title);
        if (scene::clock_text(reel_->time()) != scene::clock_text(beside_->time()))
            title += " · " + scene::clock_text(reel.time());
        frame.panes.push_back(title_pane(title, area, *context_.theme));
        add_panes(frame, reel,
                  {area.x, area.y + title_height, area.width, area.height - title_height});
        (is_narrow ? area.y : area.x) += is_narrow ? area.height : area.width;
    }
    stage::Transport transport = transport_of(*reel_, timeline_state());
    transport.can_undo = can_undo();
    if (!context_.is_slide) transport.more = {{"views", context_.say({"View…", "视图…"})}};
    const double width = std::max(bar_width, 240.0);
    frame.timeline.push_back(
        {.list = stage::draw(transport, look({width, stage::transport_height(width)}))});
    const trace::Event* last = reel_->last_visible();
    frame.state["playback"] = {
        {"clock", scene::clock_text(reel_->time())},
        {"event", last == nullptr
                      ? std::string()
                      : scene::sentence_of(*last, {recording()->names(), recording()->index(),
                                                   context_.language})}};
    return frame;
}

scene::TimelineState Viewer::timeline_state() {
    if (!marks_) marks_.emplace(*recording(), context_.language);
    return marks_->timeline(*reel_, future_);
}

}  // namespace brokerscope::sim::web
