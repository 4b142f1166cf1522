#include "sim/scenario/settings/setting_effects.h"

#include "core/base/coordinator_acks.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/read/readers.h"
#include "sim/scenario/settings/role_settings.h"
#include "sim/scenario/share_groups.h"
#include "sim/scenario/transactions.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scenario {

namespace {

std::string_view server_value(const Settings& settings, std::string_view name) {
    if (const auto set = settings.find(name); set != settings.end()) return set->second;
    const core::ConfigKey* key = core::find_config(core::ConfigRole::broker, name);
    return key == nullptr ? std::string_view() : key->default_text;
}

std::int64_t server_number(const Settings& settings, std::string_view name) {
    return parse_integer(server_value(settings, name)).value_or(0);
}

/// `written` holds the settings of nodes that have only `role`.
void remark_on_role(const ShapedValue& written, ReadBy role, const Cluster& cluster,
                    Diagnostics& diagnostics) {
    const std::string_view other = role == ReadBy::brokers ? "controllers" : "brokers";
    for (const auto& [name, value] : read_settings(written, core::ConfigRole::broker)) {
        const ReadBy reader = role_reading(name, cluster.fixes);
        if (reader != role && reader != ReadBy::both &&
            server_value(settings_deciding(cluster, name), name) != value)
            diagnostics.remark(written.place(),
                               fmt::format("{} has no effect here, because Kafka reads it on the "
                                           "{}; set it in cluster.config",
                                           name, other));
        if (role == ReadBy::brokers &&
            (name == "default.replication.factor" || name == "num.partitions") &&
            server_value(controller_settings(cluster, cluster.controllers.front()), name) != value)
            diagnostics.remark(written.place(),
                               fmt::format("{} applies only to automatically created topics here; "
                                           "the others get the controllers' value",
                                           name));
    }
}

struct InternalTopicUse {
    std::string_view factor;  ///< the name of the setting
    std::string_view topic;
    std::string_view user;
    std::string_view min_isr;  ///< the name of the setting
};
constexpr InternalTopicUse use_by_groups{internal_replication_factors[0], "__consumer_offsets",
                                         "consumer group", "min.insync.replicas"};
constexpr InternalTopicUse use_by_transactions{internal_replication_factors[1],
                                               "__transaction_state", "transaction",
                                               "transaction.state.log.min.isr"};
constexpr InternalTopicUse use_by_share_groups{"share.coordinator.state.topic.replication.factor",
                                               "__share_group_state", "share group",
                                               "share.coordinator.state.topic.min.isr"};

std::int64_t replicas_of(const InternalTopicUse& use, const Cluster& cluster) {
    const Settings& config = cluster.brokers.front().config;
    const std::int64_t factor = server_number(config, use.factor);
    return config.contains(use.factor)
               ? factor
               : std::min(factor, static_cast<std::int64_t>(cluster.initial_brokers()));
}

bool is_writable(const InternalTopicUse& use, const Cluster& cluster) {
    if (cluster.brokers.empty()) return false;
    const Settings& config = cluster.brokers.front().config;
    const std::int64_t factor = replicas_of(use, cluster);
    const bool is_below_minimum = core::coordinators_need_min_isr(cluster.fixes) &&
                                  config.contains(use.min_isr) &&
                                  server_number(config, use.min_isr) > factor;
    return factor <= std::ssize(cluster.brokers) && !is_below_minimum;
}

void remark_on_internal_topic(const ShapedValue& view, const InternalTopicUse& use,
                              const Cluster& cluster, Diagnostics& diagnostics) {
    if (cluster.brokers.empty()) return;
    const Settings& config = cluster.brokers.front().config;
    const Place place = view[view["config"].in_file() ? "config" : "broker.config"].place();
    const std::int64_t factor = replicas_of(use, cluster);
    if (!config.contains(use.factor)) {
        // `show` spells out these keys too, and its output must run like the original.
        const bool is_shown = view["without"].in_file() && view["cpu"].in_file();
        if (!is_shown && view["config"].is_map() &&
            view["config"].node()->find(use.factor) != nullptr)
            diagnostics.remark(
                place, fmt::format("note: {} is listed among all the defaults, so it is lowered to "
                                   "{} for this cluster; to keep it, set it in broker.config",
                                   use.factor, factor));
    }
    if (factor > std::ssize(cluster.brokers))
        diagnostics.remark(
            place, fmt::format("{}={} exceeds the number of brokers ({}), so Kafka cannot create "
                               "{} and no {} can start; lower it or add brokers",
                               use.factor, factor, cluster.brokers.size(), use.topic, use.user));
    else if (!is_writable(use, cluster))
        diagnostics.remark(place, fmt::format("{}={} exceeds the replication factor of {} ({}), so "
                                              "no {} can start without KAFKA-15583 (Kafka 3.7)",
                                              use.min_isr, server_value(config, use.min_isr),
                                              use.topic, factor, use.user));
}

}  // namespace

void remark_on_cluster_settings(const ShapedValue& view, const Scenario& scenario,
                                Diagnostics& diagnostics) {
    const Cluster& cluster = scenario.cluster;
    remark_on_role(view["broker.config"], ReadBy::brokers, cluster, diagnostics);
    remark_on_role(view["controller.config"], ReadBy::controllers, cluster, diagnostics);
    // Real clients may use anything.
    const bool is_served =
        scenario.clients.empty() || std::ranges::any_of(scenario.clients, &Client::is_real);
    const bool has_groups = std::ranges::any_of(scenario.clients, [](const Client& client) {
        return client.consumer && !client.consumer->group().empty();
    });
    if (is_served || has_groups)
        remark_on_internal_topic(view, use_by_groups, cluster, diagnostics);
    if (is_served || has_transactions(scenario))
        remark_on_internal_topic(view, use_by_transactions, cluster, diagnostics);
    if (has_share_consumers(scenario) ||
        (is_served && cluster.fixes.release() >= core::share_groups_release))
        remark_on_internal_topic(view, use_by_share_groups, cluster, diagnostics);
}

bool can_coordinate_groups(const Cluster& cluster) { return is_writable(use_by_groups, cluster); }

bool can_coordinate_share_groups(const Cluster& cluster) {
    return is_writable(use_by_share_groups, cluster);
}

bool can_coordinate_transactions(const Cluster& cluster) {
    return is_writable(use_by_transactions, cluster);
}

}  // namespace brokerscope::sim::scenario
