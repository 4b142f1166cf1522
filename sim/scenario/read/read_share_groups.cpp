// The settings of single groups, and the rules for share consumers.
#include "core/config/broker_config.h"
#include "core/config/group_settings.h"
#include "sim/scenario/read/readers.h"
#include "sim/scenario/settings/settings.h"
#include "sim/scenario/share_groups.h"

#include <fmt/format.h>

namespace brokerscope::sim::scenario {

namespace {

core::GroupConfig group_config_of(const Cluster& cluster) {
    core::BrokerConfig config;
    for (const auto& [name, value] : cluster.config) (void)config.apply(name, value);
    return config.group;
}

void reject_if_given(const ShapedValue& where, std::string why, Diagnostics& diagnostics) {
    if (where.in_file()) diagnostics.add(where.place(), std::move(why));
}

void check_share_settings(const ShapedValue& view, const ConsumerSpec& consumer,
                          const Cluster& cluster, Diagnostics& diagnostics) {
    const core::Release release = cluster.fixes.release();
    if (release < core::share_groups_release)
        return diagnostics.add(
            view.place(),
            fmt::format(R"(share groups need Kafka 4.2 or later, but cluster.version is {}; )"
                        R"(write version: "4.2" under "cluster")",
                        to_string(release)));
    if (const auto valid = group_config_of(cluster).share.check({}, release); !valid)
        diagnostics.add(view.place(), "cluster.config: " + valid.error());
    const std::vector<core::ConfigKey> of_groups = core::share_group_keys(release);
    for (const std::string_view name : not_for_share_consumers) {
        if (!consumer.config.contains(name)) continue;
        const std::string instead = fmt::format("share.{}", name);
        diagnostics.add(
            view.place(),
            fmt::format("a share consumer cannot set {}; {}", name,
                        std::ranges::count(of_groups, instead, &core::ConfigKey::name) > 0
                            ? fmt::format("set {} in cluster.groups.{}", instead, consumer.group())
                            : "remove it"));
    }
}

void check_share_process(const ShapedValue& view, const ConsumerSpec& consumer,
                         Diagnostics& diagnostics) {
    const Process& process = consumer.process;
    const Commit& commit = process.commit;
    if (commit != Commit{} &&
        commit != Commit{.when = Commit::When::after, .every = commit.every, .async = commit.async})
        reject_if_given(view["commit"],
                        R"(a share consumer has no offsets to commit; )"
                        R"(use "auto", or "after" with only "every" and "async")",
                        diagnostics);
    if (process.on_error == OnError::park_key)
        reject_if_given(view["on.error"], R"(a share group keeps no order; use "release")",
                        diagnostics);
    if (!process.commits_on_revoke)
        reject_if_given(view["on.revoke"], "a share group revokes no partitions; remove this",
                        diagnostics);
    if (process.renew && *process.renew < core::milliseconds(1))
        reject_if_given(view["renew"], "the interval must be at least 1ms", diagnostics);
    if (process.hands_over && acknowledges_explicitly(consumer))
        reject_if_given(
            view["hands.over"],
            R"(with explicit acknowledgment, poll() throws while a record is unacknowledged; )"
            R"(use "threads" and "renew" instead)",
            diagnostics);
}

}  // namespace

void read_groups(const ShapedValue& view, Cluster& cluster, Diagnostics& diagnostics) {
    if (!view.is_map()) return;
    const core::GroupConfig limits = group_config_of(cluster);
    for (const Entry& group : view.node()->entries) {
        Settings& settings = cluster.groups[group.key];
        for (const Entry& entry : group.value.entries) {
            // The brokers' default has the same unit.
            const auto value = normalize_setting(core::ConfigRole::broker, "group." + entry.key,
                                                 entry.value.scalar);
            if (!value && entry.key.ends_with(".ms") &&
                core::find_config(core::ConfigRole::broker, "group." + entry.key) != nullptr)
                diagnostics.add(entry.value.place, value.error());
            else
                settings[entry.key] = value.value_or(entry.value.scalar);
        }
        if (const auto valid =
                core::check_group_settings(limits, settings, cluster.fixes.release());
            !valid)
            diagnostics.add(
                group.value.place,
                valid.error() +
                    (valid.error().contains("since Kafka") ? "; raise cluster.version" : ""));
    }
}

void check_share_consumer(const ShapedValue& view, const ConsumerSpec& consumer,
                          const Cluster& cluster, const std::vector<Client>& earlier,
                          Diagnostics& diagnostics) {
    const ShapedValue settings = view[settings_key(consumer)], process = view["process"];
    const auto other = std::ranges::find_if(earlier, [&](const Client& client) {
        return client.consumer && client.consumer->is_share != consumer.is_share &&
               client.consumer->group() == consumer.group();
    });
    if (other != earlier.end())
        reject_if_given(settings,
                        fmt::format("{} has this group.id too, and a group cannot mix consumers "
                                    "and share consumers; use two groups",
                                    other->family),
                        diagnostics);
    if (!consumer.is_share || !acknowledges_explicitly(consumer)) {
        const std::string why =
            R"(this requires a "share-consumer" with share.acknowledgement.mode: explicit)";
        reject_if_given(process["renew"], why, diagnostics);
        if (consumer.process.on_error == OnError::release ||
            consumer.process.on_error == OnError::reject)
            reject_if_given(process["on.error"], why, diagnostics);
        if (consumer.is_share && consumer.process.commit.every > 0)
            reject_if_given(process["commit"], why, diagnostics);
    }
    if (!consumer.is_share) return;
    check_share_settings(settings, consumer, cluster, diagnostics);
    check_share_process(process, consumer, diagnostics);
    for (const std::string_view key : {"consumer", "assign", "seek"})
        reject_if_given(
            view[key],
            fmt::format(R"("{}" cannot be combined with "share-consumer"; remove one of them)",
                        key),
            diagnostics);
    if (!view["profile"].text().starts_with("java"))
        reject_if_given(view["profile"],
                        "only Java's share consumer is modeled; remove the profile", diagnostics);
    if (consumer.output.contains("transactional.id"))
        reject_if_given(
            view["producer"],
            "an acknowledgment cannot be part of a transaction; remove transactional.id",
            diagnostics);
}

}  // namespace brokerscope::sim::scenario
