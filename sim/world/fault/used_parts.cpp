#include "sim/world/fault/used_parts.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

bool takes_time(const scenario::Latency& time) { return time.first.ns > 0 || time.second.ns > 0; }

bool reads_wall_clock(const scenario::ConsumerSpec& consumer) {
    const scenario::Process& process = consumer.process;
    const auto reset = consumer.config.find("auto.offset.reset");
    return !process.emit.empty() || !process.dead_letter.empty() ||
           (process.sink && process.sink->ttl) ||
           (consumer.seek && consumer.seek->to == scenario::Seek::To::time) ||
           (reset != consumer.config.end() && reset->second.starts_with("by_duration"));
}

}  // namespace

UsedParts parts_used_by(const scenario::Scenario& scenario, std::string_view node) {
    const scenario::Cluster& cluster = scenario.cluster;
    const bool frames_take_time = cluster.cpu.per_request.ns > 0 || cluster.cpu.per_kib.ns > 0;
    const auto is_node = [&](const auto& one) { return one.id == node; };
    if (std::ranges::any_of(cluster.brokers, is_node) ||
        std::ranges::any_of(cluster.controllers, is_node))
        return {.cpu = frames_take_time, .disk = true, .wall_clock = true, .timers = true};
    if (const auto service = std::ranges::find_if(scenario.services, is_node);
        service != scenario.services.end())
        return {.cpu = takes_time(service->takes),
                .timers = takes_time(service->takes) || service->rate > 0};
    const scenario::Client* client = scenario.client(node);
    if (client == nullptr || client->is_real()) return {};
    UsedParts used{.cpu = frames_take_time,
                   .disk = client->producer && !client->producer->database.empty(),
                   .wall_clock = client->producer.has_value(),
                   .timers = true};
    if (const auto& consumer = client->consumer) {
        used.cpu |= std::ranges::any_of(consumer->process.takes, takes_time, &scenario::Takes::is);
        used.disk |= consumer->process.sink.has_value();
        used.wall_clock |= reads_wall_clock(*consumer);
    }
    return used;
}

}  // namespace brokerscope::sim
