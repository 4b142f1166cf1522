#pragma once
// What goes through a cluster, and how fast: how long a record takes to be acknowledged, in which
// batches it travels, how long a leader is at a request, and how much a second that makes.
//
//   shop      send() ─ batch.sent ───────────────────────────────── acknowledged
//                                  ╲                               ╱
//   leader                          arrives ─ append, replicas ─ answer
//
//                                   └────── append.latency ──────┘
//             └──────────────────── produce.latency ──────────────────────┘
//                                            └─ consume.latency ─ poll() of a consumer
//
// Topics of the cluster itself (__consumer_offsets) do not count.

#include "core/trace/events.h"
#include "sim/judge/metrics/distribution.h"
#include "sim/judge/metrics/metric_values.h"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace trace = core::trace;

class Traffic {
public:
    explicit Traffic(const trace::NameTable& names) : names_(names) {}

    void on_event(const trace::Event& event);
    /// Only figures of what there was.
    void put(MetricValues& values) const;

    /// Bytes of batches that leaders wrote.
    std::int64_t written_bytes() const { return written_bytes_; }
    /// Bytes of batches that were built into frames: by a producer for a leader, at each try, and
    /// by a leader for a follower or a consumer.
    std::int64_t framed_bytes() const { return framed_bytes_; }

private:
    /// What a producer has not been told the end of.
    struct Open {
        std::vector<std::pair<core::Instant, std::int32_t>> sent;  ///< when, how many records
        std::int32_t bytes = 0;
    };
    /// So many records, the first and the last at these moments.
    struct Stream {
        std::optional<core::Instant> first;
        core::Instant last;
        std::int64_t records = 0;
        std::int64_t bytes = 0;
        void put(const std::string& name, MetricValues& values) const;
    };
    /// A batch in a leader's log.
    struct Stored {
        core::Offset base;
        std::int32_t count = 0;
        std::int32_t bytes = 0;
        core::Instant since;
    };
    /// A Produce request that a broker has not answered.
    struct Asked {
        std::int32_t correlation_id = 0;
        core::Instant since;
    };
    using BatchKey = std::pair<trace::Name, trace::BatchNumber>;

    bool is_internal(trace::Partition partition) const {
        return names_.text(partition.topic).starts_with("__");
    }

    void on(const trace::Event& event, const trace::NodeStarted& fact);
    void on(const trace::Event& event, const trace::RecordSent& fact);
    void on(const trace::Event& event, const trace::BatchSent& fact);
    void on(const trace::Event& event, const trace::BatchSplit& fact);
    void on(const trace::Event& event, const trace::BatchAcknowledged& fact);
    void on(const trace::Event& event, const trace::BatchFailed& fact);
    void on(const trace::Event& event, const trace::MessageDelivered& fact);
    void on(const trace::Event& event, const trace::MessageSent& fact);
    void on(const trace::Event& event, const trace::ConnectionClosed& fact);
    void on(const trace::Event& event, const trace::BatchAppended& fact);
    void on(const trace::Event& event, const trace::PositionReset& fact);
    void on(const trace::Event& event, const trace::RecordPolled& fact);

    const trace::NameTable& names_;
    std::map<BatchKey, Open> open_;
    std::map<trace::LinkId, std::deque<Asked>> asked_;
    std::map<trace::Partition, std::vector<Stored>> logs_;
    Distribution produced_after_;
    Distribution appended_after_;
    Distribution consumed_after_;
    Distribution batch_records_;
    Distribution batch_bytes_;
    Stream produced_;
    Stream consumed_;
    std::map<trace::Name, core::Instant> reads_since_;  ///< a consumer knew where to begin
    std::int64_t written_bytes_ = 0;
    std::int64_t framed_bytes_ = 0;
};

}  // namespace brokerscope::sim
