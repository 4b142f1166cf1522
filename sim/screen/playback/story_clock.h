#pragma once
// When each instant of a run is on the screen, at the default speed. The clock skips quiet time,
// slows down around highlights, and hurries through routine traffic if a part of the run would
// otherwise take too long. It is planned ahead, so the pace at an instant does not depend on where
// playing began, or on how the frames fall.

#include "core/base/time.h"

#include <cstdint>
#include <span>
#include <vector>

namespace brokerscope::sim {

class StoryClock {
public:
    enum class Pace : std::uint8_t { ordinary, slow, skipping };

    /// A time in which there is something to see.
    struct Activity {
        core::Instant from;
        core::Instant to;
    };
    struct Section {
        core::Instant end;
        double seconds_max = 0;  ///< of the screen
    };
    struct Story {
        core::Instant start;
        double rate = 0;  ///< the ordinary one: virtual seconds in a second of the screen
        std::span<const Activity> activities;   ///< ascending, and none overlaps another
        std::vector<core::Instant> highlights;  ///< the most important first
        std::vector<Section> sections;          ///< ascending
    };

    explicit StoryClock(const Story& story);

    core::Instant end() const { return legs_.back().end; }
    /// Seconds of the screen since the start.
    double seconds_at(core::Instant time) const;
    /// `Instant::never()` after the end.
    core::Instant time_at(double seconds) const;
    /// These two tell how the clock goes on from `time`. Pre: that is before the end.
    Pace pace_at(core::Instant time) const;
    double rate_at(core::Instant time) const;

private:
    /// It has one rate, and begins where the one before it ends. The first only marks the start.
    struct Leg {
        core::Instant end;
        double seconds = 0;  ///< at its end
        Pace pace = Pace::ordinary;
    };

    void add(const Story& story, const Section& section);
    const Leg& leg_at(core::Instant time) const;

    std::vector<Leg> legs_;
};

/// To the nearest nanosecond. Pre: it is not negative.
core::Duration from_seconds(double seconds);
inline double in_seconds(core::Duration duration) { return static_cast<double>(duration.ns) / 1e9; }

}  // namespace brokerscope::sim
