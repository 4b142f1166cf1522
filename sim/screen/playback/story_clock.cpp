#include "sim/screen/playback/story_clock.h"

#include "core/base/assert.h"

#include <algorithm>
#include <iterator>

namespace brokerscope::sim {

namespace {

using Activity = StoryClock::Activity;
using Pace = StoryClock::Pace;

// These are seconds of the screen at the ordinary rate.
/// The last hop before a highlight, in which its cause arrives.
constexpr double approach_seconds = 1.2;
constexpr double slow_before = 0.3;
constexpr double slow_after = 0.5;
constexpr double quiet_seconds = 0.45;
/// A skip ends this long before the next activity, so that the eye is there first.
constexpr double skip_lead = 0.15;

constexpr double slow_factor = 3;
/// Of a section that has to hurry.
constexpr double highlights_share = 0.7;
/// A section has no more highlights than can get this long each.
constexpr double highlight_seconds_min = 1.1;
constexpr double highlights_max = 64;
/// Traffic that is this much faster than usual cannot be followed, so it counts as skipped.
constexpr double skipping_factor = 2;

/// One section as it would play if it had all the time that it needs.
class UnhurriedSection {
public:
    struct Part {
        core::Instant end;
        double seconds = 0;
        Pace pace = Pace::ordinary;
        bool is_highlight = false;
    };

    UnhurriedSection(const StoryClock::Story& story, core::Instant from,
                     const StoryClock::Section& section)
        : rate_(story.rate), at_(from), end_(section.end) {
        choose_highlights(story.highlights, section.seconds_max);
        std::vector<Activity> slow;
        slow.reserve(highlights_.size());
        for (const core::Instant time : highlights_)
            slow.push_back({time - span(slow_before), time + span(slow_after)});
        const auto& all = story.activities;
        std::vector<Activity> activities;
        std::merge(std::ranges::lower_bound(all, at_, {}, &Activity::to),
                   std::ranges::upper_bound(all, end_, {}, &Activity::from), slow.begin(),
                   slow.end(), std::back_inserter(activities),
                   [](const Activity& a, const Activity& b) { return a.from < b.from; });
        activities.push_back({end_, end_});
        for (const Activity& activity : activities) {
            const core::Instant lead = activity.from - span(skip_lead);
            if (lead - at_ > span(quiet_seconds)) add({lead, quiet_seconds, Pace::skipping});
            play_until(std::min(activity.to, end_));
        }
    }

    const std::vector<Part>& parts() const { return parts_; }

private:
    core::Duration span(double seconds) const { return from_seconds(rate_ * seconds); }

    void choose_highlights(std::span<const core::Instant> all, double seconds_max) {
        const auto most = static_cast<std::size_t>(std::clamp(
            seconds_max * highlights_share / highlight_seconds_min, 1.0, highlights_max));
        for (const core::Instant time : all) {
            if (highlights_.size() == most) break;
            if (time + span(slow_after) > at_ && time - span(slow_before) < end_ &&
                std::ranges::count(highlights_, time) == 0)
                highlights_.push_back(time);
        }
        std::ranges::sort(highlights_);
    }

    void play_until(core::Instant until) {
        while (at_ < until) {
            const auto next = std::ranges::upper_bound(highlights_, at_ - span(slow_after));
            Part part{.end = until};
            if (next != highlights_.end()) {
                if (at_ < *next - span(approach_seconds))
                    part.end = *next - span(approach_seconds);
                else if (at_ < *next - span(slow_before))
                    part = {.end = *next - span(slow_before), .is_highlight = true};
                else
                    part = {*next + span(slow_after), 0, Pace::slow, true};
            }
            part.end = std::min(part.end, until);
            part.seconds =
                in_seconds(part.end - at_) / rate_ * (part.pace == Pace::slow ? slow_factor : 1);
            add(part);
        }
    }

    void add(const Part& part) {
        ASSERT(part.end > at_ && part.end <= end_);
        at_ = part.end;
        if (parts_.empty() || part.pace == Pace::skipping || parts_.back().pace != part.pace ||
            parts_.back().is_highlight != part.is_highlight)
            return parts_.push_back(part);
        parts_.back().end = part.end;
        parts_.back().seconds += part.seconds;
    }

    double rate_;
    core::Instant at_;
    core::Instant end_;
    std::vector<core::Instant> highlights_;
    std::vector<Part> parts_;
};

}  // namespace

core::Duration from_seconds(double seconds) {
    const double nanoseconds = seconds * 1e9;
    const auto whole = static_cast<std::int64_t>(nanoseconds);
    return core::Duration{nanoseconds - static_cast<double>(whole) < 0.5 ? whole : whole + 1};
}

StoryClock::StoryClock(const Story& story) : legs_{{.end = story.start}} {
    ASSERT(story.rate > 0);
    for (const Section& section : story.sections)
        if (section.end > end()) add(story, section);
}

void StoryClock::add(const Story& story, const Section& section) {
    ASSERT(section.seconds_max > 0);
    const UnhurriedSection unhurried(story, end(), section);
    double highlights = 0;
    double routine = 0;
    for (const UnhurriedSection::Part& part : unhurried.parts())
        (part.is_highlight ? highlights : routine) += part.seconds;
    // Routine gives up its time first.
    const double most = section.seconds_max;
    const double highlights_haste =
        std::max(1.0, highlights / std::max(most * highlights_share, most - routine));
    const double left = std::max(most - (highlights / highlights_haste), 1e-9);
    const double routine_haste = std::max(1.0, routine / left);
    for (const UnhurriedSection::Part& part : unhurried.parts()) {
        const double haste = part.is_highlight ? highlights_haste : routine_haste;
        Pace pace = part.pace;
        if (pace == Pace::slow && haste > 1) pace = Pace::ordinary;
        if (!part.is_highlight && haste > skipping_factor) pace = Pace::skipping;
        legs_.push_back({part.end, legs_.back().seconds + (part.seconds / haste), pace});
    }
    ASSERT(end() == section.end);
}

const StoryClock::Leg& StoryClock::leg_at(core::Instant time) const {
    ASSERT(time >= legs_.front().end && time < end());
    return *std::ranges::upper_bound(legs_, time, {}, &Leg::end);
}

StoryClock::Pace StoryClock::pace_at(core::Instant time) const { return leg_at(time).pace; }

double StoryClock::rate_at(core::Instant time) const {
    const Leg& leg = leg_at(time);
    const Leg& before = *std::prev(&leg);
    return in_seconds(leg.end - before.end) / std::max(leg.seconds - before.seconds, 1e-12);
}

double StoryClock::seconds_at(core::Instant time) const {
    if (time >= end()) return legs_.back().seconds;
    const Leg& leg = leg_at(time);
    return leg.seconds - (in_seconds(leg.end - time) / rate_at(time));
}

core::Instant StoryClock::time_at(double seconds) const {
    const auto leg = std::ranges::upper_bound(legs_, std::max(seconds, 0.0), {}, &Leg::seconds);
    if (leg == legs_.end()) return core::Instant::never();
    const Leg& before = *std::prev(leg);
    const double part = (std::max(seconds, 0.0) - before.seconds) / (leg->seconds - before.seconds);
    return before.end + from_seconds(in_seconds(leg->end - before.end) * part);
}

}  // namespace brokerscope::sim
