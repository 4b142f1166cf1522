#include "sim/scenario/settings/role_settings.h"

#include "core/base/assert.h"
#include "sim/scenario/format/forms.h"

#include <algorithm>

namespace brokerscope::sim::scenario {

ReadBy role_reading(std::string_view name, core::Fixes fixes) {
    // With ELR, the first active controller stores its value as the default of the whole cluster,
    // which overrides the brokers' files (ActivationRecordsGenerator.java).
    if (name == "min.insync.replicas")
        return fixes.has(core::Fix::kip_966) ? ReadBy::controllers : ReadBy::brokers;
    const auto is_prefix = [&](std::string_view prefix) { return name.starts_with(prefix); };
    constexpr std::array of_controllers{"auto.leader.rebalance.enable", "broker.session.timeout.ms",
                                        "leader.imbalance.", "metadata.max.idle.interval.ms",
                                        "unclean.leader.election."};
    if (std::ranges::any_of(of_controllers, is_prefix)) return ReadBy::controllers;
    // CreateTopics takes the controller's defaults, and automatic creation takes the broker's
    // (AutoTopicCreationManager.scala, KAFKA-19655).
    constexpr std::array of_both{"default.replication.factor",
                                 "num.partitions",
                                 "controller.quorum.",
                                 "log.dir",
                                 "metadata.",
                                 "num.io.threads",
                                 "socket."};
    return std::ranges::any_of(of_both, is_prefix) ? ReadBy::both : ReadBy::brokers;
}

const Settings& controller_settings(const Cluster& cluster, const Controller& controller) {
    if (cluster.controller_config) return *cluster.controller_config;
    if (controller.broker.empty()) return cluster.config;
    const auto host = std::ranges::find(cluster.brokers, controller.broker, &Broker::id);
    ASSERT(host != cluster.brokers.end(), "a combined controller without its broker");
    return host->config;
}

const Settings& settings_deciding(const Cluster& cluster, std::string_view name) {
    if (cluster.controllers.empty() || role_reading(name, cluster.fixes) != ReadBy::controllers)
        return cluster.config;
    const auto strength = [&](const Controller& controller) -> std::int64_t {
        const Settings& settings = controller_settings(cluster, controller);
        const auto set = settings.find(name);
        if (set == settings.end()) return 1;
        if (name == "min.insync.replicas") return parse_integer(set->second).value_or(1);
        return set->second == (name == "unclean.leader.election.enable" ? "true" : "false") ? 0 : 1;
    };
    return controller_settings(cluster,
                               *std::ranges::min_element(cluster.controllers, {}, strength));
}

}  // namespace brokerscope::sim::scenario
