#pragma once
// Decides which node of the run a connection belongs to, because many programs share a client.id
// such as `rdkafka`.
//
// Connections with the same client.id are one node, unless they come from processes that run at the
// same time, or read for different groups. Further nodes are called `ID-2`, `ID-3` and so on. A
// restarted process takes over the node that it has left.
//
// A connection shows its group only after its first requests, so it can change its node once.
// It returns if it is used for a transaction, which must stay with the node that sends its records.

#include "core/base/api_key.h"
#include "core/base/bytes.h"
#include "core/base/types.h"
#include "sim/platform/system.h"
#include "sim/world/guest/guest_link.h"

#include <cstddef>
#include <functional>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::sim {

class ClientNames {
public:
    struct Lookups {
        /// 0: unknown.
        std::function<platform::ProcessId(GuestLink)> process_of;
        std::function<std::string(const std::string& name, const core::Uuid& id)> topic_name;
        /// True: new clients take turns on the nodes `other-1`, `other-2` and so on.
        std::function<bool()> must_share = [] { return false; };
    };
    explicit ClientNames(Lookups lookups) : lookups_(std::move(lookups)) {}

    /// Returns the name of the connection's node.
    const std::string& open(GuestLink link, const std::string& client_id, std::size_t broker);
    /// Returns a name if the request shows that the connection belongs to another node.
    std::optional<std::string> on_request(GuestLink link, const core::SharedBytes& frame);
    /// Would a request of this API take the connection back to the node that sends its records?
    bool returns_for(GuestLink link, core::ApiKey api) const;
    void close(GuestLink link);

private:
    struct Node {
        std::string name;
        std::string group = {};
        std::set<std::string> topics = {};  ///< for which it has fetched its group's offsets
        std::set<GuestLink> links = {};
    };
    struct Link {
        std::string client_id;
        std::size_t broker = 0;
        Node* node = nullptr;
        bool is_settled = false;
        bool fetches = false;
        Node* producer = nullptr;  ///< the node at which it was opened, or has produced
    };

    Node& add_node(const std::string& client_id);
    Node* reuse_node(const std::string& client_id);
    bool is_same_process(GuestLink link, const Node& node) const;
    /// Returns the name of `node`, unless the connection is there already.
    std::optional<std::string> move_link(GuestLink link, Node& node);
    Node& node_for_group(GuestLink link, const std::string& group);
    Node& node_for_fetch(GuestLink link, const std::set<std::string>& topics);

    Lookups lookups_;
    std::map<std::string, std::list<Node>> nodes_;  ///< by client.id
    std::set<std::string> names_;
    /// Each with the client.id that has it now.
    std::vector<std::pair<std::string, std::list<Node>::iterator>> shared_;
    std::map<GuestLink, Link> links_;
};

}  // namespace brokerscope::sim
