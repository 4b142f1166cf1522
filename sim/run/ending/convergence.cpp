#include "sim/run/ending/convergence.h"

#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/still_impaired.h"
#include "sim/judge/guarantee/terms.h"
#include "sim/scenario/settings/role_settings.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

/// A replica on a replaced disk cannot be elected when its broker is unfenced. Without the periodic
/// election, nothing tries again (ReplicationControlManager.LeaderAcceptor).
std::optional<trace::Name> topic_left_without_leader(const scenario::Scenario& scenario,
                                                     const Invariants& invariants) {
    constexpr std::string_view name = "auto.leader.rebalance.enable";
    const scenario::Settings& config = scenario::settings_deciding(scenario.cluster, name);
    const auto setting = config.find(name);
    if (setting == config.end() || setting->second != "false") return std::nullopt;
    const Incidents& incidents = invariants.circumstances().incidents;
    for (const trace::Partition partition : incidents.leaderships | std::views::keys) {
        const bool was_wiped = std::ranges::any_of(incidents.wiped, [&](const auto& wipe) {
            return invariants.storage_of(partition, wipe.first).has_value();
        });
        if (was_wiped && !invariants.leader_of(partition)) return partition.topic;
    }
    return std::nullopt;
}

/// The setting that keeps a cluster from recovering in the time that a run allows, if there is one.
/// Recovery waits for several of these timers in a row.
std::optional<std::string> timer_too_slow(const scenario::Settings& config) {
    if (number_or(config, "broker.heartbeat.interval.ms", 2'000) >=
        number_or(config, "broker.session.timeout.ms", 9'000))
        return "broker.heartbeat.interval.ms";
    constexpr core::Duration longest = settle_limit / 5;
    for (const auto& [name, value] : config)
        for (const std::string_view family : {"broker.", "controller.quorum.", "replica."})
            if (name.starts_with(family) && name.ends_with(".ms") && !name.contains("checkpoint") &&
                core::milliseconds(number_or(config, name, 0)) > longest)
                return name;
    return std::nullopt;
}

std::optional<std::string> timer_too_slow(const scenario::Cluster& cluster) {
    for (const scenario::Broker& broker : cluster.brokers)
        if (auto name = timer_too_slow(broker.config)) return name;
    return timer_too_slow(cluster.controller_config.value_or(cluster.config));
}

Invariants::Throttle throttle_of(const scenario::Scenario& scenario,
                                 const trace::NameTable& names) {
    Invariants::Throttle throttle;
    const auto add = [&](const std::string& topic) {
        if (const trace::Name* name = names.find(topic)) throttle.topics.insert(*name);
    };
    const auto note = [&](const std::string& topic, const scenario::Settings& config) {
        for (const auto& [key, value] : config) {
            if (key.ends_with(".replication.throttled.rate"))
                throttle.rate = std::min(throttle.rate, number_or(config, key, INT64_MAX));
            if (key.ends_with(".replication.throttled.replicas") && !value.empty()) add(topic);
        }
    };
    for (const scenario::Topic& topic : scenario.cluster.topics) note(topic.name, topic.config);
    for (const scenario::Fault& fault : scenario.faults)
        may_be(fault.action, [&](const scenario::Action& action) {
            if (const auto* change = std::get_if<scenario::SetConfig>(&action.what))
                note(change->topic, change->config);
            if (const auto* move = std::get_if<scenario::Reassign>(&action.what);
                move != nullptr && move->throttle) {
                throttle.rate = std::min(throttle.rate, *move->throttle);
                add(move->partition.topic);
            }
            return false;
        });
    return throttle;
}

}  // namespace

void judge_convergence(const scenario::Scenario& scenario, const Impairments& impairments,
                       const trace::NameTable& names, trace::EventId audit, core::Instant time,
                       Invariants& invariants) {
    const auto is_server = [&](trace::Name node) {
        const std::string_view name = names.text(node);
        return scenario.client(name) == nullptr && scenario.service(name) == nullptr;
    };
    std::optional<trace::Name> impaired;
    for (const auto& [from, to] : impairments.links)
        if (is_server(from) && is_server(to)) impaired = from;
    for (const trace::Name node : impairments.degraded)
        if (is_server(node)) impaired = node;
    // Controllers that are down excuse nothing while a majority of them runs.
    const auto& controllers = scenario.cluster.controllers;
    const auto is_voter = [&](trace::Name node) {
        return std::ranges::count(controllers, names.text(node), &scenario::Controller::id) > 0;
    };
    const bool has_quorum =
        std::ranges::count_if(impairments.down, is_voter) * 2 < std::ssize(controllers);
    for (const trace::Name node : impairments.down)
        if (is_voter(node) ? !has_quorum : is_server(node)) impaired = node;
    const bool had_time = scenario.settle == scenario::Settle::all;
    if (const auto topic = topic_left_without_leader(scenario, invariants); topic && !impaired)
        return invariants.leave_unjudged(Invariant::conv,
                                         {.because = std::string(because::no_election_after_wipe),
                                          .subject = std::string(names.text(*topic))});
    if (const auto timer = timer_too_slow(scenario.cluster);
        timer && !impaired && !invariants.replicas_are_equal())
        return invariants.leave_unjudged(
            Invariant::conv, {.because = std::string(because::slow_recovery), .subject = *timer});
    if (had_time && !impaired)
        return invariants.judge_convergence(audit, time, throttle_of(scenario, names));
    if (!impaired && invariants.replicas_are_equal()) return;
    const std::string_view node = impaired ? names.text(*impaired) : "";
    invariants.leave_unjudged(
        Invariant::conv, {.because = std::string(had_time ? because::still_impaired(scenario, node)
                                                          : because::ends_unsettled),
                          .subject = std::string(node)});
}

bool awaits_truncation(const scenario::Scenario& scenario, const Invariants& invariants) {
    return !scenario.cluster.fixes.is_behind() && !invariants.divergences().empty();
}

bool excuse_leaderless(const core::MetadataImage& image, bool settings_can_change,
                       Invariants& invariants) {
    for (const auto& [id, topic] : image.topics())
        for (const core::PartitionRegistration& partition : topic.partitions) {
            // A removed replica in the ELR cannot lead, but blocks the last known leader.
            if (!partition.isr.empty() ||
                core::without_all(partition.elr, partition.replicas) != partition.elr)
                continue;
            const bool is_cleared = partition.elr.empty() && partition.last_known_elr.empty();
            if (is_cleared ? !settings_can_change
                           : partition.elr.empty() &&
                                 std::ranges::count(partition.replicas,
                                                    partition.last_known_elr.front()) > 0)
                continue;
            invariants.leave_unjudged(
                Invariant::conv, {.because = std::string(is_cleared ? because::elr_cleared
                                                                    : because::last_leader_removed),
                                  .subject = topic.name});
            return true;
        }
    return false;
}

}  // namespace brokerscope::sim
