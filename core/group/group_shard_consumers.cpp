// KIP-848 groups, and how a group changes its protocol. An empty group takes the protocol of its
// next member. A group with members is converted as group.consumer.migration.policy allows.
#include "core/group/group_shard.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

/// Makes room for a classic group; false if the KIP-848 group `id` could not be deleted.
bool GroupShard::replace_consumers(const std::string& id) {
    const ConsumerGroup* const group = consumer_groups_.find(id);
    if (group == nullptr) return true;
    return group->state().members.empty() && forget(group->forget()) == ErrorCode::none;
}

/// Prepares for a KIP-848 group: deletes an empty classic group, or readies one with members for
/// its upgrade. The committed offsets stay.
ErrorCode GroupShard::replace_classic(const std::string& id) {
    const auto found = groups_.find(id);
    if (found == groups_.end()) return ErrorCode::none;
    Known& known = found->second;
    if (known.group.is_empty()) {
        const GroupRecord forgotten{GroupMetadataKey{id}, {}};
        return forget(std::span(&forgotten, 1));
    }
    const ErrorCode error = ConsumerGroup::check_upgrade(known.group, context_.config);
    if (error != ErrorCode::none) return error;
    // Kafka does this even if the upgrade then fails.
    GroupTurn turn = this->turn();
    known.group.interrupt(ErrorCode::rebalance_in_progress, turn);
    settle(known, turn);
    return ErrorCode::none;
}

void GroupShard::on_downgrade(ClassicGroup group, const ConsumerGroup::Downgrade& how) {
    const std::string id = group.id();
    Known& known = groups_.emplace(id, Known{std::move(group), next_life_++}).first->second;
    GroupTurn turn = this->turn();
    known.group.resume(turn);
    if (how.rebalance) known.group.rebalance(*how.rebalance, how.client, turn);
    settle(known, turn);
}

std::string GroupShard::random_member_id() {
    Uuid id;
    for (std::uint8_t& byte : id.bytes) byte = static_cast<std::uint8_t>(member_ids_.next());
    return to_string(id);
}

void GroupShard::heartbeat(const ConsumerGroupHeartbeatRequest& request, const Caller& caller,
                           Reply<ConsumerGroupHeartbeatResponse> reply) {
    if (share_groups_.find(request.group_id) != nullptr)
        return reply({.error_code = ErrorCode::group_id_not_found});
    ErrorCode error = ErrorCode::none;
    if (request.member_epoch == 0)
        error = replace_classic(request.group_id);
    else if (groups_.contains(request.group_id))
        error = ErrorCode::group_id_not_found;
    if (error != ErrorCode::none) return reply({.error_code = error});
    const auto classic = groups_.find(request.group_id);
    const bool upgrades = classic != groups_.end();
    consumer_groups_.heartbeat(request, caller, request.member_id.empty() ? random_member_id() : "",
                               std::move(reply), upgrades ? &classic->second.group : nullptr);
    if (upgrades && consumer_groups_.find(request.group_id) != nullptr) groups_.erase(classic);
    arm(consumer_groups_.due());
    finish();
}

ConsumerGroupDescribeResponse::DescribedGroup GroupShard::describe_consumers(
    const std::string& id) const {
    const ConsumerGroup* const group = consumer_groups_.find(id);
    if (group != nullptr) return group->describe();
    const char* const why = groups_.contains(id) ? " is not a consumer group." : " not found.";
    return {.error_code = ErrorCode::group_id_not_found,
            .error_message = "Group " + id + why,
            .group_id = id};
}

/// Returns whether the group keeps no offset any more.
bool GroupShard::expire_offsets(const ConsumerGroup& group,
                                std::vector<GroupRecord>& forgotten) const {
    const std::int64_t now = context_.env.clock().wall().value;
    const std::int64_t retention = context_.config.offsets_retention.ns / milliseconds(1).ns;
    bool all = true;
    offsets_.for_each(
        group.id(), OffsetView::latest,
        [&](std::string_view topic, std::int32_t partition, const OffsetCommitValue& value) {
            const bool is_old = value.expire_timestamp >= 0
                                    ? now >= value.expire_timestamp
                                    : now - value.commit_timestamp >= retention;
            if (group.is_subscribed_to(topic) || !is_old ||
                pending_.has(group.id(), topic, partition))
                all = false;
            else
                forgotten.push_back(
                    {OffsetCommitKey{group.id(), std::string(topic), partition}, {}});
        });
    return all;
}

}  // namespace brokerscope::core
