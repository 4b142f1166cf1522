// How fast the cursor moves while it plays: an ordinary hop in 1.2 s, slower round what is new,
// quickly through gaps in which nothing is to be seen.

#include "core/base/assert.h"
#include "sim/teach/playback/playhead.h"
#include "sim/tell/scene/visible.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace {

constexpr double slow_factor = 1.0 / 3;
/// Seconds of the screen at the ordinary speed.
constexpr double slow_before = 0.3;
constexpr double slow_after = 0.5;
/// A gap takes at most 0.6 s, of which the last part is no longer skipped: the eye is there first.
constexpr double gap_shortest = 0.6;
constexpr double skip_seconds = 0.45;
constexpr double skip_lead = 0.15;
constexpr double express_seconds = 4;

/// Nobody watches longer than that until a lesson goes on, however much happens meanwhile.
constexpr double way_seconds = 20;
constexpr double way_seconds_slow = 40;
constexpr double way_seconds_express = 6;
constexpr double landmarks_seconds = 40;
/// A run that takes no longer than this is worth watching message by message.
constexpr double unhurried_seconds = 90;

/// Pre: it is not negative.
core::Duration nearest_duration(double nanoseconds) {
    const auto whole = static_cast<std::int64_t>(nanoseconds);
    return core::Duration{nanoseconds - static_cast<double>(whole) < 0.5 ? whole : whole + 1};
}

double seconds_of(core::Duration duration) { return static_cast<double>(duration.ns) / 1e9; }

/// The pace at which a way with these gaps (seconds of the screen at pace 1) ends in time: at least
/// `pace`, and more where requests never cease, so that there is nothing to skip.
double bounded_pace(const std::vector<double>& gaps, double pace, double longest) {
    const auto seconds = [&] {
        double sum = 0;
        for (const double gap : gaps) sum += std::min(gap / pace, gap_shortest);
        return sum;
    };
    for (int i = 0; i < 40 && seconds() > longest; ++i) pace *= 1.5;
    return pace;
}

}  // namespace

/// Up to `end` the cursor moves at one rate (virtual seconds in a second).
struct Playhead::Stretch {
    core::Instant end;
    double rate = 0;
    bool skips = false;
    bool slow = false;
};

core::Duration Playhead::virtually(double seconds) const {
    return nearest_duration(static_cast<double>(hop_.ns) / hop_seconds_ * seconds);
}

void Playhead::set_hop_seconds(double seconds) {
    const double to = std::clamp(seconds, hop_seconds_min, hop_seconds_max);
    if (to == hop_seconds_) return;
    hop_seconds_ = to;
    skipping_ = false;
    on_speed_changed();
}

void Playhead::set_express(bool express) {
    if (express == express_) return;
    express_ = express;
    skipping_ = false;
    on_speed_changed();
}

void Playhead::set_reduced_motion(bool reduced) {
    reduced_motion_ = reduced;
    clock_ = time_;
}

double Playhead::rate() const {
    const double ordinary = seconds_of(hop_) / hop_seconds_ * pace_;
    if (express_) return std::max(ordinary, seconds_of(time_limit() - start_) / express_seconds);
    if (skipping_) return skip_rate_;
    return slow_ ? ordinary * slow_factor : ordinary;
}

void Playhead::play() {
    if (playing_ || at_end()) return;
    playing_ = true;
    clock_ = time_;
    on_playing_changed(true);
}

void Playhead::stop() {
    skipping_ = false;
    slow_ = false;
    if (!playing_) return;
    playing_ = false;
    on_playing_changed(false);
}

void Playhead::pause() {
    const bool moving = skipping_ || slow_;
    to_stop_ = false;
    leg_end_.reset();
    pace_ = 1;
    stop();
    if (moving) on_speed_changed();
}

void Playhead::toggle() {
    if (playing_)
        pause();
    else
        play();
}

/// Between the visible events ahead, in seconds of the screen.
std::vector<double> Playhead::gaps_until(core::Instant end, double hop_seconds) {
    std::vector<double> gaps;
    core::Instant last = time_;
    for (auto next = std::lower_bound(visible_.begin(), visible_.end(), place_);
         next != visible_.end() && *next < place_limit_; ++next) {
        const core::Instant time = reader_.at(*next).time;
        if (time > end) break;
        gaps.push_back(seconds_of(time - last) / seconds_of(hop_) * hop_seconds);
        last = time;
    }
    return gaps;
}

void Playhead::set_landmarks(std::vector<core::Instant> times) {
    ASSERT(std::ranges::is_sorted(times));
    landmarks_ = std::move(times);
    double whole = 0;
    core::Instant last = start_;
    for (auto next = visible_.begin(); next != visible_.end() && whole <= unhurried_seconds;
         ++next) {
        const core::Instant time = std::max(reader_.at(*next).time, start_);
        const double hops = seconds_of(time - std::exchange(last, time)) / seconds_of(hop_);
        whole += std::min(hops * hop_seconds_default, gap_shortest);
    }
    if (whole <= unhurried_seconds) landmarks_.clear();
    if (std::exchange(leg_end_, std::nullopt)) pace_ = 1;
}

void Playhead::plan_leg() {
    if (to_stop_ || (leg_end_ && clock_ < *leg_end_)) return;
    const auto next = std::ranges::upper_bound(landmarks_, clock_);
    leg_end_.reset();
    pace_ = 1;
    if (next == landmarks_.end()) return;
    leg_end_ = *next;
    pace_ = bounded_pace(gaps_until(*next, hop_seconds_default), 1,
                         landmarks_seconds / static_cast<double>(landmarks_.size()));
}

void Playhead::play_to(const Position& stop, double pace) {
    set_horizon(stop);
    leg_end_.reset();
    pace_ = bounded_pace(gaps_until(core::Instant::never(), hop_seconds_),
                         std::clamp(pace, 0.01, 100.0),
                         pace > 1   ? way_seconds_express
                         : pace < 1 ? way_seconds_slow
                                    : way_seconds);
    if (at_end()) {
        pause();
        on_reached_stop();
        return;
    }
    to_stop_ = true;
    play();
}

/// A message on its way that a watcher sees and that still moves: not one that is kept back.
bool Playhead::something_flies() const {
    for (const MessageView& flying : view().in_flight()) {
        if (flying.held_by >= 0 || flying.sent + 2 * hop_ < time_) continue;
        trace::Event event;
        event.time = flying.sent;
        trace::MessageSent sent;
        static_cast<trace::Message&>(sent) = flying.message;
        event.payload = sent;
        if (scene::is_visible(event)) return true;
    }
    return false;
}

core::Instant Playhead::next_visible_time() const {
    const auto next = std::lower_bound(visible_.begin(), visible_.end(), place_);
    if (next == visible_.end() || *next >= place_limit_) return time_limit();
    TraceReader& reader = const_cast<Playhead*>(this)->reader_;
    return std::min(reader.at(*next).time, time_limit());
}

/// How the cursor moves from where it stands, and up to where it moves so.
Playhead::Stretch Playhead::stretch() {
    const double ordinary = seconds_of(hop_) / hop_seconds_ * pace_;
    const core::Instant next = next_visible_time();
    Stretch found{next, ordinary};
    if (skipping_ && clock_ < skip_end_) return {std::min(skip_end_, next), skip_rate_, true};

    const auto span = [ordinary](double seconds) {
        return nearest_duration(ordinary * seconds * 1e9);
    };
    for (const core::Instant notable : first_notables_) {
        const core::Instant from = notable - span(slow_before);
        const core::Instant to = notable + span(slow_after);
        if (clock_ >= from && clock_ < to) {
            found.slow = true;
            found.rate = ordinary * slow_factor;
            found.end = std::min(found.end, to);
        } else if (clock_ < from) {
            found.end = std::min(found.end, from);
        }
    }
    if (next <= clock_) {  // several events of one instant: they come one after another at once
        found.end = clock_;
        return found;
    }
    if (seconds_of(next - clock_) > ordinary * gap_shortest && !something_flies()) {
        const bool slow_there =
            std::any_of(first_notables_.begin(), first_notables_.end(), [&](core::Instant notable) {
                return notable >= next && notable - span(slow_before) < next;
            });
        const double lead = ordinary * skip_lead * (slow_there ? slow_factor : 1);
        skip_end_ = next - nearest_duration(lead * 1e9);
        if (skip_end_ > clock_) {
            skip_rate_ = seconds_of(skip_end_ - clock_) / skip_seconds;
            return {skip_end_, skip_rate_, true};
        }
    }
    // What flies is looked at again when it may have come to stand still.
    if (!found.slow) found.end = std::min(found.end, clock_ + 2 * hop_);
    return found;
}

void Playhead::run_express(double seconds) {
    const double way = seconds_of(time_limit() - start_) / express_seconds;
    const double ordinary = seconds_of(hop_) / hop_seconds_;
    const core::Duration on = nearest_duration(std::max(way, ordinary) * seconds * 1e9);
    const core::Instant to = std::min(clock_ + on, time_limit());
    put(std::min(reader_.lower_bound(to + core::nanoseconds(1)), place_limit_), to);
}

void Playhead::advance(double seconds) {
    if (!playing_) return;
    const Position before = position();
    const bool was_skipping = skipping_;
    const bool was_slow = slow_;
    if (express_) run_express(seconds);
    // A stretch a visible event, and some more at the edges of slow motion: a bound for storms.
    for (int i = 0; !express_ && seconds > 0 && !at_end() && i < 10'000; ++i) {
        plan_leg();
        const Stretch now = stretch();
        skipping_ = now.skips;
        slow_ = now.slow;
        const double needed = seconds_of(now.end - clock_) / now.rate;
        core::Instant to = now.end;
        if (needed > seconds) to = clock_ + nearest_duration(seconds * now.rate * 1e9);
        seconds -= std::max(needed, 0.0);
        std::size_t place = std::min(reader_.lower_bound(to + core::nanoseconds(1)), place_limit_);
        const bool gliding = !reduced_motion_ || to >= time_limit();
        if (gliding) {
            put(place, to);
        } else {
            // Only behind what is visible; the clock runs on.
            const auto next = std::lower_bound(visible_.begin(), visible_.end(), place);
            const std::size_t last = next == visible_.begin() ? 0 : *(next - 1) + std::size_t{1};
            if (last > place_) put(last, reader_.at(last - 1).time);
        }
        clock_ = std::max(to, time_);
    }
    const bool ended = at_end();
    if (position() != before) on_moved();
    if (skipping_ != was_skipping || slow_ != was_slow) on_speed_changed();
    if (!ended || !playing_) return;
    const bool reached = to_stop_;
    pause();
    if (reached) on_reached_stop();
}

}  // namespace brokerscope::sim
