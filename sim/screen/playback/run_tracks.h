#pragma once
// What a run's tracks show: its faults, and the leaders, lag and produce latency of one partition.

#include "sim/session/recording.h"

namespace brokerscope::sim {

struct RunTracks {
    struct Span {
        core::Instant from, to;
        std::string label;
        bool is_outage = false;  ///< a node is down, or the partition has no running leader
    };
    struct Point {
        core::Instant time;
        std::int64_t value = 0;
    };
    std::string partition;  ///< `orders/0`; empty if the run has none
    core::Instant end;
    std::vector<Span> faults = {};
    std::vector<Span> leaders = {};
    std::string group = {};  ///< whose lag got largest; empty if none commits an offset here
    /// Records from its committed offset to the high watermark. Each value holds until the next.
    std::vector<Point> lag = {};
    /// At the time of each send() that was acknowledged: the nanoseconds until then.
    std::vector<Point> latency = {};
};

/// One pass over the trace, safe on any thread. An empty `partition` means the first.
RunTracks tracks_of(const Recording& recording, std::string partition, std::string_view language);

}  // namespace brokerscope::sim
