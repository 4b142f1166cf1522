#include "sim/run/standstill.h"

#include "sim/judge/trace/event_text.h"
#include "sim/scenario/read/limits.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

namespace brokerscope::sim {

namespace {

/// Timers have no names, but only one of length zero can fire without end.
std::set<std::string_view> timers_of_zero(const scenario::Scenario& scenario) {
    std::set<std::string_view> names;
    const auto add = [&](const scenario::Settings& settings) {
        for (const auto& [name, value] : settings)
            if (name.ends_with(".ms") && value == "0") names.insert(name);
    };
    for (const scenario::Broker& broker : scenario.cluster.brokers) add(broker.config);
    if (scenario.cluster.controller_config) add(*scenario.cluster.controller_config);
    for (const scenario::Client& client : scenario.clients) {
        if (client.producer) add(client.producer->config);
        if (client.consumer) add(client.consumer->config);
    }
    return names;
}

}  // namespace

StepLimit step_limit_of(const scenario::Scenario& scenario) {
    constexpr std::uint64_t steps_min = 1'000'000, steps_per_record = 50, steps_per_replica = 500,
                            steps_per_connection = 20'000;
    std::uint64_t records = 0, replicas = 0;
    for (const scenario::Client& client : scenario.clients)
        if (client.producer)
            for (const scenario::Send& send : client.producer->send)
                records += static_cast<std::uint64_t>(planned_records(send, scenario.duration));
    for (const scenario::Topic& topic : scenario.cluster.topics)
        replicas += static_cast<std::uint64_t>(topic.partitions_max()) *
                    static_cast<std::uint64_t>(topic.replication_factor);
    const std::uint64_t clients = scenario.clients.size(),
                        brokers = scenario.cluster.brokers.size();
    // Without latency, time still creeps on by the nanoseconds that a message is on the wire. But
    // nothing says how much work real clients bring in a second.
    return {.steps = steps_min + (steps_per_record * records * (clients + 1)) +
                     (steps_per_replica * replicas) +
                     (steps_per_connection * brokers * (brokers + clients)),
            .period = scenario.came.outside ? core::nanoseconds(1) : core::seconds(1)};
}

std::string describe_standstill(const scenario::Scenario& scenario, const World& world,
                                std::span<const FaultRow> faults) {
    const std::string start = "virtual time stands still: at " + format_time(world.now());
    if (const auto fault = std::ranges::find_if(faults, &FaultRow::is_endless);
        fault != faults.end())
        return fmt::format(
            "{}, {} ({}) fires without end, because it causes its own trigger. Make the trigger "
            "more specific, or give the fault a delay.",
            start, fault->id.empty() ? fmt::format("fault-{}", fault->fault + 1) : fault->id,
            fault->action);
    const std::set<std::string_view> timers = timers_of_zero(scenario);
    return fmt::format(
        "{}, {} repeats work that takes no time. Set {}the network's latency above 0.", start,
        world.name(world.last_active()),
        timers.empty() ? "" : fmt::format("{} or ", fmt::join(timers, ", ")));
}

}  // namespace brokerscope::sim
