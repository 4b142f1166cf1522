#pragma once
// What a scenario says about share groups.

#include "sim/scenario/scenario.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {

inline bool is_share_consumer(const Client& client) {
    return client.consumer && client.consumer->is_share;
}

/// Does any client belong to a share group, or to the one with this name?
inline bool has_share_consumers(const Scenario& scenario, std::string_view group = {}) {
    return std::ranges::any_of(scenario.clients, [&](const Client& client) {
        return is_share_consumer(client) && (group.empty() || client.consumer->group() == group);
    });
}

/// The key of its settings in a scenario file.
inline std::string_view settings_key(const ConsumerSpec& consumer) {
    return consumer.is_share ? "share-consumer" : "consumer";
}

inline bool acknowledges_explicitly(const ConsumerSpec& consumer) {
    const auto mode = consumer.config.find("share.acknowledgement.mode");
    return mode != consumer.config.end() && mode->second == "explicit";
}

/// KafkaShareConsumer rejects these (ShareConsumerConfig.java).
inline constexpr auto not_for_share_consumers = std::to_array<std::string_view>(
    {"auto.offset.reset", "enable.auto.commit", "group.instance.id", "group.protocol",
     "group.remote.assignor", "heartbeat.interval.ms", "isolation.level",
     "partition.assignment.strategy", "session.timeout.ms"});

}  // namespace brokerscope::sim::scenario
