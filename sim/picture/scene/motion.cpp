#include "sim/picture/scene/motion.h"

#include "core/base/assert.h"
#include "sim/picture/scene/drawing/sketch.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

namespace brokerscope::sim::scene {

namespace {

constexpr double unseen_seconds_max = 0.5;
/// What has left the picture can be the origin of something new for this long.
constexpr int absent_beats_max = 24;
// These are per beat.
constexpr double fade_step = 0.25;
constexpr double old_look_step = 0.125;
constexpr double approach_share = 0.3;  ///< of the way that is left
constexpr double step_min = 3;

double value_between(double from, double to, double part) {
    return part >= 1 ? to : from + ((to - from) * part);
}

Rect rect_between(const Rect& from, const Rect& to, double part) {
    return {value_between(from.x, to.x, part), value_between(from.y, to.y, part),
            value_between(from.width, to.width, part), value_between(from.height, to.height, part)};
}

/// That of the corner with the longest way.
double way_length(const Rect& a, const Rect& b) {
    return std::hypot(std::max(std::abs(a.x - b.x), std::abs(a.right() - b.right())),
                      std::max(std::abs(a.y - b.y), std::abs(a.bottom() - b.bottom())));
}

/// Equal things, such as two rows for one record, are told apart by their order.
void make_ids_unique(std::vector<Sprite>& sprites) {
    std::set<std::uint64_t> seen;
    for (Sprite& sprite : sprites)
        while (!seen.insert(sprite.id).second) ++sprite.id;
}

bool look_alike(const Item& a, const Item& b) {
    return a.kind == b.kind && a.fill == b.fill && a.pen == b.pen && a.text == b.text &&
           a.style == b.style;
}

void shift(Item& item, double x, double y) {
    item.rect.x += x;
    item.rect.y += y;
    for (Point& point : item.points) point = {point.x + x, point.y + y};
}

/// The outline of a frame stretches, and what is written in it stays at its top left corner.
void move_with_frame(Item& item, const Rect& from, const Rect& to) {
    if (item.kind == Item::Kind::box && item.rect.inset(-0.01).contains(from)) {
        item.rect.width += to.width - from.width;
        item.rect.height += to.height - from.height;
    }
    shift(item, to.x - from.x, to.y - from.y);
}

}  // namespace

void Motion::cut() {
    tracks_.clear();
    has_begun_ = false;
}

bool Motion::is_watched_for(double seconds) {
    unseen_ += seconds;
    if (unseen_ > unseen_seconds_max) cut();
    return unseen_ <= unseen_seconds_max;
}

Motion::Pose Motion::pose_of(const Track& track) const {
    const double part = std::max(since_beat_ / beat_seconds, 0.0);
    return {rect_between(track.from.rect, track.to.rect, part),
            value_between(track.from.opacity, track.to.opacity, part),
            value_between(track.from.old_opacity, track.to.old_opacity, part)};
}

/// What has just left comes before what is still there.
const Motion::Track* Motion::origin_of(const Sprite& sprite) const {
    const auto rank = [](const Track& one) {
        return std::tuple(one.absent == 0, one.absent, one.order);
    };
    for (const std::uint64_t origin : sprite.origins) {
        const Track* best = nullptr;
        for (const auto& [id, one] : tracks_)
            if (std::ranges::count(one.sprite.offers, origin) > 0 &&
                (best == nullptr || rank(one) < rank(*best)))
                best = &one;
        if (best != nullptr) return best;
    }
    return nullptr;
}

Motion::Track Motion::start(const Sprite& sprite, std::vector<std::uint64_t>& replaced) const {
    const Track* origin = has_begun_ ? origin_of(sprite) : nullptr;
    if (origin != nullptr && origin->absent > 0) {
        replaced.push_back(origin->sprite.id);
        if (!origin->look.items.empty()) return *origin;
        // A message has brought it there.
        return {.sprite = sprite, .from = {origin->sprite.rect}, .to = {origin->sprite.rect}};
    }
    Pose pose{sprite.rect, has_begun_ && sprite.kind != Sprite::Kind::frame ? 0.0 : 1.0};
    if (origin != nullptr)
        pose = {origin->from.rect, origin->look.items.empty() ? 0 : origin->from.opacity};
    return {.sprite = sprite, .from = pose, .to = pose};
}

void Motion::step(Track& track, double step_max) {
    const double way = way_length(track.from.rect, track.sprite.rect);
    // It slows down as it arrives.
    const double wanted = std::max(way * approach_share, step_min);
    track.step = std::min({way, wanted, step_max, track.step + (step_max / 8)});
    track.to.rect =
        rect_between(track.from.rect, track.sprite.rect, way > 0 ? track.step / way : 1);
    track.to.opacity =
        std::clamp(track.from.opacity + (track.absent > 0 ? -fade_step : fade_step), 0.0, 1.0);
    track.to.old_opacity = std::max(track.from.old_opacity - old_look_step, 0.0);
}

void Motion::beat(DrawList still) {
    make_ids_unique(still.sprites);
    std::vector<Look> looks(still.sprites.size());
    for (Item& item : still.items)
        if (const auto own = static_cast<std::size_t>(item.sprite);
            item.sprite >= 0 && still.sprites[own].kind == Sprite::Kind::token)
            looks[own].items.push_back(std::move(item));
    for (auto& [id, track] : tracks_) {
        track.from = pose_of(track);
        ++track.absent;
    }
    for (const Sprite& sprite : still.sprites)
        if (const auto known = tracks_.find(sprite.id); known != tracks_.end())
            known->second.absent = 0;
    Tracks started;
    std::vector<std::uint64_t> replaced;
    for (const Sprite& sprite : still.sprites)
        if (sprite.kind != Sprite::Kind::message && !tracks_.contains(sprite.id))
            started.emplace(sprite.id, start(sprite, replaced));
    for (const std::uint64_t id : replaced) tracks_.erase(id);
    tracks_.merge(started);
    for (std::size_t i = 0; i < still.sprites.size(); ++i) {
        if (still.sprites[i].kind == Sprite::Kind::message) continue;
        Track& track = tracks_.at(still.sprites[i].id);
        if (!track.look.items.empty() &&
            !std::ranges::equal(track.look.items, looks[i].items, look_alike)) {
            track.old_look = std::move(track.look);
            track.from.old_opacity = 1;
        }
        track.look = {still.sprites[i].rect, std::move(looks[i].items)};
        track.sprite = std::move(still.sprites[i]);
        track.absent = 0;
        track.order = i;
    }
    std::erase_if(tracks_, [](const auto& entry) {
        const Track& track = entry.second;
        return track.absent > (track.sprite.kind == Sprite::Kind::frame ? 0 : absent_beats_max);
    });
    const double step_max =
        speed_max * beat_seconds * std::max(still.size.width, still.size.height);
    for (auto& [id, track] : tracks_) step(track, step_max);
    has_begun_ = true;
    since_beat_ = 0;
    ++beats_;
}

void Motion::follow(const Motion& leader, const std::function<DrawList()>& still) {
    if (!leader.has_begun_) return cut();
    if (!has_begun_ || beats_ != leader.beats_) {
        since_beat_ = beat_seconds;
        beat(still());
    }
    beats_ = leader.beats_;
    since_beat_ = leader.since_beat_;
}

bool Motion::is_at_rest(const Track& track) {
    return track.absent > 0 ? track.from.opacity == 0 && track.to.opacity == 0
                            : track.from == Pose{track.sprite.rect};
}

void Motion::rest(double seconds, const std::function<DrawList()>& still) {
    if (!has_begun_ || !is_watched_for(seconds)) return;
    while (since_beat_ + seconds >= beat_seconds) {
        seconds -= std::max(beat_seconds - since_beat_, 0.0);
        since_beat_ = beat_seconds;
        beat(still());
        if (std::ranges::all_of(tracks_, [](const auto& one) { return is_at_rest(one.second); }))
            return cut();
    }
    pass(seconds);
}

void Motion::add_token(std::vector<Item>& items, const Track& track) const {
    const Pose pose = pose_of(track);
    for (const auto& [look, opacity] : {std::pair(&track.look, pose.opacity),
                                        {&track.old_look, pose.opacity * pose.old_opacity}}) {
        if (opacity <= 0) continue;
        for (Item item : look->items) {
            shift(item, pose.rect.centre().x - look->rect.centre().x,
                  pose.rect.centre().y - look->rect.centre().y);
            for (Colour* color :
                 {&item.fill.colour, &item.fill.hatch_colour, &item.pen.colour, &item.style.colour})
                *color = faded(*color, opacity);
            // Both are indexes into an earlier still.
            item.entity = item.sprite = -1;
            items.push_back(std::move(item));
        }
    }
}

/// Where a message has brought this new sprite since the last beat; null: none has.
const Motion::Track* Motion::landing_of(const Sprite& sprite, const DrawList& still) const {
    for (const auto& [id, one] : tracks_)
        if (one.look.items.empty() && !sprite.origins.empty() &&
            std::ranges::contains(one.sprite.offers, sprite.origins.front()) &&
            !std::ranges::contains(still.sprites, id, &Sprite::id))
            return &one;
    return nullptr;
}

DrawList Motion::frame(DrawList still, std::uint64_t setup) {
    if (std::tie(setup, still.size, still.ground) != std::tie(setup_, size_, ground_)) cut();
    std::tie(setup_, size_, ground_) = std::tie(setup, still.size, still.ground);
    unseen_ = 0;
    make_ids_unique(still.sprites);
    if (!has_begun_) return still;

    // A token that is on its way, or that has left, lies above the rest of the stage.
    std::set<std::uint64_t> drawn;
    std::vector<Item> items;
    items.reserve(still.items.size());
    std::size_t top = 0;
    for (Item& item : still.items) {
        if (item.sprite < 0) {
            items.push_back(std::move(item));
            continue;
        }
        const Sprite& sprite = still.sprites[static_cast<std::size_t>(item.sprite)];
        const auto known = tracks_.find(sprite.id);
        if (sprite.kind == Sprite::Kind::frame) {
            if (known != tracks_.end())
                move_with_frame(item, sprite.rect, pose_of(known->second).rect);
            items.push_back(std::move(item));
        } else if (sprite.kind == Sprite::Kind::message) {
            items.push_back(std::move(item));
            continue;
        } else if (known != tracks_.end()) {
            if (known->second.step == 0 && drawn.insert(sprite.id).second)
                add_token(items, known->second);
        } else if (const Track* landing = landing_of(sprite, still)) {
            const Point at = landing->sprite.rect.centre();
            shift(item, at.x - sprite.rect.centre().x, at.y - sprite.rect.centre().y);
            items.push_back(std::move(item));
        }
        top = items.size();
    }
    std::vector<const Track*> above;
    for (const auto& [id, track] : tracks_)
        if (track.sprite.kind != Sprite::Kind::frame && !drawn.contains(id))
            above.push_back(&track);
    std::ranges::stable_sort(
        above, {}, [](const Track* one) { return std::pair(one->absent == 0, one->order); });
    std::vector<Item> moving;
    for (const Track* track : above) add_token(moving, *track);
    ASSERT(top <= items.size());
    items.insert(items.begin() + static_cast<std::ptrdiff_t>(top),
                 std::make_move_iterator(moving.begin()), std::make_move_iterator(moving.end()));

    for (Item& item : items) item.sprite = -1;
    still.items = std::move(items);
    std::erase_if(still.sprites,
                  [](const Sprite& one) { return one.kind != Sprite::Kind::message; });
    for (const auto& [id, track] : tracks_)
        if (const Pose pose = pose_of(track); pose.opacity > 0)
            still.sprites.push_back(
                {.kind = track.sprite.kind, .id = id, .rect = pose.rect, .opacity = pose.opacity});
    return still;
}

}  // namespace brokerscope::sim::scene
