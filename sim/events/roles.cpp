#include "sim/events/roles.h"

#include "core/base/assert.h"
#include "sim/scenario/format/forms.h"

#include <algorithm>
#include <cstdlib>

namespace brokerscope::sim {

namespace trace = core::trace;
using scenario::NodeRef;

Roles::Roles(const scenario::Scenario& scenario, trace::NameTable& names)
    : scenario_(scenario), names_(names) {
    for (const scenario::Broker& broker : scenario.cluster.brokers) {
        brokers_.push_back(names.intern(broker.id));
        broker_ids_.push_back(broker.node_id.value);
    }
    for (const scenario::Controller& controller : scenario.cluster.controllers)
        controllers_.push_back(names.intern(controller.id));
    for (const scenario::Client& client : scenario.clients)
        clients_.push_back(names.intern(client.id));
}

/// Real programs come unannounced, and only their coordinator tells what they own.
void Roles::note_programs(const trace::Event& event) {
    if (const auto* assigned = std::get_if<trace::PartitionAssigned>(&event.payload)) {
        const scenario::Client* client = scenario_.client(names_.text(assigned->client));
        if ((client == nullptr || client->is_real()) &&
            std::ranges::count(clients_, assigned->client) > 0)
            owners_[{assigned->group, assigned->partition}] = assigned->client;
    }
    if (!std::holds_alternative<trace::NodeStarted>(event.payload)) return;
    for (const auto* known : {&brokers_, &controllers_, &clients_})
        if (std::ranges::count(*known, event.node) > 0) return;
    const std::string_view name = names_.text(event.node);
    if (!scenario::is_reserved_name(name) && scenario_.service(name) == nullptr)
        clients_.push_back(event.node);
}

void Roles::on_event(const trace::Event& event) {
    if (scenario_.came.outside) note_programs(event);
    if (const auto* elected = std::get_if<trace::LeaderElected>(&event.payload)) {
        leaders_[elected->partition] = elected->leader.value;
        for (const std::int32_t member : elected->isr.view())
            replicas_[elected->partition].insert(member);
    } else if (const auto* follower = std::get_if<trace::FollowerStarted>(&event.payload)) {
        replicas_[follower->partition].insert(broker_id(event.node).value);
    } else if (const auto* leader = std::get_if<trace::LeaderStarted>(&event.payload)) {
        replicas_[leader->partition].insert(broker_id(event.node).value);
    } else if (const auto* moved = std::get_if<trace::ReassignmentEnded>(&event.payload)) {
        const auto ids = moved->replicas.view();
        replicas_[moved->partition] = {ids.begin(), ids.end()};
    } else if (const auto* won = std::get_if<trace::QuorumElected>(&event.payload)) {
        const auto winner = std::ranges::find(controllers_, event.node);
        if (winner == controllers_.end() || won->epoch < active_epoch_) return;
        active_ = static_cast<std::size_t>(winner - controllers_.begin());
        active_epoch_ = won->epoch;
    } else if (const auto* acquired = std::get_if<trace::PartitionAcquired>(&event.payload)) {
        owners_[{acquired->group, acquired->partition}] = event.node;
    } else if (const auto* revoked = std::get_if<trace::PartitionRevoked>(&event.payload)) {
        const auto owner = owners_.find({revoked->group, revoked->partition});
        if (owner != owners_.end() && owner->second == event.node) owners_.erase(owner);
    }
}

core::BrokerId Roles::broker_id(trace::Name broker) const {
    for (std::size_t i = 0; i < brokers_.size(); ++i)
        if (brokers_[i] == broker) return core::BrokerId{broker_ids_[i]};
    return core::no_broker;
}

trace::Name Roles::broker_named(std::int32_t id) const {
    for (std::size_t i = 0; i < brokers_.size(); ++i)
        if (broker_ids_[i] == id) return brokers_[i];
    return {};
}

trace::Partition Roles::partition_of(const NodeRef& ref) const {
    return {names_.intern(ref.partition.topic), ref.partition.partition};
}

/// Kafka's Utils.abs of Java's String.hashCode, modulo the number of partitions.
std::int32_t partition_for_id(std::string_view id, std::int32_t partitions) {
    std::uint32_t hash = 0;
    for (const char letter : id) hash = hash * 31 + static_cast<unsigned char>(letter);
    const auto as_signed = static_cast<std::int32_t>(hash);
    return as_signed == INT32_MIN ? 0 : std::abs(as_signed) % partitions;
}

trace::Partition Roles::coordinator_partition(const NodeRef& ref) const {
    const bool is_group = ref.kind == NodeRef::Kind::coordinator;
    const scenario::Settings& config = scenario_.cluster.config;
    const auto setting = config.find(is_group ? "offsets.topic.num.partitions"
                                              : "transaction.state.log.num.partitions");
    const std::int32_t partitions = setting == config.end() ? 50 : std::stoi(setting->second);
    return {names_.intern(is_group ? "__consumer_offsets" : "__transaction_state"),
            partition_for_id(ref.name, partitions)};
}

const std::vector<trace::Name>& Roles::group(const NodeRef& ref) const {
    const bool any = ref.kind == NodeRef::Kind::any;
    if (ref.kind == NodeRef::Kind::brokers || (any && ref.name == "broker")) return brokers_;
    if (ref.kind == NodeRef::Kind::controllers || ref.kind == NodeRef::Kind::controller ||
        (any && ref.name == "controller"))
        return controllers_;
    return clients_;
}

void Roles::add(std::vector<trace::Name>& to, const NodeRef& ref,
                core::RandomStream* random) const {
    using Kind = NodeRef::Kind;
    const auto put = [&](trace::Name name) {
        if (name != trace::Name{} && std::ranges::find(to, name) == to.end()) to.push_back(name);
    };
    switch (ref.kind) {
        case Kind::id: return put(names_.intern(ref.name));
        case Kind::leader: {
            const auto leader = leaders_.find(partition_of(ref));
            if (leader != leaders_.end()) put(broker_named(leader->second));
            return;
        }
        case Kind::follower: {
            const trace::Partition partition = partition_of(ref);
            const auto leader = leaders_.find(partition);
            const auto replicas = replicas_.find(partition);
            if (replicas == replicas_.end()) return;
            std::int32_t rank = 0;
            for (const std::int32_t id : replicas->second) {
                if (leader != leaders_.end() && id == leader->second) continue;
                if (++rank == ref.rank) put(broker_named(id));
            }
            return;
        }
        case Kind::coordinator:
        case Kind::transaction_coordinator: {
            const auto leader = leaders_.find(coordinator_partition(ref));
            if (leader != leaders_.end()) put(broker_named(leader->second));
            return;
        }
        case Kind::owner: {
            const auto owner = owners_.find({names_.intern(ref.name), partition_of(ref)});
            if (owner != owners_.end()) put(owner->second);
            return;
        }
        case Kind::any: {
            const std::vector<trace::Name>& members = group(ref);
            if (random == nullptr) {
                for (const trace::Name member : members) put(member);
            } else if (!members.empty()) {
                put(members[random->below(members.size())]);
            }
            return;
        }
        case Kind::controller: return put(active_controller());
        case Kind::standby: {
            const auto rank = static_cast<std::size_t>(ref.rank);
            const std::size_t index = rank <= active_ ? rank - 1 : rank;
            if (index < controllers_.size()) put(controllers_[index]);
            return;
        }
        case Kind::brokers:
        case Kind::controllers:
        case Kind::clients:
            for (const trace::Name member : group(ref)) put(member);
            return;
        case Kind::rack:
            for (std::size_t i = 0; i < brokers_.size(); ++i)
                if (scenario_.cluster.brokers[i].rack == ref.name) put(brokers_[i]);
            for (std::size_t i = 0; i < controllers_.size(); ++i)
                if (scenario_.cluster.controllers[i].rack == ref.name) put(controllers_[i]);
            for (const scenario::Client& client : scenario_.clients)
                if (client.rack == ref.name) put(names_.intern(client.id));
            return;
    }
    UNREACHABLE("a kind that is none");
}

std::vector<trace::Name> Roles::resolve(const scenario::NodeRefs& refs,
                                        core::RandomStream* random) const {
    std::vector<trace::Name> nodes;
    for (const NodeRef& ref : refs) add(nodes, ref, random);
    for (std::size_t i = 0; i < controllers_.size(); ++i) {
        const std::string& host = scenario_.cluster.controllers[i].broker;
        if (host.empty()) continue;
        const trace::Name broker = names_.intern(host);
        const bool has_broker = std::ranges::count(nodes, broker) > 0;
        const bool has_controller = std::ranges::count(nodes, controllers_[i]) > 0;
        if (has_broker != has_controller) nodes.push_back(has_broker ? controllers_[i] : broker);
    }
    return nodes;
}

bool Roles::names_node(const scenario::NodeRefs& refs, trace::Name node) const {
    for (const NodeRef& ref : refs) {
        if (ref.kind == NodeRef::Kind::id) {
            if (names_.text(node) == ref.name) return true;
            continue;
        }
        std::vector<trace::Name> nodes;
        add(nodes, ref, nullptr);
        if (std::ranges::find(nodes, node) != nodes.end()) return true;
    }
    return false;
}

bool Roles::names_broker(const scenario::NodeRefs& refs, std::int64_t id) const {
    if (id < 0 || id > INT32_MAX) return false;
    const trace::Name broker = broker_named(static_cast<std::int32_t>(id));
    if (broker != trace::Name{}) return names_node(refs, broker);
    // The events of the quorum have the node IDs of controllers.
    return std::ranges::any_of(scenario_.cluster.controllers, [&](const scenario::Controller& one) {
        return one.node_id.value == id && names_node(refs, names_.intern(one.id));
    });
}

}  // namespace brokerscope::sim
