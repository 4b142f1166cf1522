#pragma once
// The partitions that a picture can show, and which nodes have to do with one of them.

#include "sim/picture/scene/moment.h"

#include <vector>

namespace brokerscope::sim::scene {

/// `orders/1`.
std::string partition_text(trace::Partition partition, const trace::NameTable& names);

/// By topic as in the scenario, then by number; without Kafka's own topics.
std::vector<trace::Partition> partitions_in_order(const Moment& moment);

/// Whether it writes or reads the topic. A real client declares neither, and so may.
bool uses_topic(const scenario::Client& client, std::string_view topic);

/// Its replicas, the clients of its topic, and the controllers. Empty if there is no such
/// partition now.
std::vector<trace::Name> nodes_of(std::string_view partition, const Moment& moment);

/// False for a producer with acks=0, whose sends succeed without any response.
bool waits_for_acks(const scenario::Scenario& scenario, std::string_view client);

}  // namespace brokerscope::sim::scene
