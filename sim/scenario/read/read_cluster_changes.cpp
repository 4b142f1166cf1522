#include "sim/scenario/read/read_cluster_changes.h"

#include "core/config/config_table.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/read/readers.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {

namespace {

using core::ConfigRole;

/// The checks can follow a change of these. A broker has its own names for them.
constexpr std::array<std::string_view, 6> changeable{
    "min.insync.replicas", "unclean.leader.election.enable",
    "retention.ms",        "retention.bytes",
    "segment.ms",          "flush.messages"};

std::vector<std::string_view> changeable_names(ConfigRole role, bool is_one_broker) {
    std::vector<std::string_view> names;
    // The controller decides by the first two, and does not read the settings of one broker.
    for (std::size_t i = is_one_broker ? 2 : 0; i < changeable.size(); ++i)
        names.push_back(role == ConfigRole::topic ? changeable[i]
                                                  : core::config_synonym(role, changeable[i]));
    if (role == ConfigRole::topic)
        names.insert(names.end(), {"leader.replication.throttled.replicas",
                                   "follower.replication.throttled.replicas"});
    else
        names.insert(names.end(),
                     {"leader.replication.throttled.rate", "follower.replication.throttled.rate"});
    return names;
}

core::BrokerId read_broker(const ShapedValue& number, const DeclaredNames& names) {
    const core::BrokerId id{number.small_integer()};
    if (!names.has_broker(id))
        names.reject(number.place(), fmt::format("there is no broker with ID {}", id.value));
    return id;
}

}  // namespace

SetConfig read_set_config(const ShapedValue& view, const DeclaredNames& names) {
    if (!view.is_map()) return {};
    const bool of_topic = view["topic"].in_file();
    const ShapedValue config = view[of_topic ? "config" : "broker.config"];
    if (!config.in_file() || view[of_topic ? "broker.config" : "config"].in_file() ||
        (of_topic && view["broker"].in_file())) {
        names.reject(view.place(), R"(set-config needs "topic" and "config", or "broker.config" )"
                                   R"(and optionally a "broker")");
        return {};
    }
    const ConfigRole role = of_topic ? ConfigRole::topic : ConfigRole::broker;
    SetConfig set{view["topic"].string(), read_settings(config, role)};
    if (is_topic_name(set.topic)) names.check_topic(set.topic, view["topic"].place());
    if (view["broker"].in_file()) set.broker = read_broker(view["broker"], names);
    if (config.is_map() && config.node()->entries.empty())
        names.reject(config.place(), fmt::format(R"("{}" is empty; name a setting to change)",
                                                 of_topic ? "config" : "broker.config"));
    const auto allowed = changeable_names(role, view["broker"].in_file());
    for (const auto& [name, value] : set.config)
        if (std::ranges::count(allowed, name) == 0)
            names.reject(
                config.place(),
                fmt::format("changing {} at run time is not modeled yet; set-config takes {}", name,
                            fmt::join(allowed, ", ")));
    return set;
}

Reassign read_reassign(const ShapedValue& view, const DeclaredNames& names) {
    Reassign move{.partition = view["partition"].partition()};
    if (parse_partition(view["partition"].text()))
        names.check_partition(move.partition, view["partition"].place());
    for (const ShapedValue& number : view["replicas"].items()) {
        const core::BrokerId id = read_broker(number, names);
        if (std::ranges::count(move.replicas, id) > 0)
            names.reject(number.place(),
                         fmt::format("broker {} is listed twice for this partition", id.value));
        move.replicas.push_back(id);
    }
    if (view["throttle"].in_file()) move.throttle = view["throttle"].bandwidth();
    const bool cancels = view["cancel"].boolean();
    if (view.is_map() && (cancels == view["replicas"].in_file() || (cancels && move.throttle)))
        names.reject(view.place(), R"(reassign needs "replicas" and optionally a "throttle", or )"
                                   R"(else "cancel: true")");
    return move;
}

}  // namespace brokerscope::sim::scenario
