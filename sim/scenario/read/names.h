#pragma once
// The names that a scenario declares: its nodes, topics and faults. Whatever refers to one is
// looked up here, and what dangles is told with the nearest name.

#include "sim/scenario/diagnostics.h"
#include "sim/scenario/scenario.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scenario {

class DeclaredNames {
public:
    /// `scenario` has its cluster and clients already; it outlives this.
    DeclaredNames(const Scenario& scenario, Diagnostics& diagnostics)
        : scenario_(scenario), diagnostics_(diagnostics) {}

    bool check_topic(std::string_view topic, Place place) const;
    const Topic* topic(std::string_view name) const { return scenario_.topic(name); }
    /// See Scenario::node_called.
    std::string node_called(std::string_view name) const { return scenario_.node_called(name); }
    bool check_partition(const core::TopicPartition& partition, Place place) const;
    /// A client that sends: the record's number is known only by running.
    bool check_record(const RecordName& record, Place place) const;
    /// A client that sends.
    bool check_producer(std::string_view name, Place place) const;
    /// Does it have a producer? One that only calls services has none.
    bool sends_to_topics(std::string_view client) const;
    bool check_node(const NodeRef& node, Place place) const;
    /// One of several log directories of a broker; returns it as `Broker::log_dirs` has it.
    std::string check_log_dir(std::string_view directory, Place place) const;
    /// As `check_node`, and only brokers will do.
    bool check_broker(const NodeRef& node, Place place) const;
    bool has_broker(core::BrokerId id) const;
    /// A client's key in the file.
    bool check_family(std::string_view family, Place place) const;
    /// A client's key in the file, or one of its instances; returns the ids of those that are
    /// meant.
    std::vector<std::string> check_clients(std::string_view name, Place place) const;
    bool check_service(std::string_view service, Place place) const;
    /// A group that a consumer names in its `group.id`.
    bool check_group(std::string_view group, Place place) const;
    bool check_transactional_id(std::string_view id, Place place) const;
    /// A node's id, or `rack-NAME`.
    bool check_link_end(std::string_view end, Place place) const;
    void reject(Place place, std::string why) const { diagnostics_.add(place, std::move(why)); }

private:
    bool dangling(std::string_view kind, std::string_view name,
                  const std::vector<std::string_view>& known, Place place) const;
    std::vector<std::string_view> node_names() const;
    bool is_rack(std::string_view name) const;

    const Scenario& scenario_;
    Diagnostics& diagnostics_;
};

}  // namespace brokerscope::sim::scenario
