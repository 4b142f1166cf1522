#include "sim/scenario/read/limits.h"

#include "sim/scenario/clock_forward.h"
#include "sim/scenario/format/forms.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scenario {
namespace {

/// How often something fits that comes every `interval`, first at `from`; 0 long: without end.
std::int64_t fitting(core::Duration from, core::Duration to, core::Duration interval) {
    from = std::max(from, core::Duration{});
    if (to <= from) return 0;
    if (interval.ns <= 0) return INT64_MAX;
    return ((to - from).ns - 1) / interval.ns + 1;
}

/// The records that an entry sends before the story's bound.
std::int64_t records_of(const Send& send, core::Duration bound) {
    const core::Duration to = std::min(send.to.value_or(bound), bound);
    return std::min(send.count, fitting(send.start, to, send.every));
}

core::Duration mean_of(const Latency& latency) {
    if (latency.shape != Latency::Shape::uniform) return latency.first;
    // Rounded up: only what is never longer than nothing has no mean.
    return core::Duration{latency.first.ns / 2 + (latency.second.ns + 1) / 2};
}

void check_outboxes(const Scenario& scenario, const ProducerSpec& producer,
                    const ShapedValue& entry, Diagnostics& diagnostics) {
    for (const DatabaseSpec& table : producer.database) {
        if (table.write != DatabaseSpec::Write::outbox) continue;
        const std::int64_t looks = fitting({}, scenario.duration, table.relay_every);
        if (looks > strikes_max)
            diagnostics.add(entry["database"].place(),
                            fmt::format("the relay would poll the outbox {} times, but the limit "
                                        "is {}; increase \"relay.every\"",
                                        looks, strikes_max));
    }
}

void check_records(const Scenario& scenario, const ShapedValue& clients, Diagnostics& diagnostics) {
    std::int64_t all = 0;
    std::int64_t most = 0;
    const Client* largest = nullptr;
    for (const Client& client : scenario.clients) {
        std::int64_t own = 0;
        if (client.producer)
            for (const Send& send : client.producer->send)
                own = std::min(own + records_of(send, scenario.duration), INT64_MAX / 1'000'000);
        all = std::min(all + own, INT64_MAX / 2);
        if (own <= most) continue;
        most = own;
        largest = &client;
    }
    if (all <= records_max || largest == nullptr) return;
    for (const NamedValue& entry : clients.own_entries())
        if (*entry.name == largest->family)
            diagnostics.add(entry.value["send"].place(),
                            fmt::format("the run would send {} records, but the limit is {} "
                                        "because all records stay in memory; send fewer",
                                        all, records_max));
}

void check_fault(const Scenario& scenario, const Fault& fault, Diagnostics& diagnostics) {
    const auto* more = std::get_if<SendMore>(&fault.action.what);
    const std::int64_t records = more == nullptr ? 0 : records_of(more->entry, scenario.duration);
    const auto* again = std::get_if<Repeatedly>(&fault.trigger);
    std::int64_t strikes = 1;
    if (again != nullptr) {
        const core::Duration from = again->from - core::Instant{};
        const core::Duration to =
            std::min(again->to, core::Instant{} + scenario.duration) - core::Instant{};
        strikes = fitting(from, to, mean_of(again->every));
    }
    if (records > records_max / std::max<std::int64_t>(strikes, 1))
        diagnostics.add(
            fault.place,
            fmt::format("this fault would exceed the limit of {} records per run; send fewer",
                        records_max));
    if (again == nullptr) return;
    if (strikes > strikes_max && mean_of(again->every).ns > 0)
        diagnostics.add(fault.place,
                        fmt::format("this fault would fire about {} times, but the limit is {}; "
                                    "increase \"every\" or set an earlier \"to\"",
                                    strikes, strikes_max));
}

}  // namespace

bool check_cluster_size(const Cluster& cluster, const ShapedValue& view, Diagnostics& diagnostics) {
    std::int64_t replicas = 0;
    for (const Topic& topic : cluster.topics)
        replicas += std::int64_t{topic.partitions_max()} * topic.replication_factor;
    if (replicas <= replicas_max) return true;
    diagnostics.add(view["topics"].place(),
                    fmt::format("the topics have {} replicas, but the limit is {}; use fewer "
                                "partitions",
                                replicas, replicas_max));
    return false;
}

bool check_client_count(const ShapedValue& clients, Diagnostics& diagnostics) {
    std::int64_t count = 0;
    for (const NamedValue& entry : clients.own_entries())
        count += std::clamp<std::int64_t>(entry.value["instances"].integer(), 1, 100);
    if (count <= clients_max) return true;
    diagnostics.add(clients.place(),
                    fmt::format("there are {} client instances, but the limit is {}; use fewer",
                                count, clients_max));
    return false;
}

std::optional<std::string> find_excess(const Settings& broker_settings) {
    constexpr std::int64_t threads_max = 1'000;
    for (const auto& [name, value] : broker_settings) {
        const std::int64_t most = name.ends_with("num.partitions") ? topic_partitions_max
                                  : name == "num.io.threads"       ? threads_max
                                                                   : INT64_MAX;
        const std::int64_t count = parse_integer(value).value_or(0);
        if (count > most)
            return fmt::format("{}: {} exceeds the limit of {}; lower it", name, count, most);
    }
    return std::nullopt;
}

void check_limits(const Scenario& scenario, const ShapedValue& clients, Diagnostics& diagnostics) {
    check_records(scenario, clients, diagnostics);
    for (const NamedValue& entry : clients.own_entries()) {
        // Its instances are equal.
        const auto client = std::ranges::find(scenario.clients, *entry.name, &Client::family);
        if (client != scenario.clients.end() && client->producer)
            check_outboxes(scenario, *client->producer, entry.value, diagnostics);
    }
    check_limits_of_faults(scenario, diagnostics);
}

std::int64_t planned_records(const Send& send, core::Duration bound) {
    return std::min(records_of(send, bound), records_max);
}

void check_limits_of_faults(const Scenario& scenario, Diagnostics& diagnostics) {
    for (const Fault& fault : scenario.faults) check_fault(scenario, fault, diagnostics);
    check_clock_forwards(scenario, diagnostics);
}

namespace {

/// Do leaders unpack what producers send to this topic?
bool is_unpacked(const Cluster& cluster, std::string_view topic) {
    const auto says = [](const Settings& settings, bool otherwise) {
        const auto codec = settings.find("compression.type");
        return codec == settings.end() ? otherwise : codec->second == "uncompressed";
    };
    const bool by_default = says(cluster.config, false);
    const auto own = std::ranges::find(cluster.topics, topic, &Topic::name);
    return own == cluster.topics.end() ? by_default : says(own->config, by_default);
}

}  // namespace

std::int64_t memory_needed(const Scenario& scenario) {
    std::int64_t needed = 0;
    for (const Client& client : scenario.clients) {
        if (!client.producer) continue;
        const bool is_compressed = client.producer->config.contains("compression.type");
        for (const Send& send : client.producer->send) {
            const bool stays_small = is_compressed && !is_unpacked(scenario.cluster, send.topic);
            const std::int64_t own = stays_small ? 0 : send.size.value_or(0);
            const std::int64_t records = planned_records(send, scenario.duration);
            needed += records * (record_memory + own);
        }
    }
    return needed;
}

}  // namespace brokerscope::sim::scenario
