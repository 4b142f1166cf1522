#include "sim/serve/client_names.h"

#include "sim/run/guests/guests.h"
#include "sim/serve/client_request.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// Finding a connection's process takes longer the more connections there are.
constexpr std::size_t links_with_lookup_max = 200;

bool is_of_transaction(core::ApiKey api) {
    return api == core::ApiKey::add_partitions_to_txn || api == core::ApiKey::add_offsets_to_txn ||
           api == core::ApiKey::txn_offset_commit || api == core::ApiKey::end_txn;
}

}  // namespace

ClientNames::Node* ClientNames::reuse_node(const std::string& client_id) {
    for (auto& [owner, node] : shared_) {
        if (!node->links.empty()) continue;
        std::list<Node>& own = nodes_[client_id];
        own.splice(own.end(), nodes_.at(owner), node);
        if (nodes_.at(owner).empty()) nodes_.erase(owner);
        owner = client_id;
        *node = {.name = node->name};
        return &*node;
    }
    return nullptr;
}

ClientNames::Node& ClientNames::add_node(const std::string& client_id) {
    const bool is_shared = lookups_.must_share();
    if (Node* idle = is_shared ? reuse_node(client_id) : nullptr) return *idle;
    std::string name = is_shared ? "other-1" : client_id;
    for (int number = 2; !names_.insert(name).second; ++number)
        name = fmt::format("{}-{}", is_shared ? "other" : program_name(client_id), number);
    std::list<Node>& own = nodes_[client_id];
    const auto node = own.insert(own.end(), Node{.name = std::move(name)});
    if (is_shared) shared_.emplace_back(client_id, node);
    return *node;
}

/// In doubt it is. Pre: the node has connections.
bool ClientNames::is_same_process(GuestLink link, const Node& node) const {
    if (node.links.contains(link) || links_.size() > links_with_lookup_max) return true;
    const platform::ProcessId own = lookups_.process_of(link);
    if (own == 0) return true;
    for (const GuestLink other : node.links)
        if (const platform::ProcessId process = lookups_.process_of(other); process != 0)
            return process == own;
    return true;
}

const std::string& ClientNames::open(GuestLink link, const std::string& client_id,
                                     std::size_t broker) {
    std::list<Node>& nodes = nodes_[client_id];
    auto known = std::ranges::find_if(nodes, [&](const Node& node) {
        return !node.links.empty() && is_same_process(link, node);
    });
    if (known == nodes.end())
        known = std::ranges::find_if(nodes, [](const Node& node) { return node.links.empty(); });
    Node& node = known != nodes.end() ? *known : add_node(client_id);
    node.links.insert(link);
    links_[link] = {.client_id = client_id, .broker = broker, .node = &node, .producer = &node};
    return node.name;
}

ClientNames::Node& ClientNames::node_for_group(GuestLink link, const std::string& group) {
    const Link& known = links_.at(link);
    if (known.node->group.empty() || known.node->group == group) return *known.node;
    for (Node& node : nodes_[known.client_id])
        if (node.group == group && (node.links.empty() || is_same_process(link, node))) return node;
    return add_node(known.client_id);
}

/// A Fetch names no group. It is for one of this process that reads these topics, and that does not
/// fetch from this broker yet.
ClientNames::Node& ClientNames::node_for_fetch(GuestLink link,
                                               const std::set<std::string>& topics) {
    const Link& known = links_.at(link);
    const auto fits = [&](const Node& node) {
        bool is_member = false;
        for (const GuestLink number : node.links) {
            const Link& other = links_.at(number);
            if (other.fetches && other.broker == known.broker) return false;
            is_member |= other.is_settled;
        }
        return is_member && std::ranges::includes(node.topics, topics) &&
               is_same_process(link, node);
    };
    std::list<Node>& nodes = nodes_[known.client_id];
    if (nodes.size() == 1 || fits(*known.node)) return *known.node;
    const auto found = std::ranges::find_if(nodes, fits);
    return found != nodes.end() ? *found : *known.node;
}

std::optional<std::string> ClientNames::on_request(GuestLink link, const core::SharedBytes& frame) {
    const auto found = links_.find(link);
    const auto header = core::peek_request_header(frame.view());
    if (found == links_.end() || !header) return std::nullopt;
    Link& known = found->second;
    const core::ApiKey api = header->api_key;
    // A producer's retries must come from the node that has sent the batch.
    known.is_settled |= api == core::ApiKey::produce;
    if (api == core::ApiKey::produce) known.producer = known.node;
    if (is_of_transaction(api)) {
        known.is_settled = true;
        return move_link(link, *known.producer);
    }
    if (known.is_settled && api != core::ApiKey::offset_fetch) return std::nullopt;

    const ClientRequest request = read_client_request(frame, lookups_.topic_name);
    std::set<std::string> topics;
    for (const auto& [partition, offset] : request.partitions) topics.insert(partition.topic);
    // Admin tools fetch all offsets of a group, and commit without being a member.
    const bool is_of_group = !request.group.empty() &&
                             (api == core::ApiKey::offset_fetch
                                  ? !topics.empty()
                                  : api == core::ApiKey::join_group || !request.member.empty() ||
                                        api == core::ApiKey::consumer_group_heartbeat);
    if (!is_of_group && api != core::ApiKey::fetch) return std::nullopt;
    if (known.is_settled) {
        if (known.node->group == request.group) known.node->topics.merge(topics);
        return std::nullopt;
    }
    Node& node = is_of_group ? node_for_group(link, request.group) : node_for_fetch(link, topics);
    known.is_settled = true;
    known.fetches = !is_of_group;
    if (is_of_group) {
        node.group = request.group;
        node.topics.merge(topics);
    }
    return move_link(link, node);
}

bool ClientNames::returns_for(GuestLink link, core::ApiKey api) const {
    const auto found = links_.find(link);
    return found != links_.end() && is_of_transaction(api) &&
           found->second.node != found->second.producer;
}

std::optional<std::string> ClientNames::move_link(GuestLink link, Node& node) {
    Link& known = links_.at(link);
    if (&node == known.node) return std::nullopt;
    known.node->links.erase(link);
    node.links.insert(link);
    known.node = &node;
    return node.name;
}

void ClientNames::close(GuestLink link) {
    if (const auto closed = links_.extract(link)) closed.mapped().node->links.erase(link);
}

}  // namespace brokerscope::sim
