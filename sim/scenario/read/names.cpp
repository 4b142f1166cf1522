#include "sim/scenario/read/names.h"

#include "core/base/utf8.h"
#include "core/config/broker_config.h"
#include "sim/scenario/transactions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim::scenario {

namespace {

/// `; known: broker-1, shop and 3 more`, for who has written something else altogether.
std::string all_of(const std::vector<std::string_view>& known) {
    constexpr std::size_t handful = 6;
    if (known.empty()) return {};
    const std::size_t shown = known.size() > handful + 1 ? handful : known.size();
    const std::vector<std::string_view> some(known.begin(),
                                             known.begin() + static_cast<std::ptrdiff_t>(shown));
    const std::string more =
        shown < known.size() ? fmt::format(" and {} more", known.size() - shown) : std::string();
    return fmt::format("; known: {}{}", fmt::join(some, ", "), more);
}

}  // namespace

bool DeclaredNames::dangling(std::string_view kind, std::string_view name,
                             const std::vector<std::string_view>& known, Place place) const {
    std::string help = did_you_mean(name, known);
    if (help.empty()) help = all_of(known);
    diagnostics_.add(place, fmt::format("there is no {} \"{}\"{}", kind,
                                        core::first_characters(name, 60), help));
    return false;
}

std::vector<std::string_view> DeclaredNames::node_names() const {
    std::vector<std::string_view> names;
    for (const Controller& controller : scenario_.cluster.controllers)
        names.push_back(controller.id);
    for (const Broker& broker : scenario_.cluster.brokers) names.push_back(broker.id);
    for (const Client& client : scenario_.clients) names.push_back(client.id);
    for (const Service& service : scenario_.services) names.push_back(service.id);
    return names;
}

namespace {

std::vector<std::string_view> racks_in(const Scenario& scenario) {
    std::vector<std::string_view> racks;
    const auto add = [&](const auto& nodes) {
        for (const auto& node : nodes)
            if (!node.rack.empty()) racks.push_back(node.rack);
    };
    add(scenario.cluster.brokers);
    add(scenario.cluster.controllers);
    add(scenario.clients);
    return racks;
}

}  // namespace

bool DeclaredNames::is_rack(std::string_view name) const {
    return std::ranges::count(racks_in(scenario_), name) > 0;
}

bool DeclaredNames::check_topic(std::string_view topic, Place place) const {
    if (scenario_.topic(topic) != nullptr) return true;
    std::vector<std::string_view> known;
    for (const Topic& declared : scenario_.cluster.topics) known.push_back(declared.name);
    return dangling("topic", topic, known, place);
}

bool DeclaredNames::check_partition(const core::TopicPartition& partition, Place place) const {
    if (!check_topic(partition.topic, place)) return false;
    const Topic& topic = *scenario_.topic(partition.topic);
    if (partition.partition < topic.partitions_max()) return true;
    diagnostics_.add(
        place, fmt::format("there is no partition {}/{}: the partition count of {} is {}, and "
                           "numbering starts at 0",
                           topic.name, partition.partition, topic.name, topic.partitions_max()));
    return false;
}

bool DeclaredNames::check_record(const RecordName& record, Place place) const {
    const Client* known = scenario_.client(record.client);
    const bool emits =
        known != nullptr && known->consumer && !known->consumer->process.emit.empty();
    return emits || check_producer(record.client, place);
}

bool DeclaredNames::check_producer(std::string_view name, Place place) const {
    std::vector<std::string_view> producers;
    for (const Client& client : scenario_.clients)
        if (client.producer) producers.push_back(client.id);
    if (std::ranges::find(producers, name) != producers.end()) return true;
    return dangling("producer", name, producers, place);
}

bool DeclaredNames::sends_to_topics(std::string_view client) const {
    const Client* known = scenario_.client(client);
    return known != nullptr && known->producer &&
           std::ranges::any_of(known->producer->send,
                               [](const Send& entry) { return entry.calls.empty(); });
}

bool DeclaredNames::check_family(std::string_view family, Place place) const {
    std::vector<std::string_view> known;
    for (const Client& client : scenario_.clients) known.push_back(client.family);
    if (std::ranges::find(known, family) != known.end()) return true;
    return dangling("client", family, known, place);
}

std::vector<std::string> DeclaredNames::check_clients(std::string_view name, Place place) const {
    std::vector<std::string> ids;
    for (const Client& client : scenario_.clients)
        if (client.family == name || client.id == name) ids.push_back(client.id);
    if (ids.empty()) check_family(name, place);
    return ids;
}

bool DeclaredNames::check_service(std::string_view service, Place place) const {
    if (scenario_.service(service) != nullptr) return true;
    std::vector<std::string_view> known;
    for (const Service& declared : scenario_.services) known.push_back(declared.id);
    return dangling("service", service, known, place);
}

bool DeclaredNames::check_group(std::string_view group, Place place) const {
    std::vector<std::string> groups;
    for (const Client& client : scenario_.clients)
        if (client.consumer && !client.consumer->group().empty())
            groups.push_back(client.consumer->group());
    if (std::ranges::find(groups, group) != groups.end()) return true;
    // For which groups programs from outside read, no file says.
    if (scenario_.came.outside || std::ranges::any_of(scenario_.clients, &Client::is_real))
        return true;
    return dangling("group", group, {groups.begin(), groups.end()}, place);
}

bool DeclaredNames::check_transactional_id(std::string_view id, Place place) const {
    std::vector<std::string> ids;
    for (const Client& client : scenario_.clients)
        if (std::string own = transactional_id_of(client); !own.empty())
            ids.push_back(std::move(own));
    if (std::ranges::find(ids, id) != ids.end() || scenario_.came.outside ||
        std::ranges::any_of(scenario_.clients, &Client::is_real))
        return true;
    return dangling("transactional.id", id, {ids.begin(), ids.end()}, place);
}

bool DeclaredNames::check_node(const NodeRef& node, Place place) const {
    using Kind = NodeRef::Kind;
    switch (node.kind) {
        case Kind::id: {
            const std::vector<std::string_view> names = node_names();
            if (std::ranges::find(names, node.name) != names.end()) return true;
            if (scenario_.node_called(node.name) != node.name) return true;
            return dangling("node", node.name, names, place);
        }
        case Kind::rack: {
            if (is_rack(node.name)) return true;
            return dangling("rack", node.name, racks_in(scenario_), place);
        }
        case Kind::leader: return check_partition(node.partition, place);
        case Kind::follower: {
            if (!check_partition(node.partition, place)) return false;
            const Topic& topic = *scenario_.topic(node.partition.topic);
            if (node.rank < topic.replication_factor) return true;
            diagnostics_.add(
                place,
                fmt::format("{} has no follower {}: its replication factor is {}",
                            core::to_string(node.partition), node.rank, topic.replication_factor));
            return false;
        }
        case Kind::transaction_coordinator: return check_transactional_id(node.name, place);
        case Kind::coordinator: return check_group(node.name, place);
        case Kind::owner:
            return check_partition(node.partition, place) && check_group(node.name, place);
        case Kind::standby:
            if (node.rank < std::ssize(scenario_.cluster.controllers)) return true;
            diagnostics_.add(place, fmt::format("{} needs at least {} controllers; raise "
                                                "cluster.controllers",
                                                to_string(node), node.rank + 1));
            return false;
        case Kind::any:
        case Kind::controller:
        case Kind::brokers:
        case Kind::controllers:
        case Kind::clients: return true;
    }
    UNREACHABLE("a kind that is none");
}

bool DeclaredNames::check_broker(const NodeRef& node, Place place) const {
    using Kind = NodeRef::Kind;
    if (!check_node(node, place)) return false;
    const bool is_client = std::ranges::any_of(
        scenario_.clients, [&](const Client& client) { return client.id == node.name; });
    const bool is_service = scenario_.service(node.name) != nullptr;
    const bool is_controller = std::ranges::any_of(
        scenario_.cluster.controllers, [&](const Controller& c) { return c.id == node.name; });
    const bool wrong = node.kind == Kind::controller || node.kind == Kind::controllers ||
                       node.kind == Kind::standby || node.kind == Kind::clients ||
                       node.kind == Kind::owner ||
                       (node.kind == Kind::any && node.name != "broker") ||
                       (node.kind == Kind::id && (is_client || is_controller || is_service));
    if (!wrong) return true;
    diagnostics_.add(place, fmt::format("{} is not a broker", to_string(node)));
    return false;
}

std::string DeclaredNames::check_log_dir(std::string_view directory, Place place) const {
    core::BrokerConfig written;
    (void)written.apply("log.dirs", directory);
    const std::string wanted = written.log_dirs.empty() ? "" : written.log_dirs.front();
    std::vector<std::string> known;
    for (const Broker& broker : scenario_.cluster.brokers)
        std::ranges::copy(broker.log_dirs(), std::back_inserter(known));
    if (known.empty())
        diagnostics_.add(place,
                         "\"log.dir\" needs a broker with multiple log directories; add {log.dirs: "
                         "\"/data/1,/data/2\"} to its \"config\"");
    else if (std::ranges::find(known, wanted) == known.end())
        dangling("log directory", directory, {known.begin(), known.end()}, place);
    return wanted;
}

bool DeclaredNames::has_broker(core::BrokerId id) const {
    return std::ranges::count(scenario_.cluster.brokers, id, &Broker::node_id) > 0;
}

bool DeclaredNames::check_link_end(std::string_view end, Place place) const {
    constexpr std::string_view prefix = "rack-";
    std::vector<std::string_view> names = node_names();
    if (std::ranges::find(names, end) != names.end() || end == "admin") return true;
    if (end.starts_with(prefix) && is_rack(end.substr(prefix.size()))) return true;
    return dangling("node or rack", end, names, place);
}

}  // namespace brokerscope::sim::scenario
