#pragma once
// Facts that Kafka's log lines and metrics depend on, and that no single event contains.

#include "sim/explain/kafka_logs/kafka_view.h"
#include "sim/scenario/settings/client_config.h"

#include <map>
#include <optional>
#include <set>

namespace brokerscope::sim::narrative {

/// False for a real client, librdkafka and Sarama: they have their own logs and metrics.
bool runs_kafka_code(const scenario::Scenario& scenario, std::string_view node);

/// The configuration of a simulated client's producer; the defaults without one.
core::ProducerConfig producer_config_at(const Words& words, trace::Name client);

/// The message that the node was handling at `event`; nothing if a timer caused the event.
std::optional<trace::Message> handled_message(TraceReader& reader, const trace::Event& event);

/// Whether an `isr.adopted` event results from the response to the leader's proposal. Kafka ignores
/// that response if it has applied the metadata first (Partition.submitAlterPartition).
bool is_isr_response(TraceReader& reader, const trace::Event& adopted,
                     const trace::BrokerList& proposed);

/// Replica counts, min ISR and group types, as of the last event.
class KafkaFacts {
public:
    explicit KafkaFacts(const Words& words) : words_(words) {}

    void apply(const trace::Event& event);

    /// Without the replicas that a reassignment is adding.
    std::int32_t replication_factor(trace::Partition partition) const;
    std::int32_t min_isr(trace::Partition partition) const;
    /// The trace does not show when a broker applies a new min.insync.replicas.
    bool knows_min_isr() const { return knows_min_isr_; }
    bool is_classic(trace::Name group) const {
        const auto members = members_.find(group);
        return members == members_.end() || members->second.empty();
    }

private:
    struct ReplicaCounts {
        std::int32_t all = 0;
        std::int32_t adding = 0;
    };

    const Words& words_;
    bool knows_min_isr_ = true;
    std::map<trace::Name, std::int32_t> factors_;  ///< by topic
    std::map<trace::Partition, ReplicaCounts> moved_;
    std::set<trace::Name> clients_;                         ///< with group.protocol=consumer
    std::map<trace::Name, std::set<trace::Name>> members_;  ///< of those clients, by group
};

}  // namespace brokerscope::sim::narrative
