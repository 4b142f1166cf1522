#include "sim/search/fault_search/fault_actions.h"

#include "core/base/assert.h"
#include "sim/scenario/yaml/yaml_text.h"
#include "sim/search/fault_search/possible_errors.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

class ActionWriter {
public:
    ActionWriter(const StepOccurrence& occurrence, const FaultKind& kind,
                 const StepContext& context)
        : occurrence_(occurrence),
          kind_(kind),
          context_(context),
          health_(context.limit.health()) {}

    /// How many values of `pick` differ.
    std::size_t choices() const {
        if (!fits_the_step()) return 0;
        if (kind_.act == Act::error || kind_.act == Act::fatal_error) return errors().size();
        if (kind_.target == On::follower || kind_.act == Act::elect) return followers().size();
        if (kind_.target == On::pair) return others_than({occurrence_.broker}).size();
        return kind_.target == On::rack ? 1 + context_.limit.witnesses().size() : 1;
    }

    std::optional<std::string> write(const FaultDetails& details) const {
        const std::size_t count = choices();
        if (count == 0) return std::nullopt;
        const std::size_t choice = details.pick % count;
        if (kind_.target == On::message) return on_message(details.duration, choice);
        if (kind_.target == On::partition) return on_partition(choice);
        const Nodes nodes = targets(choice);
        if (nodes.empty() || !may_hit(nodes)) return std::nullopt;
        if (kind_.act == Act::join) return join();
        const std::string action = on_nodes(nodes, choice, details.keeps_some_pages);
        if (action.empty()) return std::nullopt;
        return fmt::format("do: {{{}}}, for: {}", action, scenario::to_string(details.duration));
    }

private:
    using Name = core::trace::Name;
    using Nodes = std::vector<Name>;
    using On = FaultKind::Target;
    using Act = FaultKind::Act;

    bool fits_the_step() const {
        if (kind_.target == On::message)
            return occurrence_.is_message() && !is_in_application(occurrence_.step);
        if (is_in_application(occurrence_.step))
            return kind_.target == On::client || kind_.target == On::machines;
        return !is_other_message(occurrence_.step);
    }

    bool may_hit(const Nodes& nodes) const {
        const auto is_running = [&](Name node) { return health_.is_running(node); };
        // The end of a second shutdown can be lost if it overlaps with the first.
        if (kind_.act == Act::shutdown &&
            std::ranges::any_of(nodes, [&](Name node) { return context_.limit.is_closing(node); }))
            return false;
        // A failover needs the rest of the quorum, and takes a combined server's broker with it.
        if (kind_.target == On::controller)
            return std::ranges::all_of(health_.controllers(), is_running) &&
                   context_.limit.allows(nodes);
        const bool is_limited = kind_.model == scenario::FaultModel::one_broker ||
                                kind_.model == scenario::FaultModel::one_rack;
        if (is_limited && !context_.limit.allows(nodes)) return false;
        return kind_.act == Act::power_loss || std::ranges::any_of(nodes, is_running);
    }

    std::vector<core::ErrorCode> errors() const {
        return possible_errors(occurrence_.filter, client(), kind_.act == Act::fatal_error);
    }

    const scenario::Client* client() const {
        return context_.scenario.client(context_.names.text(occurrence_.client));
    }

    std::optional<std::string> on_message(core::Duration duration, std::size_t choice) const {
        if (kind_.act == Act::hold) {
            // A late response finds its connection closed, but a late request is still handled.
            if (occurrence_.filter.direction != core::trace::Kind::request ||
                occurrence_.step == ProtocolStep::heartbeat)
                return std::nullopt;
            return "do: hold";
        }
        if (kind_.act == Act::lose) return "do: lose";
        if (kind_.act == Act::lose_silently) return "do: {lose: {notice: silence}}";
        if (kind_.act == Act::delay)
            return fmt::format("do: {{delay: {{by: {}}}}}", scenario::to_string(duration));
        return fmt::format("do: {{answer: {}}}", core::to_string(errors().at(choice)));
    }

    /// Those in the ISR of the step's partition.
    Nodes followers() const {
        const ClusterHealth::Partition* partition = health_.find(occurrence_.partition);
        if (partition == nullptr) return {};
        Nodes nodes = partition->isr;
        std::erase(nodes, partition->leader);
        return nodes;
    }

    std::optional<std::string> on_partition(std::size_t choice) const {
        const scenario::Topic* topic =
            context_.scenario.topic(context_.names.text(occurrence_.partition.topic));
        if (topic == nullptr || occurrence_.partition.index >= topic->partitions_max())
            return std::nullopt;
        const std::string name =
            scenario::yaml_scalar(fmt::format("{}/{}", topic->name, occurrence_.partition.index));
        if (kind_.act == Act::elect)
            return fmt::format("do: {{elect: {{partition: {}, leader: {}}}}}", name,
                               list({followers().at(choice)}));
        const ClusterHealth::Partition* partition = health_.find(occurrence_.partition);
        if (partition == nullptr || !health_.is_healthy()) return std::nullopt;
        // The leader's replica moves within its rack, so that the partition stays as safe as it
        // was. If no broker is free, the leader becomes the last in the list.
        const Nodes& brokers = health_.brokers();
        const auto spec_of = [&](Name broker) {
            return &context_.scenario.cluster.brokers.at(
                static_cast<std::size_t>(std::ranges::find(brokers, broker) - brokers.begin()));
        };
        const auto spare = std::ranges::find_if(brokers, [&](Name broker) {
            return std::ranges::count(partition->isr, broker) == 0 &&
                   spec_of(broker)->rack == spec_of(partition->leader)->rack;
        });
        std::vector<std::int32_t> ids;
        for (const Name follower : followers()) ids.push_back(spec_of(follower)->node_id.value);
        ids.push_back(spec_of(spare != brokers.end() ? *spare : partition->leader)->node_id.value);
        if (ids.size() == 1 && spare == brokers.end()) return std::nullopt;
        return fmt::format("do: {{reassign: {{partition: {}, replicas: {}}}}}", name, ids);
    }

    Nodes targets(std::size_t choice) const {
        const ClusterHealth::Partition* partition = health_.find(occurrence_.partition);
        switch (kind_.target) {
            case On::broker:
            case On::link:
            case On::pair: return {occurrence_.broker};
            case On::rack:
                return context_.limit.rack_of(
                    choice == 0 ? occurrence_.broker : context_.limit.witnesses().at(choice - 1));
            case On::follower: return {followers().at(choice)};
            case On::followers: return followers();
            case On::isr: return partition == nullptr ? Nodes{} : partition->isr;
            case On::brokers: return health_.brokers();
            case On::machines: return others_than({});
            case On::controller:
                return context_.limit.roles().resolve(
                    {{.kind = scenario::NodeRef::Kind::controller}}, nullptr);
            case On::client:
                return occurrence_.client == Name{} ? Nodes{} : Nodes{occurrence_.client};
            case On::message:
            case On::partition: break;
        }
        UNREACHABLE("a target without nodes");
    }

    /// The controllers that are neither among `nodes` nor in one of their processes.
    Nodes quorum_without(const Nodes& nodes) const {
        Nodes quorum;
        for (std::size_t i = 0; i < health_.controllers().size(); ++i) {
            const std::string& host = context_.scenario.cluster.controllers[i].broker;
            if (std::ranges::none_of(nodes, [&](Name node) {
                    return node == health_.controllers()[i] || context_.names.text(node) == host;
                }))
                quorum.push_back(health_.controllers()[i]);
        }
        return quorum;
    }

    Nodes brokers_without(const Nodes& nodes) const {
        Nodes brokers = health_.brokers();
        std::erase_if(brokers, [&](Name broker) { return std::ranges::count(nodes, broker) > 0; });
        return brokers;
    }

    /// Brokers, controllers and running clients.
    Nodes others_than(const Nodes& nodes) const {
        Nodes others = brokers_without(nodes);
        std::ranges::copy(quorum_without(nodes), std::back_inserter(others));
        for (const scenario::Client& one : context_.scenario.clients)
            if (const Name* name = context_.names.find(one.id);
                name != nullptr && health_.is_running(*name) &&
                std::ranges::count(nodes, *name) == 0)
                others.push_back(*name);
        return others;
    }

    /// The nodes on the other side of a cut.
    Nodes peers_of(const Nodes& nodes, std::size_t choice) const {
        if (kind_.target == On::pair) return {others_than(nodes).at(choice)};
        if (kind_.target == On::link) {
            const StepFilter& filter = occurrence_.filter;
            if (occurrence_.is_message())
                return {filter.node == occurrence_.broker ? filter.to : filter.node};
            return occurrence_.client == Name{} ? Nodes{} : Nodes{occurrence_.client};
        }
        if (kind_.act == Act::isolate) return others_than(nodes);
        Nodes peers = kind_.act == Act::cut_from_controller ? Nodes{} : brokers_without(nodes);
        if (kind_.act != Act::cut_from_brokers)
            std::ranges::copy(quorum_without(nodes), std::back_inserter(peers));
        return peers;
    }

    std::string on_nodes(const Nodes& nodes, std::size_t choice, bool keeps_some_pages) const {
        const std::string own = list(nodes);
        if (kind_.act == Act::power_loss)
            return fmt::format("power-loss: {{node: {}, keep: {}}}", own,
                               keeps_some_pages ? "by-seed" : "none");
        if (kind_.act == Act::crash) return "crash: " + own;
        if (kind_.act == Act::pause) return "pause: " + own;
        if (kind_.act == Act::shutdown) return "shutdown: " + own;
        // The nodes of an isolated site still reach each other.
        const bool is_site = kind_.target == On::rack && !health_.is_broker(nodes.back());
        if (kind_.act == Act::isolate && !is_site) return "isolate: " + own;
        const Nodes peers = peers_of(nodes, choice);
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
        const scenario::Client& member = *client();
        if (!member.consumer || member.consumer->subscribe.empty() || member.producer)
            return std::nullopt;
        constexpr int instances_max = 100;
        int instances = 1;
        for (const scenario::Client& other : context_.scenario.clients) {
            if (other.family != member.family) continue;
            if (other.dormant || ++instances > instances_max) return std::nullopt;
        }
        return fmt::format("do: {{scale: {{client: {}, instances: {}}}}}",
                           scenario::yaml_scalar(member.family), instances);
    }

    std::string list(const Nodes& nodes) const {
        std::vector<std::string> names;
        names.reserve(nodes.size());
        for (const Name node : nodes)
            names.push_back(scenario::yaml_scalar(context_.names.text(node)));
        return names.size() == 1 ? names.front() : scenario::flow_list(names);
    }

    const StepOccurrence& occurrence_;
    const FaultKind& kind_;
    const StepContext& context_;
    const ClusterHealth& health_;
};

}  // namespace

std::optional<std::string> action_at(const StepOccurrence& occurrence, const FaultKind& kind,
                                     const FaultDetails& details, const StepContext& context) {
    return ActionWriter(occurrence, kind, context).write(details);
}

std::vector<std::size_t> picks_at(const StepOccurrence& occurrence, const FaultKind& kind,
                                  const StepContext& context) {
    const ActionWriter writer(occurrence, kind, context);
    std::vector<std::size_t> picks;
    for (std::size_t pick = 0, count = writer.choices(); pick < count; ++pick)
        if (writer.write({.pick = pick})) picks.push_back(pick);
    return picks;
}

}  // namespace brokerscope::sim
