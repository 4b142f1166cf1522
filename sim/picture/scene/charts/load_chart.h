#pragma once
// Arrivals, service and lag of one story over virtual time: how a queue takes a peak and works it
// off in the valley behind it. Two charts on one clock, each with one scale:
//
//   above, a second   thin line: records that arrive; thick line: records that are processed;
//                     between them: what is queued, processed later or rejected
//   below             filled: records that wait, the lag

#include "sim/judge/trace/trace_store.h"
#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/moment.h"

#include <cstdint>
#include <span>
#include <vector>

namespace brokerscope::sim::scene {

/// Sums up to and including an instant.
struct LoadPoint {
    core::Instant time;
    std::int64_t arrived = 0;  ///< records that a leader appended, and calls of services
    std::int64_t done = 0;     ///< processed by the scenario's first consumers, or by services
    std::int64_t refused = 0;  ///< calls for which a service had no room
};

/// Of the whole run, in one pass.
std::vector<LoadPoint> load_points(const scenario::Scenario& scenario, TraceReader& reader);

/// A run up to the cursor: points that are later are not looked at.
struct LoadRun {
    std::span<const LoadPoint> points;
    core::Instant now;
};

/// `beside`: the other run of a comparison; then both charts have the same axes.
DrawList load_chart(LoadRun run, const Look& look, LoadRun beside = {});

}  // namespace brokerscope::sim::scene
