#include "core/group/group_coordinator.h"
#include "core/protocol/error_response.h"

#include <utility>

namespace brokerscope::core {

void GroupCoordinator::on_role(Partition& partition) { shards_.on_role(context_, partition); }

void GroupCoordinator::on_watermark(Partition& partition) { shards_.on_watermark(partition); }

void GroupCoordinator::on_topic_deleted(std::string_view topic) {
    for (const auto& [partition, shard] : shards_)
        if (!shard->is_loading()) shard->forget_topic(topic);
}

std::int32_t GroupCoordinator::partition_of(std::string_view group) const {
    return shards_.partition_of(group);
}

std::expected<GroupShard*, ErrorCode> GroupCoordinator::shard_of(std::string_view group) const {
    if (group.empty()) return std::unexpected(ErrorCode::invalid_group_id);
    return shards_.find(group);
}

void GroupCoordinator::join(const JoinGroupRequest& request, const Caller& caller,
                            Reply<JoinGroupResponse> reply) {
    const auto shard = shard_of(request.group_id);
    const Duration session = milliseconds(request.session_timeout_ms);
    ErrorCode error = shard ? ErrorCode::none : shard.error();
    if (error != ErrorCode::invalid_group_id && (session < context_.config.min_session_timeout ||
                                                 session > context_.config.max_session_timeout))
        error = ErrorCode::invalid_session_timeout;
    if (error == ErrorCode::none)
        (*shard)->join(request, caller, std::move(reply));
    else if (error == ErrorCode::invalid_group_id || error == ErrorCode::invalid_session_timeout)
        reply({.error_code = error, .member_id = request.member_id});
    else
        reply({.error_code = error});
}

void GroupCoordinator::sync(const SyncGroupRequest& request, Reply<SyncGroupResponse> reply) {
    if (const auto shard = shard_of(request.group_id))
        (*shard)->sync(request, std::move(reply));
    else
        reply({.error_code = shard.error()});
}

void GroupCoordinator::heartbeat(const HeartbeatRequest& request, Reply<HeartbeatResponse> reply) {
    const auto shard = shard_of(request.group_id);
    if (shard)
        (*shard)->heartbeat(request, std::move(reply));
    else
        // Nobody is sent away while we read: sessions begin when we are done.
        reply({.error_code = shard.error() == ErrorCode::coordinator_load_in_progress
                                 ? ErrorCode::none
                                 : shard.error()});
}

void GroupCoordinator::leave(const LeaveGroupRequest& request, Reply<LeaveGroupResponse> reply) {
    if (const auto shard = shard_of(request.group_id))
        (*shard)->leave(request, std::move(reply));
    else
        reply({.error_code = shard.error()});
}

void GroupCoordinator::heartbeat(const ConsumerGroupHeartbeatRequest& request, const Caller& caller,
                                 Reply<ConsumerGroupHeartbeatResponse> reply) {
    const ErrorCode error = ConsumerGroup::check(request, caller.version, context_.config);
    if (error == ErrorCode::invalid_request)
        return reply({.error_code = error,
                      .error_message = ConsumerGroup::why_invalid(request, caller.version)});
    if (error != ErrorCode::none) return reply({.error_code = error});
    if (const auto shard = shard_of(request.group_id))
        (*shard)->heartbeat(request, caller, std::move(reply));
    else
        reply({.error_code = shard.error()});
}

void GroupCoordinator::commit(const OffsetCommitRequest& request, const Caller& caller,
                              Reply<OffsetCommitResponse> reply) {
    if (const auto shard = shards_.find(request.group_id))
        (*shard)->commit(request, caller, std::move(reply));
    else
        reply(failed_response(request, shard.error()));
}

std::int32_t GroupCoordinator::expire(std::string_view group, std::string_view who) {
    const auto shard = shard_of(group);
    return shard ? (*shard)->expire(group, who) : 0;
}

void GroupCoordinator::commit_in(const CommitTransaction& transaction,
                                 const OffsetCommitRequest& request, const Caller& caller,
                                 const Reply<OffsetCommitResponse>& reply) {
    if (const auto shard = shard_of(request.group_id))
        (*shard)->commit_in(transaction, request, caller, reply);
    else
        reply(failed_response(request, shard.error()));
}

void GroupCoordinator::end_transaction(std::int32_t partition, const TxnMarker& marker,
                                       std::int16_t transaction_version,
                                       const CoordinatorLog::OnStored& reply) {
    if (const auto shard = shards_.at(partition))
        (*shard)->end_transaction(marker, transaction_version, reply);
    else
        reply(shard.error());
}

void GroupCoordinator::fetch(const OffsetFetchRequest::OffsetFetchRequestGroup& request,
                             bool require_stable,
                             Reply<OffsetFetchResponse::OffsetFetchResponseGroup> reply) {
    if (const auto shard = shards_.find(request.group_id))
        (*shard)->fetch(request, require_stable, std::move(reply));
    else
        reply({.group_id = request.group_id, .error_code = shard.error()});
}

void GroupCoordinator::forget_offsets(const OffsetDeleteRequest& request,
                                      Reply<OffsetDeleteResponse> reply) {
    if (const auto shard = shard_of(request.group_id))
        (*shard)->forget_offsets(request, std::move(reply));
    else
        reply({.error_code = shard.error()});
}

void GroupCoordinator::remove(const std::string& group,
                              Reply<DeleteGroupsResponse::DeletableGroupResult> reply) {
    if (const auto shard = shards_.find(group))
        (*shard)->remove(group, std::move(reply));
    else
        reply({group, shard.error()});
}

ListGroupsResponse GroupCoordinator::list(const ListGroupsRequest& request) const {
    ListGroupsResponse response;
    for (const auto& [partition, shard] : shards_) {
        if (shard->is_loading()) return {.error_code = ErrorCode::coordinator_load_in_progress};
        shard->list(request, response);
    }
    return response;
}

ConsumerGroupDescribeResponse::DescribedGroup GroupCoordinator::describe_consumers(
    const std::string& group) const {
    const auto shard = shard_of(group);
    if (shard) return (*shard)->describe_consumers(group);
    return {.error_code = shard.error(), .group_id = group};
}

DescribeGroupsResponse::DescribedGroup GroupCoordinator::describe(const std::string& group,
                                                                  std::int16_t version) const {
    const auto shard = shards_.find(group);
    if (shard) return (*shard)->describe(group, version);
    return {.error_code = shard.error(), .group_id = group};
}

std::expected<ShareGroups*, ErrorCode> GroupCoordinator::share_groups_for(
    std::string_view group) const {
    const auto shard = shard_of(group);
    if (!shard) return std::unexpected(shard.error());
    if (ShareGroups* groups = (*shard)->share_groups_for(group)) return groups;
    return std::unexpected(ErrorCode::group_id_not_found);
}

}  // namespace brokerscope::core
