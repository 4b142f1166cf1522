#pragma once
// The tracks of a run's timeline: the leaders, the lag and the produce latency of one partition.

#include "sim/picture/scene/timeline/timeline.h"
#include "sim/session/recording.h"

namespace brokerscope::sim {

/// One pass over the trace, safe on any thread. An empty `partition` means the first.
/// The lag is that of the group where it got largest, from its committed offset to the high
/// watermark. A latency is at the time of its send(), in nanoseconds.
std::vector<scene::Track> tracks_of(const Recording& recording, std::string partition,
                                    std::string_view language);

}  // namespace brokerscope::sim
