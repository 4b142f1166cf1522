#include "sim/experiment/fault_search/fault_kinds.h"

#include "core/base/assert.h"
#include "sim/scenario/role_settings.h"
#include "sim/scenario/settings.h"
#include "sim/scenario/yaml_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

namespace brokerscope::sim {

namespace {

using scenario::FaultModel;
using On = FaultKind::Target;
using Act = FaultKind::Act;
using Nodes = std::vector<core::trace::Name>;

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
    });
}();

constexpr std::array<std::string_view, 9> target_words{
    "broker", "rack", "follower", "isr", "brokers", "machines", "client", "message", "link"};
constexpr std::array<std::string_view, 16> act_words{"crash",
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
                                                     "hold"};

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

class ActionWriter {
public:
    ActionWriter(const StepOccurrence& occurrence, const FaultKind& kind,
                 const FaultDetails& details, const StepContext& context)
        : occurrence_(occurrence),
          kind_(kind),
          details_(details),
          context_(context),
          health_(context.limit.health()) {}

    std::optional<std::string> write() const {
        if (is_in_application(occurrence_.step) && kind_.target != On::client &&
            kind_.target != On::machines)
            return std::nullopt;
        if (kind_.target == On::message) return on_message();
        const Nodes nodes = targets();
        if (nodes.empty()) return std::nullopt;
        const bool is_limited =
            kind_.model == FaultModel::one_broker || kind_.model == FaultModel::one_rack;
        if (is_limited && !context_.limit.allows(nodes)) return std::nullopt;
        const bool is_running = std::ranges::any_of(
            nodes, [&](core::trace::Name node) { return health_.is_running(node); });
        if (!is_running && kind_.act != Act::power_loss) return std::nullopt;
        if (kind_.act == Act::join) return join();
        const std::string action = on_nodes(nodes);
        if (action.empty()) return std::nullopt;
        return fmt::format("do: {{{}}}, for: {}", action, scenario::to_string(details_.duration));
    }

private:
    std::optional<std::string> on_message() const {
        if (!occurrence_.is_message()) return std::nullopt;
        if (kind_.act == Act::hold) {
            // A late response finds its connection closed, but a late request is still handled.
            if (occurrence_.filter.direction != core::trace::Kind::request ||
                occurrence_.step == ProtocolStep::heartbeat)
                return std::nullopt;
            return "do: hold";
        }
        if (kind_.act == Act::lose) return "do: lose";
        if (kind_.act == Act::lose_silently) return "do: {lose: {notice: silence}}";
        return fmt::format("do: {{delay: {{by: {}}}}}", scenario::to_string(details_.duration));
    }

    Nodes targets() const {
        const Nodes& brokers = health_.brokers();
        const core::trace::Name broker = details_.takes_any_broker && kind_.target != On::link
                                             ? brokers[details_.pick % brokers.size()]
                                             : occurrence_.broker;
        const ClusterHealth::Partition* partition = health_.find(occurrence_.partition);
        switch (kind_.target) {
            case On::broker:
            case On::link: return {broker};
            case On::rack: return context_.limit.rack_of(broker);
            case On::follower: {
                if (partition == nullptr) return {};
                Nodes followers = partition->isr;
                std::erase(followers, partition->leader);
                if (followers.empty()) return {};
                return {followers[details_.pick % followers.size()]};
            }
            case On::isr: return partition == nullptr ? Nodes{} : partition->isr;
            case On::brokers: return brokers;
            case On::machines: return machines();
            case On::client:
                return occurrence_.client == core::trace::Name{} ? Nodes{}
                                                                 : Nodes{occurrence_.client};
            case On::message: break;
        }
        UNREACHABLE("a target without nodes");
    }

    Nodes machines() const {
        Nodes nodes = health_.brokers();
        nodes.push_back(controller());
        for (const scenario::Client& client : context_.scenario.clients)
            if (const auto* name = context_.names.find(client.id);
                name && health_.is_running(*name))
                nodes.push_back(*name);
        return nodes;
    }

    core::trace::Name controller() const {
        return *context_.names.find(context_.scenario.cluster.controllers.front().id);
    }

    /// The nodes on the other side of a cut.
    Nodes peers_of(const Nodes& nodes) const {
        Nodes peers;
        if (kind_.target == On::link) {
            const StepFilter& filter = occurrence_.filter;
            if (occurrence_.is_message())
                peers.push_back(filter.node == occurrence_.broker ? filter.to : filter.node);
            else if (occurrence_.client != core::trace::Name{})
                peers.push_back(occurrence_.client);
            return peers;
        }
        if (kind_.act != Act::cut_from_controller)
            for (const core::trace::Name broker : health_.brokers())
                if (std::ranges::find(nodes, broker) == nodes.end()) peers.push_back(broker);
        if (kind_.act != Act::cut_from_brokers) peers.push_back(controller());
        return peers;
    }

    std::string on_nodes(const Nodes& nodes) const {
        const std::string own = list(nodes);
        if (kind_.act == Act::power_loss)
            return fmt::format("power-loss: {{node: {}, keep: {}}}", own,
                               details_.keeps_some_pages ? "by-seed" : "none");
        if (kind_.act <= Act::isolate)
            return fmt::format("{}: {}", act_words[static_cast<std::size_t>(kind_.act)], own);
        const Nodes peers = peers_of(nodes);
        if (peers.empty()) return {};
        if (kind_.act == Act::cut_inbound)
            return fmt::format("one-way: {{from: {}, to: {}}}", list(peers), own);
        if (kind_.act == Act::cut_outbound)
            return fmt::format("one-way: {{from: {}, to: {}}}", own, list(peers));
        return fmt::format("cut: [{}, {}]", own, list(peers));
    }

    /// One more instance of a group member. A client that also produces would send its records a
    /// second time, and one that the scenario scales has its own plan.
    std::optional<std::string> join() const {
        const scenario::Client* client =
            context_.scenario.client(context_.names.text(occurrence_.client));
        if (!client->consumer || client->consumer->subscribe.empty() || client->producer)
            return std::nullopt;
        constexpr int instances_max = 100;
        int instances = 1;
        for (const scenario::Client& other : context_.scenario.clients) {
            if (other.family != client->family) continue;
            if (other.dormant || ++instances > instances_max) return std::nullopt;
        }
        return fmt::format("do: {{scale: {{client: {}, instances: {}}}}}",
                           scenario::yaml_scalar(client->family), instances);
    }

    std::string list(const Nodes& nodes) const {
        std::vector<std::string> names;
        names.reserve(nodes.size());
        for (const core::trace::Name node : nodes)
            names.push_back(scenario::yaml_scalar(context_.names.text(node)));
        return names.size() == 1 ? names.front() : scenario::flow_list(names);
    }

    const StepOccurrence& occurrence_;
    const FaultKind& kind_;
    const FaultDetails& details_;
    const StepContext& context_;
    const ClusterHealth& health_;
};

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

std::optional<std::string> action_at(const StepOccurrence& occurrence, const FaultKind& kind,
                                     const FaultDetails& details, const StepContext& context) {
    return ActionWriter(occurrence, kind, details, context).write();
}

}  // namespace brokerscope::sim
