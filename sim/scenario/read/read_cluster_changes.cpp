#include "sim/scenario/read/read_cluster_changes.h"

#include "core/config/config_table.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/read/readers.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <set>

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

void check_broker_id(const ShapedValue& number, const DeclaredNames& names) {
    const core::BrokerId id{number.small_integer()};
    if (number.in_file() && !names.has_broker(id))
        names.reject(number.place(), fmt::format("there is no broker with ID {}", id.value));
}

}  // namespace

void complete_set_config(SetConfig& set, const ShapedValue& view, const DeclaredNames& names) {
    if (!view.is_map()) return;
    const bool of_topic = view["topic"].in_file();
    const ShapedValue config = view[of_topic ? "config" : "broker.config"];
    if (!config.in_file() || view[of_topic ? "broker.config" : "config"].in_file() ||
        (of_topic && view["broker"].in_file())) {
        names.reject(view.place(), R"(set-config needs "topic" and "config", or "broker.config" )"
                                   R"(and optionally a "broker")");
        return;
    }
    const ConfigRole role = of_topic ? ConfigRole::topic : ConfigRole::broker;
    set.config = read_settings(config, role);
    check_broker_id(view["broker"], names);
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
}

void check_reassign(const Reassign& move, const ShapedValue& view, const DeclaredNames& names) {
    std::set<std::int64_t> listed;
    for (const ShapedValue& number : view["replicas"].items()) {
        check_broker_id(number, names);
        if (!listed.insert(number.integer()).second)
            names.reject(number.place(), fmt::format("broker {} is listed twice for this partition",
                                                     number.integer()));
    }
    const bool cancels = view["cancel"].boolean();
    if (view.is_map() && (cancels == view["replicas"].in_file() || (cancels && move.throttle)))
        names.reject(view.place(), R"(reassign needs "replicas" and optionally a "throttle", or )"
                                   R"(else "cancel: true")");
}

}  // namespace brokerscope::sim::scenario
