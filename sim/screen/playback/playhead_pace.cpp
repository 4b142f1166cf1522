// How the cursor moves while it plays: by the story's clock, or at a uniform rate.

#include "sim/screen/playback/playhead.h"

#include <algorithm>
#include <limits>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace {

constexpr double express_seconds = 4;
/// Nobody watches longer than that until a lesson goes on, however much happens meanwhile.
constexpr double way_seconds = 20;
constexpr double way_seconds_slow = 40;
constexpr double way_seconds_express = 6;
constexpr double seconds_to_problem = 25;
constexpr double seconds_after_problem = 35;

}  // namespace

core::Duration Playhead::virtually(double seconds) const {
    return from_seconds(in_seconds(hop_) / hop_seconds_ * seconds);
}

void Playhead::set_hop_seconds(double seconds) {
    const double to = std::clamp(seconds, hop_seconds_min, hop_seconds_max);
    if (std::exchange(hop_seconds_, to) != to) on_speed_changed();
}

void Playhead::set_express(bool express) {
    if (std::exchange(express_, express) != express) on_speed_changed();
}

void Playhead::set_real_time(bool is_real) {
    if (std::exchange(is_real_time_, is_real) != is_real) on_speed_changed();
}

void Playhead::set_reduced_motion(bool reduced) {
    reduced_motion_ = reduced;
    motion_.cut();
    clock_ = time_;
}

void Playhead::set_landmarks(std::vector<core::Instant> times) {
    landmarks_ = std::move(times);
    story_clock_.reset();
}

StoryClock Playhead::plan(core::Instant from, double pace,
                          std::vector<StoryClock::Section> sections) const {
    std::vector<core::Instant> highlights = landmarks_.value_or(std::vector<core::Instant>{});
    highlights.insert(highlights.end(), first_notables_.begin(), first_notables_.end());
    highlights.insert(highlights.end(), faults_.begin(), faults_.end());
    return StoryClock({.start = from,
                       .rate = in_seconds(hop_) / hop_seconds_default * pace,
                       .activities = activities_,
                       .highlights = std::move(highlights),
                       .sections = std::move(sections)});
}

void Playhead::plan_story() {
    const core::Instant end = recording_->end();
    std::vector<StoryClock::Section> sections{{end, std::numeric_limits<double>::max()}};
    if (landmarks_ && landmarks_->empty())
        sections = {{end, seconds_to_problem + seconds_after_problem}};
    else if (landmarks_)
        sections = {{std::min(landmarks_->front(), end), seconds_to_problem},
                    {end, seconds_after_problem}};
    story_clock_ = plan(start_, 1, std::move(sections));
}

/// Null: the rate is uniform, or the story is over.
const StoryClock* Playhead::running_clock() const {
    if (express_ || !playing_ || real_time()) return nullptr;
    if (to_stop_ && stop_clock_ && clock_ < stop_clock_->end()) return &*stop_clock_;
    return story_clock_ && clock_ < story_clock_->end() ? &*story_clock_ : nullptr;
}

StoryClock::Pace Playhead::pace() const {
    const StoryClock* clock = running_clock();
    return clock != nullptr ? clock->pace_at(clock_) : StoryClock::Pace::ordinary;
}

double Playhead::rate() const {
    if (const StoryClock* clock = running_clock()) return clock->rate_at(clock_) * speed();
    const double ordinary = in_seconds(hop_) / hop_seconds_;
    if (express_) return std::max(ordinary, in_seconds(time_limit() - start_) / express_seconds);
    return real_time() ? speed() : ordinary;
}

void Playhead::play() {
    if (playing_ || at_end()) return;
    playing_ = has_played_ = true;
    clock_ = time_;
    on_playing_changed(true);
}

void Playhead::pause() {
    const bool was_ordinary = pace() == StoryClock::Pace::ordinary;
    to_stop_ = false;
    if (std::exchange(playing_, false)) on_playing_changed(false);
    if (!was_ordinary) on_speed_changed();
}

void Playhead::toggle() {
    if (playing_)
        pause();
    else
        play();
}

void Playhead::play_to(const Position& stop, double pace) {
    set_horizon(stop);
    if (at_end()) {
        pause();
        on_reached_stop();
        return;
    }
    const double seconds = pace > 1   ? way_seconds_express
                           : pace < 1 ? way_seconds_slow
                                      : way_seconds;
    stop_clock_ = plan(time_, std::clamp(pace, 0.01, 100.0), {{time_limit(), seconds}});
    to_stop_ = true;
    play();
}

bool Playhead::in_slow_motion() const {
    return pace() == StoryClock::Pace::slow || (playing_ && slowdown_ == slow_motion);
}

std::size_t Playhead::place_after(core::Instant time) {
    if (recording_->is_open()) {
        on_reaching(time);
        reader_.read_on();
        timeline_reader_.read_on();
        place_limit_ = reader_.size();
    }
    return std::min(reader_.lower_bound(time + core::Duration{1}), place_limit_);
}

void Playhead::advance(double seconds) {
    if (seconds <= 0) return;
    if (!playing_) return motion_.rest(seconds, [this] { return painter_(moment()); });
    if (recording_->is_open()) return play_open(seconds);
    const Position before = position();
    const StoryClock::Pace pace_before = pace();
    if (!story_clock_ && !to_stop_) plan_story();
    const StoryClock* clock = running_clock();
    const core::Instant wanted =
        clock != nullptr ? clock->time_at(clock->seconds_at(clock_) + (seconds * speed()))
                         : clock_ + from_seconds(rate() * seconds);
    const core::Instant to = std::min(std::max(wanted, clock_ + core::Duration{1}), time_limit());
    const std::size_t place = place_after(to);
    if (!reduced_motion_ && motion_.is_watched_for(seconds)) take_beats(to, seconds);
    if (!reduced_motion_ || express_ || to == time_limit()) {
        put(place, to);
    } else {
        // Only behind what is visible; the clock runs on.
        const auto next = std::ranges::lower_bound(visible_, place);
        const std::size_t last = next == visible_.begin() ? 0 : *(next - 1) + std::size_t{1};
        if (last > place_) put(last, reader_.at(last - 1).time);
    }
    clock_ = std::max(to, time_);
    const bool ended = at_end();
    if (position() != before) on_moved();
    if (pace() != pace_before) on_speed_changed();
    if (!ended || !playing_) return;
    const bool reached = to_stop_;
    pause();
    if (reached) on_reached_stop();
}

}  // namespace brokerscope::sim
