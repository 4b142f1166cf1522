// A program's share consumers. See trial.h.
#include "core/metadata/record_values.h"
#include "core/protocol/admin/incremental_alter_configs.h"
#include "core/protocol/share/share_group.h"
#include "core/protocol/share/share_offsets.h"
#include "sim/crash_test/trial/trial.h"
#include "sim/serve/control/own_request.h"

namespace brokerscope::sim::crash_test {

namespace {

/// A member can need two heartbeats, 5 s apart, to get its partitions.
constexpr Seconds share_assignment_wait = 11;

}  // namespace

/// A share group starts at the end by default, and its consumers cannot change that. Unless the
/// scenario decides, it starts at the beginning, as if an administrator had prepared it.
void Trial::prepare_share_group(const GuestInput& join) {
    const auto request = core::decode_request<core::ShareGroupHeartbeatRequest>(join.frame);
    if (!request) return;
    awaits_rejoin_until_ = clock_now() + share_assignment_wait;
    const std::string& group = request->body.group_id;
    const auto own = spec_.scenario.cluster.groups.find(group);
    const std::string policy = "share.auto.offset.reset";
    if (!outcome_.share_groups.insert(group).second ||
        (own != spec_.scenario.cluster.groups.end() && own->second.contains(policy)))
        return;
    const std::size_t coordinator = server_.switchboard().broker_of(join.link);
    core::IncrementalAlterConfigsRequest configure{
        .resources = {{.resource_type = core::group_resource, .resource_name = group}}};
    configure.resources.front().configs.push_back({.name = policy, .value = "earliest"});
    (void)ask_broker(server_, coordinator, configure, 1);

    // With initialized partitions, the first heartbeat gets an assignment.
    core::AlterShareGroupOffsetsRequest initialize{group};
    const scenario::Scenario whole = server_.run().whole_scenario();
    for (const std::string& name :
         request->body.subscribed_topic_names.value_or(std::vector<std::string>{})) {
        const scenario::Topic* topic = whole.topic(name);
        initialize.topics.push_back({name});
        for (std::int32_t i = 0; topic != nullptr && i < topic->partitions; ++i)
            initialize.topics.back().partitions.push_back({i, -1});
    }
    (void)ask_broker(server_, coordinator, initialize, 0);
}

/// A ShareFetch has no offsets, and names a partition only when it adds or acknowledges it.
/// Returns true if the group has not finished those partitions.
bool Trial::note_share_fetch(Instance& instance, const ClientRequest& request) {
    awaits_rejoin_until_ = 0;
    bool finds_records = false;
    for (const auto& [partition, last] : request.partitions) {
        instance.life.positions.try_emplace(partition, core::Offset{0});
        if (fetched_.insert(partition).second)
            note_start_offset(instance, partition, core::Offset{0});
        finds_records |= !groups_.has_committed_all(request.group, partition);
    }
    if (finds_records) note_records(instance);
    return finds_records;
}

}  // namespace brokerscope::sim::crash_test
