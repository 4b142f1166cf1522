#pragma once
// The parts of a document made into the parts of a `Scenario`. Each reader tells what dangles or
// contradicts itself; what is merely malformed `validate` has told.

#include "core/config/config_table.h"
#include "sim/scenario/event_fields.h"
#include "sim/scenario/format/binding.h"
#include "sim/scenario/read/names.h"

#include <utility>

namespace brokerscope::sim::scenario {

Cluster read_cluster(const ShapedValue& view, Diagnostics& diagnostics);
/// How many of the `brokers` have no later `start`.
std::int64_t brokers_at_boot(const ShapedValue& brokers);
Disk read_disk(const ShapedValue& view, Diagnostics& diagnostics);
/// Topics that `create-topic` makes count as declared, and partitions that `add-partitions` adds.
/// One that `delete-topic` names may be made again.
void read_later_topics(const ShapedValue& faults, Cluster& cluster, Diagnostics& diagnostics);
/// Links, which may name clients. To be called when the clients are known.
std::vector<Link> read_links(const ShapedValue& network, const NetworkSpec& spec,
                             const DeclaredNames& names, Diagnostics& diagnostics);

/// Families unfolded, in file order. Names of topics and records are judged by
/// `check_client_names`, when all clients are known.
/// With as many instances as `scale` ever asks for among `faults`.
std::vector<Client> read_clients(const ShapedValue& view, const ShapedValue& faults,
                                 const Cluster& cluster, Diagnostics& diagnostics);
/// One entry of `send`; also the records of an action.
Send read_send(const ShapedValue& view, Diagnostics& diagnostics);
/// The same for an entry that may leave out its topic.
Send read_send(const ShapedValue& view, std::string_view default_topic, Diagnostics& diagnostics);
/// Reports each topic, partition, record and service in `view` that the scenario does not declare.
void check_declared(const ShapedValue& view, const DeclaredNames& names);
/// Reports a `partition` that the entry's topic does not have.
void check_send_partition(const ShapedValue& send, const DeclaredNames& names);
/// Pre: `scenario` has its clients.
std::vector<Service> read_services(const ShapedValue& view, const Scenario& scenario,
                                   Diagnostics& diagnostics);
void check_client_names(const ShapedValue& view, const DeclaredNames& names);
/// The entries of a client's `send`, or of all its scripted transactions.
std::vector<ShapedValue> send_entries(const ShapedValue& client);
/// A client's `transactions`, as send entries that continue each other.
std::vector<Send> read_script(const ShapedValue& view, const Cluster& cluster,
                              Diagnostics& diagnostics);
/// Reports what needs a transactional.id, and what cannot be combined with one.
void check_transactions(const ShapedValue& view, const ShapedValue& faults, const Client& client,
                        Diagnostics& diagnostics);
/// The settings of a client's producer, with those of its profile.
Settings read_producer_settings(const ShapedValue& client, Diagnostics& diagnostics);
/// The consuming half of one client.
ConsumerSpec read_consumer(const ShapedValue& client, Diagnostics& diagnostics);

/// `earlier`: faults that are there already; `heal` may name them, too.
std::vector<Fault> read_faults(const ShapedValue& view, const DeclaredNames& names,
                               Diagnostics& diagnostics, std::vector<Fault> earlier = {});
/// The one event in the map of `view`; its `nth` and `by` are not looked at.
EventMatch read_event(const ShapedValue& view, const DeclaredNames& names);
/// The event of `when`. Only there can a message be chosen by its topic or partition.
EventMatch read_trigger_event(const ShapedValue& view, const DeclaredNames& names);
/// `nth` of an event; without it the first match.
Nth read_nth(const ShapedValue& view);
/// The conditions of `view`'s map on fields of `kind`; names in `beside` are no fields here.
std::vector<FieldCondition> read_conditions(const ShapedValue& view, const EventKind& kind,
                                            const std::vector<std::string_view>& beside,
                                            const DeclaredNames& names);
NodeRefs read_nodes(const ShapedValue& view, const DeclaredNames& names);

Expect read_expect(const ShapedValue& view, const Scenario& scenario, Diagnostics& diagnostics);

/// Calls `visit` with the value of each action `name` among faults, also of those in `one.of`.
template <class Visit>
void for_each_action(const ShapedValue& faults, std::string_view name, Visit&& visit) {
    const auto look = [&](const auto& self, const ShapedValue& action) -> void {
        if (!action.is_map()) return;
        if (action[name].in_file()) visit(action[name]);
        for (const ShapedValue& inner : action["one.of"].items()) self(self, inner);
    };
    for (const ShapedValue& fault : faults.items())
        if (fault.is_map()) look(look, fault["do"]);
}

Text read_text(const ShapedValue& view);
Settings read_settings(const ShapedValue& view, core::ConfigRole role);

/// `cluster.groups`. Pre: the cluster's version and settings have been read.
void read_groups(const ShapedValue& view, Cluster& cluster, Diagnostics& diagnostics);
/// What only a share consumer can do, and what it cannot.
void check_share_consumer(const ShapedValue& view, const ConsumerSpec& consumer,
                          const Cluster& cluster, const std::vector<Client>& earlier,
                          Diagnostics& diagnostics);

}  // namespace brokerscope::sim::scenario
