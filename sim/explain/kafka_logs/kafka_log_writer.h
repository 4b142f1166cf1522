#pragma once
// Collects the lines that Kafka 4.1 would log, with this run's values, so that a search for part of
// a line also finds it in a real log. "…" replaces whatever the trace does not show.

#include "sim/explain/kafka_logs/kafka_facts.h"

namespace brokerscope::sim::narrative {

class KafkaLogWriter {
public:
    KafkaLogWriter(TraceReader& reader, const Slice& slice, const Words& words)
        : reader_(reader), slice_(slice), words_(words) {}

protected:
    void for_each_event(const auto& handle) {
        for (place_ = 0; place_ < reader_.size(); ++place_) {
            const trace::Event event = reader_.at(place_);
            event_ = &event;
            handle(event);
        }
        event_ = nullptr;
    }
    /// After the end of the slice, this only counts the lines that occur again.
    void add(std::string_view level, std::string_view source, std::string text) {
        for (LogLine& line : lines_)
            if (line.text == text && line.node == words_.names.text(event_->node)) {
                ++line.repeats;
                return;
            }
        if (place_ <= slice_.until) lines_.push_back(line_of(level, source, std::move(text)));
    }
    LogLine line_of(std::string_view level, std::string_view source, std::string text) const {
        return {event_->time,    words_.name(event_->node), std::string(level),
                std::move(text), std::string(source),       event_->id};
    }
    bool concerns(trace::Partition partition) const {
        return slice_.partitions.contains(partition) && event_->time >= core::Instant{0};
    }
    std::string topic_partition(trace::Partition partition) const {
        return words_.topic_partition(partition);
    }
    std::int32_t id_of(trace::Name node) const {
        const std::string_view name = words_.names.text(node);
        for (const scenario::Broker& broker : words_.scenario.cluster.brokers)
            if (broker.id == name) return broker.node_id.value;
        for (const scenario::Controller& controller : words_.scenario.cluster.controllers)
            if (controller.id == name) return controller.node_id.value;
        return -1;
    }

    TraceReader& reader_;
    const Slice& slice_;
    const Words& words_;
    const trace::Event* event_ = nullptr;
    Place place_ = 0;
    std::vector<LogLine> lines_;
};

/// The lines of producers and consumers, not sorted by time.
std::vector<LogLine> client_log_lines(TraceReader& reader, const Slice& slice, const Words& words);

}  // namespace brokerscope::sim::narrative
