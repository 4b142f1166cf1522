// Groups of the protocol of KIP-848 beside those of the classic one. A group speaks one of them as
// long as it has members; an empty one changes with the first member that comes.
#include "core/group/group_shard.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

/// Makes room for a classic group; false if `id` has members of the other protocol.
bool GroupShard::replace_consumers(const std::string& id) {
    const ConsumerGroup* const group = consumer_groups_.find(id);
    if (group == nullptr) return true;
    return group->state().members.empty() && forget(group->forget()) == ErrorCode::none;
}

/// Makes room for a group of KIP-848. Its committed offsets stay.
ErrorCode GroupShard::replace_classic(const std::string& id) {
    const auto found = groups_.find(id);
    if (found == groups_.end()) return ErrorCode::none;
    if (!found->second.group.is_empty()) return ErrorCode::group_id_not_found;
    const GroupRecord forgotten{GroupMetadataKey{id}, {}};
    return forget(std::span(&forgotten, 1));
}

void GroupShard::heartbeat(const ConsumerGroupHeartbeatRequest& request, const Caller& caller,
                           Reply<ConsumerGroupHeartbeatResponse> reply) {
    ErrorCode error = ErrorCode::none;
    if (request.member_epoch == 0)
        error = replace_classic(request.group_id);
    else if (groups_.contains(request.group_id))
        error = ErrorCode::group_id_not_found;
    if (error != ErrorCode::none) return reply({.error_code = error});
    std::string member_id;
    if (request.member_id.empty()) {
        Uuid id;
        for (std::uint8_t& byte : id.bytes) byte = static_cast<std::uint8_t>(member_ids_.next());
        member_id = to_string(id);
    }
    consumer_groups_.heartbeat(request, caller, std::move(member_id), std::move(reply));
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
            if (group.is_subscribed_to(topic) || !is_old)
                all = false;
            else
                forgotten.push_back(
                    {OffsetCommitKey{group.id(), std::string(topic), partition}, {}});
        });
    return all;
}

}  // namespace brokerscope::core
