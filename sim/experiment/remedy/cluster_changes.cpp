// The rows of the table of changes that are about controllers, placement and connections.

#include "sim/experiment/remedy/change_table.h"

#include "sim/experiment/remedy/set_syntax.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

using Owner = Setting::Owner;

void three_controllers(Draft& d) {
    const scenario::Cluster& cluster = d.scenario.cluster;
    if (cluster.controllers.size() != 2 || !d.had_faults()) return;
    const bool is_combined = !cluster.controllers.front().broker.empty();
    if (is_combined && cluster.brokers.size() < 3)
        d.set_key(Owner::broker, "", "cluster.", "brokers", "3", "2");
    d.set_key(Owner::broker, "", "cluster.", "controllers", is_combined ? "{combined: 3}" : "3",
              "2");
}

/// A tenth of the network's bandwidth leaves the rest to other replication.
void throttle(Draft& d) {
    const std::int64_t rate =
        std::max<std::int64_t>(d.scenario.cluster.network.bandwidth / 10'000, 1);
    for (std::size_t i = 0; i < d.scenario.faults.size(); ++i) {
        const auto* move = std::get_if<scenario::Reassign>(&d.scenario.faults[i].action.what);
        if (move != nullptr && !move->replicas.empty() && !move->throttle)
            d.set_key(Owner::application, core::to_string(move->partition),
                      fmt::format("faults.{}.do.reassign.", i), "throttle",
                      fmt::format("{}KB/s", rate), "");
    }
}

void read_from_leader(Draft& d) {
    for (const auto& consumer : d.consumers)
        if (!consumer.get("client.rack").empty()) d.set(consumer, "client.rack", "null");
}

void any_partition(Draft& d) {
    for (const auto& producer : d.producers)
        for (std::size_t i = 0; i < producer.spec->send.size(); ++i)
            if (const std::optional<std::int32_t>& partition = producer.spec->send[i].partition;
                partition && (producer.spec->send[i].key || d.had({"delete-topic"})))
                d.set_key(Owner::application, producer.client->family,
                          fmt::format("{}send.{}.", client_path(*producer.client), i), "partition",
                          "null", std::to_string(*partition));
}

/// Also covers the internal topics of the coordinators.
void flush_all(Draft& d) {
    if (d.had({"power-loss"})) d.set_brokers("log.flush.interval.messages", "1");
}

/// A deleted topic that a client asks for is created again, with the brokers' defaults.
void topic_defaults(Draft& d) {
    if (!d.had({"delete-topic"})) return;
    for (const scenario::Topic* topic : d.topics) {
        if (d.outcome.report.counts.failed + d.outcome.report.counts.unknown > 0 ||
            measure({.name = "order-key"}, d.outcome) > 0)
            d.set_brokers("num.partitions", std::to_string(topic->partitions));
        d.set_brokers("default.replication.factor", std::to_string(topic->replication_factor));
    }
}

void connect_timeout(Draft& d) {
    if (!d.had({"cut", "one-way", "partition", "isolate", "power-loss"})) return;
    for (const char* key :
         {"socket.connection.setup.timeout.ms", "socket.connection.setup.timeout.max.ms"}) {
        // Only refused connections raise the timeout quickly enough for its maximum to matter.
        if (std::string_view(key).contains("max") && !d.had({"crash", "shutdown"})) return;
        for (const auto& producer : d.producers) d.lower(producer, key, 1000);
        for (const auto& consumer : d.consumers) d.lower(consumer, key, 1000);
    }
}

constexpr ChangeRow placement_rows[] = {
    {"topic-defaults", topic_defaults, {.loss = 8, .key_order = 8, .failure = 8}},
    {"any-partition", any_partition, {.key_order = 9, .failure = 4}},
    {"connect-timeout", connect_timeout, {.failure = 3, .slow_write = 4, .slow_read = 4}},
    {"flush-all", flush_all, {.redelivery = 3, .atomicity = 7}},
    {"three-controllers", three_controllers, {.failure = 9, .slow_write = 9, .slow_read = 7}},
    {"throttle", throttle, {.failure = 7, .slow_write = 9, .slow_read = 7}},
    {"read-from-leader", read_from_leader, {.slow_read = 9}},
};

}  // namespace

std::span<const ChangeRow> cluster_rows() { return placement_rows; }

}  // namespace brokerscope::sim::cause
