#pragma once
// Moments of a run one after the other, for whoever has no cursor: export, pages, tests.

#include "sim/judge/trace/trace_store.h"
#include "sim/judge/view/history/history_writer.h"
#include "sim/judge/view/view_timeline.h"
#include "sim/picture/scene/moment.h"

#include <vector>

namespace brokerscope::sim::scene {

/// Virtual time of a second on the screen at the ordinary speed: a hop takes 1.2 s.
core::Duration ordinary_pace(const scenario::Scenario& scenario);

class Camera {
public:
    /// All outlive the camera.
    Camera(const scenario::Scenario& scenario, const TraceStore& store, const TraceIndex& index,
           const Flights& flights, std::span<const Harm> harms = {});

    TraceReader& reader() { return reader_; }
    core::Duration pace() const { return pace_; }

    /// Behind everything up to and including `time`; valid until the next call.
    Moment at(core::Instant time);
    /// Behind the first `entries` entries, at `time`. Pre: it is not before the last of them.
    Moment behind(std::size_t entries, core::Instant time);

private:
    const scenario::Scenario& scenario_;
    const TraceIndex& index_;
    const Flights& flights_;
    std::span<const Harm> harms_;
    TraceReader reader_;
    ViewTimeline timeline_;
    StoredHistory history_;
    core::Duration pace_;
    std::vector<trace::Event> lately_;
};

}  // namespace brokerscope::sim::scene
