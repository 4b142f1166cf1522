#include "sim/crash_test/trial/membership.h"

#include "core/metadata/record_values.h"
#include "core/protocol/admin/incremental_alter_configs.h"
#include "core/protocol/groups/heartbeat.h"
#include "core/protocol/groups/sync_group.h"
#include "core/protocol/share/share_group.h"
#include "core/protocol/share/share_offsets.h"
#include "sim/serve/control/own_request.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>

namespace brokerscope::sim::crash_test {

namespace {

/// A member can need two heartbeats, 5 s apart, to get its partitions.
constexpr Seconds share_assignment_wait = 11;

/// One that keeps the sender of a Heartbeat or a SyncGroup request in its group. The heartbeats of
/// KIP-848 cannot be repeated for a member, because their responses bring an assignment only once.
core::Bytes heartbeat_like(core::ApiKey api, const core::SharedBytes& frame) {
    const auto like = [](const auto& request) {
        if (!request) return core::Bytes();
        return core::encode_request(
            {core::ApiKey::heartbeat, 3, 1, std::string(own_client_id)},
            core::HeartbeatRequest{request->body.group_id, request->body.generation_id,
                                   request->body.member_id, request->body.group_instance_id});
    };
    if (api == core::ApiKey::heartbeat)
        return like(core::decode_request<core::HeartbeatRequest>(frame));
    if (api == core::ApiKey::sync_group)
        return like(core::decode_request<core::SyncGroupRequest>(frame));
    return {};
}

/// How far time may run ahead after a heartbeat of KIP-848 or of a share group, so that the next
/// one still comes well within the session. `kind` is `consumer` or `share`.
core::Duration session_slack(const scenario::Cluster& cluster, const std::string& group,
                             std::string_view kind) {
    const auto own = cluster.groups.find(group);
    std::int64_t slack_ms = INT32_MAX;
    for (const scenario::Broker& broker : cluster.brokers) {
        const auto setting = [&](std::string_view suffix, std::int64_t ms) {
            const auto read = [&](const scenario::Settings& settings, const std::string& name) {
                if (const auto set = settings.find(name); set != settings.end())
                    std::from_chars(set->second.data(), set->second.data() + set->second.size(),
                                    ms);
            };
            read(broker.config, fmt::format("group.{}.{}", kind, suffix));
            if (own != cluster.groups.end()) read(own->second, fmt::format("{}.{}", kind, suffix));
            return ms;
        };
        slack_ms = std::min(slack_ms, setting("session.timeout.ms", 45'000) -
                                          setting("heartbeat.interval.ms", 5'000));
    }
    return core::milliseconds(slack_ms * 3 / 4);
}

}  // namespace

bool is_heartbeat(core::ApiKey api) {
    return api == core::ApiKey::heartbeat || api == core::ApiKey::consumer_group_heartbeat ||
           api == core::ApiKey::share_group_heartbeat;
}

bool may_wait_for_group(core::ApiKey api) {
    return api == core::ApiKey::join_group || api == core::ApiKey::sync_group;
}

void Membership::note_membership(Instance& instance, const ClientRequest& request,
                                 const GuestInput& input) {
    Life& life = instance.life;
    const bool is_of_member = is_heartbeat(request.api) || may_wait_for_group(request.api);
    if (!request.group.empty()) {
        trial_.outcome.groups.insert(request.group);
        life.groups.insert(request.group);
    }
    if (request.joins || request.leaves)
        for (auto& [key, member] : life.members)
            if (member.link == input.link) member.heard_at = 0;
    if (!request.member.empty() && !request.leaves && is_of_member) {
        Member& member = life.members[{request.group, request.member}];
        member = {clock_now(), input.link, heartbeat_like(request.api, input.frame)};
        const bool is_shared = request.api == core::ApiKey::share_group_heartbeat;
        if (is_shared || request.api == core::ApiKey::consumer_group_heartbeat)
            member.safe_until = trial_.server.run().now() +
                                session_slack(trial_.spec.scenario.cluster, request.group,
                                              is_shared ? "share" : "consumer");
    }
    if (is_heartbeat(request.api)) ++heartbeats_[request.group];
    if (request.joins) {
        last_joins_[instance.service] = {input.frame, request.group, 0};
        note_rejoined();
    }
    for (auto& [service, join] : last_joins_)
        if (join.group == request.group && is_of_member)
            join.broker = trial_.server.switchboard().broker_of(input.link);
    if (request.api == core::ApiKey::share_group_heartbeat && request.joins)
        prepare_share_group(input);
}

/// A share group starts at the end by default, and its consumers cannot change that. Unless the
/// scenario decides, it starts at the beginning, as if an administrator had prepared it.
void Membership::prepare_share_group(const GuestInput& join) {
    const auto request = core::decode_request<core::ShareGroupHeartbeatRequest>(join.frame);
    if (!request) return;
    await_rejoin(share_assignment_wait);
    const std::string& group = request->body.group_id;
    const auto own = trial_.spec.scenario.cluster.groups.find(group);
    const std::string policy = "share.auto.offset.reset";
    if (!trial_.outcome.share_groups.insert(group).second ||
        (own != trial_.spec.scenario.cluster.groups.end() && own->second.contains(policy)))
        return;
    const std::size_t coordinator = trial_.server.switchboard().broker_of(join.link);
    core::IncrementalAlterConfigsRequest configure{
        .resources = {{.resource_type = core::group_resource, .resource_name = group}}};
    configure.resources.front().configs.push_back({.name = policy, .value = "earliest"});
    (void)ask_broker(trial_.server, coordinator, configure, 1);

    // With initialized partitions, the first heartbeat gets an assignment.
    core::AlterShareGroupOffsetsRequest initialize{group};
    const scenario::Scenario whole = trial_.server.run().whole_scenario();
    for (const std::string& name :
         request->body.subscribed_topic_names.value_or(std::vector<std::string>{})) {
        const scenario::Topic* topic = whole.topic(name);
        initialize.topics.push_back({name});
        for (std::int32_t i = 0; topic != nullptr && i < topic->partitions; ++i)
            initialize.topics.back().partitions.push_back({i, -1});
    }
    (void)ask_broker(trial_.server, coordinator, initialize, 0);
}

const Join* Membership::last_join(const std::string& service) const {
    const auto found = last_joins_.find(service);
    return found == last_joins_.end() ? nullptr : &found->second;
}

std::vector<const Member*> Membership::live_members() const {
    // Longer than the default of group.consumer.max.heartbeat.interval.ms.
    constexpr Seconds silence_max = 16;
    std::vector<const Member*> members;
    for (const Instance& instance : instances_)
        for (const auto& [key, member] : instance.life.members)
            if (!instance.life.is_paused && member.heard_at > clock_now() - silence_max)
                members.push_back(&member);
    return members;
}

/// Nobody waits in real time for the session timeout or the transaction timeout.
void Membership::expire(const Life& life) {
    for (const auto& [key, member] : life.members)
        if (trial_.groups.group(key.first).members.contains(key.second))
            trial_.act({{"do", {{"expire", {{"group", key.first}, {"member", key.second}}}}}});
    for (const std::string& id : life.transactions)
        if (trial_.groups.open_transactions().contains(id))
            trial_.act({{"do", {{"expire", {{"transaction", id}}}}}});
}

}  // namespace brokerscope::sim::crash_test
