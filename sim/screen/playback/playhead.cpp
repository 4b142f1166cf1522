#include "sim/screen/playback/playhead.h"

#include "sim/picture/scene/charts/space_time.h"
#include "sim/picture/scene/partition_nodes.h"
#include "sim/picture/scene/visible.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim {

namespace {

core::Duration usual(const scenario::Latency& latency) {
    switch (latency.shape) {
        case scenario::Latency::Shape::uniform: return (latency.first + latency.second) / 2;
        case scenario::Latency::Shape::constant:
        case scenario::Latency::Shape::exponential:
        case scenario::Latency::Shape::lognormal: return latency.first;
    }
    return latency.first;
}

/// The latency of the scenario's usual link: the median, if links are given one by one.
core::Duration usual_hop(const scenario::NetworkSpec& network) {
    std::vector<core::Duration> all;
    all.reserve(network.links.size());
    for (const scenario::Link& link : network.links) all.push_back(usual(link.latency));
    if (all.empty()) all.push_back(usual(network.latency));
    std::sort(all.begin(), all.end());
    const core::Duration middle = all[all.size() / 2];
    return middle.ns > 0 ? middle : core::milliseconds(1);
}

}  // namespace

Playhead::Playhead(std::shared_ptr<const Recording> recording)
    : recording_(std::move(recording)),
      reader_(recording_->store()),
      timeline_reader_(recording_->store()),
      timeline_(timeline_reader_),
      history_(recording_->scenario(), recording_->store(),
               std::bind_front(&Recording::record_in, recording_.get())),
      hop_(usual_hop(recording_->scenario().cluster.network)) {
    first_place_ = reader_.lower_bound(start_);
    while (first_place_ < reader_.size() &&
           std::holds_alternative<trace::RunPhase>(reader_.at(first_place_).payload))
        ++first_place_;
    place_limit_ = reader_.size();
    if (!recording_->is_open()) find_visible();
    put(first_place_, start_);
}

void Playhead::find_visible() {
    std::array<bool, trace::kind_count> seen{};
    for (std::size_t place = first_place_; place < reader_.size(); ++place) {
        const trace::Event& event = reader_.at(place);
        if (scene::is_visible(event)) {
            visible_.push_back(static_cast<std::uint32_t>(place));
            add_activity(event);
        }
        if (std::holds_alternative<trace::FaultFired>(event.payload)) faults_.push_back(event.time);
        bool& known = seen[event.payload.index()];
        if (!known && scene::is_notable(event)) {
            known = true;
            first_notables_.push_back(event.time);
        }
    }
}

void Playhead::add_activity(const trace::Event& event) {
    core::Instant to = event.time;
    if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload)) {
        // After two hops, a message that is held back stands still.
        to = event.time + 2 * hop_;
        const Flight* flight = recording_->flights().find(sent->message);
        if (flight != nullptr && flight->end != FlightEnd::none) to = std::min(to, flight->ended);
    }
    if (activities_.empty() || event.time > activities_.back().to)
        activities_.push_back({event.time, to});
    else
        activities_.back().to = std::max(activities_.back().to, to);
}

core::Instant Playhead::time_limit() const {
    if (recording_->is_open()) return core::Instant::never();
    return std::max(start_, horizon_ ? horizon_->time : recording_->end());
}

bool Playhead::at_end() const { return place_ >= place_limit_ && time_ >= time_limit(); }

core::Instant Playhead::furthest() const { return std::min(furthest_, time_limit()); }

Position Playhead::position_at(core::Instant time) {
    const std::size_t after = reader_.lower_bound(time + core::nanoseconds(1));
    return {after == 0 ? trace::no_event : reader_.at(after - 1).id, time};
}

bool Playhead::step_to(const std::function<bool(const trace::Event&)>& fits, bool forward) {
    const auto here = std::lower_bound(visible_.begin(), visible_.end(), place_);
    if (forward) {
        for (auto it = here; it != visible_.end() && *it < place_limit_; ++it)
            if (fits(reader_.at(*it))) return jump(*it + 1, reader_.at(*it).time);
        return false;
    }
    for (auto it = here; it != visible_.begin();) {
        --it;
        const trace::Event& event = reader_.at(*it);
        if (!fits(event)) continue;
        const core::Instant time = event.time;
        if (*it + 1 < place_ || time < time_) return jump(*it + 1, time);
    }
    return false;
}

const trace::Event* Playhead::last_visible() {
    const auto next = std::lower_bound(visible_.begin(), visible_.end(), place_);
    return next == visible_.begin() ? nullptr : &reader_.at(*(next - 1));
}

scene::Moment Playhead::moment() {
    const core::Duration pace = virtually(1);
    const core::Instant from = time_ - 2 * pace;
    // An open recording has all the idle traffic, and its pictures need none of this.
    if (!recording_->is_open() && (lately_place_ != place_ || lately_from_ != from)) {
        lately_.clear();
        lately_place_ = place_;
        lately_from_ = from;
        for (std::size_t place = reader_.lower_bound(from); place < place_; ++place)
            lately_.push_back(reader_.at(place));
    }
    return {recording_->scenario(),
            timeline_.view(),
            time_,
            pace,
            recording_->flights(),
            recording_->index(),
            lately_,
            recording_->edits(),
            recording_->harms(),
            &history_};
}

scene::LoadRun Playhead::load() {
    if (!load_) load_ = scene::load_points(recording_->scenario(), reader_);
    return {*load_, time_};
}

const scene::Ownership& Playhead::ownership() {
    if (!ownership_) ownership_ = scene::ownership_of(reader_);
    return *ownership_;
}

std::vector<trace::Event> Playhead::story(std::string_view partition) {
    constexpr std::size_t shown_max = 400;
    constexpr std::size_t looked_at_max = 20'000;
    const std::vector<trace::Name> nodes = scene::nodes_of(partition, moment());
    const auto is_among = [&](const trace::Event& event) {
        const auto has = [&](trace::Name node) { return std::ranges::count(nodes, node) > 0; };
        const auto* sent = std::get_if<trace::MessageSent>(&event.payload);
        const auto* delivered = std::get_if<trace::MessageDelivered>(&event.payload);
        return nodes.empty() || (has(event.node) && (sent == nullptr || has(sent->to)) &&
                                 (delivered == nullptr || has(delivered->from)));
    };
    std::vector<trace::Event> events;
    const std::size_t end = std::max(first_place_, place_ - std::min(place_, looked_at_max));
    for (std::size_t place = place_; place > end && events.size() < shown_max; --place)
        if (const trace::Event& event = reader_.at(place - 1);
            scene::is_in_space_time(event) && is_among(event))
            events.push_back(event);
    std::ranges::reverse(events);
    return events;
}

void Playhead::put(std::size_t place, core::Instant time) {
    place_ = std::clamp(place, first_place_, std::max(first_place_, place_limit_));
    time_ = std::clamp(time, start_, time_limit());
    event_ = trace::no_event;
    if (place_ > 0) {
        const trace::Event& last = reader_.at(place_ - 1);
        event_ = last.id;
        time_ = std::max(time_, last.time);
    }
    clock_ = time_;
    timeline_.seek_place(place_);
    furthest_ = std::max(furthest_, time_);
}

bool Playhead::jump(std::size_t place, core::Instant time) {
    pause();
    const Position before = position();
    put(place, time);
    if (position() == before) return false;
    motion_.cut();
    on_moved();
    return true;
}

bool Playhead::step_forward() {
    const auto next = std::lower_bound(visible_.begin(), visible_.end(), place_);
    if (next == visible_.end() || *next >= place_limit_) return jump(place_limit_, time_limit());
    return jump(*next + 1, reader_.at(*next).time);
}

bool Playhead::step_back() {
    // The last visible event behind which the cursor would stand earlier than it does.
    auto next = std::lower_bound(visible_.begin(), visible_.end(), place_);
    while (next != visible_.begin()) {
        --next;
        const core::Instant time = reader_.at(*next).time;
        if (*next + 1 < place_ || time < time_) return jump(*next + 1, time);
    }
    return to_start();
}

bool Playhead::seek(core::Instant time) {
    const core::Instant to = std::clamp(time, start_, time_limit());
    return jump(place_after(to), to);
}

bool Playhead::seek(trace::EventId event) {
    if (event == trace::no_event) return to_start();
    return seek_place(reader_.lower_bound(trace::EventId{event.value + 1}));
}

bool Playhead::seek(const Position& position) {
    if (position.event == trace::no_event) return to_start();
    const std::size_t place = reader_.lower_bound(trace::EventId{position.event.value + 1});
    core::Instant time = position.time;
    if (place < reader_.size()) time = std::min(time, reader_.at(place).time);
    return jump(place, time);
}

bool Playhead::seek_place(std::size_t place) {
    const std::size_t to = std::clamp(place, first_place_, std::max(first_place_, place_limit_));
    return jump(to, to > 0 ? reader_.at(to - 1).time : start_);
}

bool Playhead::to_start() { return jump(first_place_, start_); }
bool Playhead::to_end() { return jump(place_limit_, time_limit()); }

bool Playhead::to_cause() {
    if (place_ == 0) return false;
    const auto here = static_cast<Place>(place_ - 1);
    // Along the shortest way to the last fault that led here, so that a fault is reached if there
    // is one; else to what the world stamped, or to the first join.
    const std::vector<Place> cone = recording_->graph().cone(here);
    for (auto it = cone.rbegin(); it != cone.rend(); ++it) {
        if (*it == here) continue;
        if (!std::holds_alternative<trace::FaultFired>(reader_.at(*it).payload)) continue;
        const std::vector<Place> way = recording_->graph().chain(*it, here);
        if (way.size() >= 2 && way[way.size() - 2] >= first_place_)
            return seek_place(way[way.size() - 2] + 1);
        break;
    }
    for (const InEdge& edge : recording_->index().in_edges(here))
        if (edge.from != no_place && edge.from >= first_place_) return seek_place(edge.from + 1);
    return false;
}

bool Playhead::to_effect() {
    if (place_ == 0) return false;
    std::optional<std::size_t> first;
    for (std::size_t place = place_; place < place_limit_; ++place) {
        bool came_of_it = false;
        for (const InEdge& edge : recording_->index().in_edges(static_cast<Place>(place)))
            came_of_it = came_of_it || edge.from + std::size_t{1} == place_;
        if (!came_of_it) continue;
        if (scene::is_visible(reader_.at(place))) return seek_place(place + 1);
        if (!first) first = place;
    }
    return first && seek_place(*first + 1);
}

void Playhead::set_horizon(const Position& horizon) {
    horizon_ = horizon;
    place_limit_ = horizon.event == trace::no_event
                       ? first_place_
                       : reader_.lower_bound(trace::EventId{horizon.event.value + 1});
    place_limit_ = std::max(place_limit_, first_place_);
    if (place_ > place_limit_ || time_ > time_limit()) jump(place_limit_, time_limit());
}

void Playhead::clear_horizon() {
    horizon_.reset();
    place_limit_ = reader_.size();
    to_stop_ = false;
}

}  // namespace brokerscope::sim
