#include "sim/search/fault_search/fault_kinds.h"

#include "core/base/assert.h"
#include "sim/scenario/settings/role_settings.h"
#include "sim/scenario/settings/settings.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

namespace brokerscope::sim {

namespace {

using scenario::FaultModel;
using On = FaultKind::Target;
using Act = FaultKind::Act;

constexpr auto fault_kind_table = [] {
    using enum FaultModel;
    using enum FaultLength;
    using enum Act;
    // `one-rack` has the rows of `one-broker`, applied to a rack.
    return std::to_array<FaultKind>({
        {one_broker, On::broker, power_loss, failover},
        {one_broker, On::broker, cut_from_cluster, failover},
        {one_broker, On::broker, crash, delivery},
        {one_broker, On::broker, cut_from_brokers, lag, true},
        {one_broker, On::broker, crash, failover, true},
        {one_broker, On::broker, pause, failover},
        {one_broker, On::broker, isolate, request},
        {one_broker, On::broker, shutdown, brief},
        {one_broker, On::broker, power_loss, brief},
        {one_broker, On::broker, cut_from_controller, failover},

        {network, On::message, lose_silently, brief},
        {network, On::isr, cut_from_controller, failover},
        {network, On::message, lose, brief},
        {network, On::broker, cut_from_cluster, failover},
        {network, On::message, delay, request},
        {network, On::follower, cut_from_brokers, lag, true},
        {network, On::broker, cut_from_brokers, lag, true},
        {network, On::link, cut_outbound, session},
        {network, On::link, cut_inbound, session},
        {network, On::link, cut, delivery},
        {network, On::client, isolate, session},
        {network, On::message, hold, brief},
        {network, On::pair, cut, failover},
        {network, On::followers, cut_from_controller, failover},

        {clients, On::client, crash, brief},
        {clients, On::client, pause, session},
        {clients, On::client, shutdown, brief},
        {clients, On::client, join, brief},
        {clients, On::client, crash, session},
        {clients, On::client, pause, commit},

        {power, On::brokers, power_loss, brief},
        {power, On::machines, power_loss, failover},
        {power, On::isr, power_loss, failover},
        {power, On::broker, power_loss, failover, true},

        {operations, On::partition, elect, brief},
        {operations, On::controller, shutdown, failover},
        {operations, On::partition, reassign, brief},

        {errors, On::message, error, brief},
        {errors, On::message, fatal_error, brief},
    });
}();

constexpr std::array<std::string_view, 13> target_words{
    "broker", "rack",    "follower", "followers", "isr",       "brokers",   "machines",
    "client", "message", "link",     "pair",      "partition", "controller"};
constexpr std::array<std::string_view, 20> act_words{"crash",
                                                     "power-loss",
                                                     "pause",
                                                     "shutdown",
                                                     "isolate",
                                                     "cut-from-brokers",
                                                     "cut-from-controller",
                                                     "cut-from-cluster",
                                                     "cut",
                                                     "cut-inbound",
                                                     "cut-outbound",
                                                     "lose",
                                                     "lose-silently",
                                                     "delay",
                                                     "join",
                                                     "hold",
                                                     "elect",
                                                     "reassign",
                                                     "error",
                                                     "fatal-error"};

/// The longest value of a timeout among all nodes of a role, or its default if there are none.
core::Duration longest_timeout(const scenario::Scenario& scenario, core::ConfigRole role,
                               std::string_view name) {
    // Longer faults would end with the run, which takes ten minutes by default.
    constexpr std::int64_t most_ms = 360'000;
    std::vector<const scenario::Settings*> configs;
    if (scenario::role_reading(name, scenario.cluster.fixes) == scenario::ReadBy::controllers)
        for (const scenario::Controller& controller : scenario.cluster.controllers)
            configs.push_back(&scenario::controller_settings(scenario.cluster, controller));
    else if (role == core::ConfigRole::broker)
        for (const scenario::Broker& broker : scenario.cluster.brokers)
            configs.push_back(&broker.config);
    for (const scenario::Client& client : scenario.clients) {
        if (role == core::ConfigRole::producer && client.producer)
            configs.push_back(&client.producer->config);
        if (role == core::ConfigRole::consumer && client.consumer)
            configs.push_back(&client.consumer->config);
    }
    const scenario::Settings defaults = scenario::setting_defaults(role);
    if (configs.empty()) configs.push_back(&defaults);
    std::int64_t longest = 0;
    for (const scenario::Settings* config : configs) {
        const scenario::Settings& source = config->contains(name) ? *config : defaults;
        const auto found = source.find(name);
        ASSERT(found != source.end(), "a timeout without a default");
        std::int64_t ms = 0;
        std::from_chars(found->second.data(), found->second.data() + found->second.size(), ms);
        longest = std::max(longest, ms);
    }
    return core::milliseconds(std::min(longest, most_ms));
}

}  // namespace

core::Duration duration_of(FaultLength length, const scenario::Scenario& scenario) {
    using enum core::ConfigRole;
    const auto timeout = [&](core::ConfigRole role, std::string_view name) {
        return longest_timeout(scenario, role, name);
    };
    const core::Duration margin = core::seconds(3);
    const core::Duration failover = timeout(broker, "broker.session.timeout.ms") + margin;
    switch (length) {
        case FaultLength::brief: return core::milliseconds(500);
        case FaultLength::commit:
            return timeout(consumer, "auto.commit.interval.ms") + core::milliseconds(500);
        case FaultLength::failover: return failover;
        case FaultLength::request:
            return std::max(timeout(producer, "request.timeout.ms"), failover) + margin;
        case FaultLength::session:
            return std::max(timeout(consumer, "session.timeout.ms"),
                            timeout(broker, "group.consumer.session.timeout.ms")) +
                   margin;
        // The leader looks for lagging followers every half of replica.lag.time.max.ms.
        case FaultLength::lag:
            return timeout(broker, "replica.lag.time.max.ms") * 3 / 2 + failover + margin;
        case FaultLength::delivery:
            return std::max(timeout(producer, "delivery.timeout.ms"),
                            timeout(producer, "max.block.ms")) +
                   failover;
    }
    UNREACHABLE("a length without a timeout");
}

std::string FaultKind::name() const {
    if (act == Act::join) return "consumer-join";
    return fmt::format("{}-{}", target_words[static_cast<std::size_t>(target)],
                       act_words[static_cast<std::size_t>(act)]);
}

std::vector<FaultKind> fault_kinds_of(const std::vector<FaultModel>& models) {
    std::vector<FaultKind> kinds;
    for (const FaultModel model : models) {
        const bool is_rack = model == FaultModel::one_rack;
        for (FaultKind kind : fault_kind_table) {
            if (kind.model != (is_rack ? FaultModel::one_broker : model)) continue;
            kind.model = model;
            if (is_rack) kind.target = On::rack;
            kinds.push_back(kind);
        }
    }
    return kinds;
}

}  // namespace brokerscope::sim
