// Members of the classic protocol in a KIP-848 group (classicGroupJoinToConsumerGroup and its
// siblings in GroupMetadataManager.java). The coordinator assigns their partitions, so none of them
// is the leader. A member's generation is its epoch, and each JoinGroup takes it one step further.

#include "core/base/assert.h"
#include "core/group/consumer/consumer_group.h"
#include "core/group/consumer/consumer_group_draft.h"

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr std::string_view consumer_protocol_type = "consumer";

/// Pre: it is a classic member.
const ClassicMemberMetadata& classic_part(const ConsumerGroupMember& member) {
    if (const auto& classic = member.metadata.classic_member_metadata) return *classic;
    UNREACHABLE("only a classic member has classic metadata");
}

/// The one that the coordinator uses with this member.
ClassicMemberMetadata::ClassicProtocol first_protocol(const ConsumerGroupMember& member) {
    const auto& protocols = classic_part(member).supported_protocols;
    return protocols.empty() ? ClassicMemberMetadata::ClassicProtocol{} : protocols.front();
}

}  // namespace

void ConsumerGroup::take_classic(const ClassicMember& member,
                                 const ConsumerProtocolSubscription& subscription,
                                 ConsumerGroupMemberMetadataValue& metadata) {
    const auto in_ms = [](Duration time) {
        return static_cast<std::int32_t>(time.ns / milliseconds(1).ns);
    };
    if (member.instance_id) metadata.instance_id = member.instance_id;
    if (!subscription.rack_id.value_or("").empty()) metadata.rack_id = subscription.rack_id;
    metadata.client_id = member.client();
    metadata.rebalance_timeout_ms = in_ms(member.rebalance_timeout);
    const std::set<std::string> topics(subscription.topics.begin(), subscription.topics.end());
    metadata.subscribed_topic_names.assign(topics.begin(), topics.end());
    metadata.subscribed_topic_regex.reset();
    ClassicMemberMetadata classic{.session_timeout_ms = in_ms(member.session_timeout)};
    for (const auto& protocol : member.protocols)
        classic.supported_protocols.push_back({protocol.name, protocol.metadata});
    metadata.classic_member_metadata = std::move(classic);
}

AssignedPartitions ConsumerGroup::by_topic_id(const std::vector<TopicPartitions>& topics) const {
    AssignedPartitions partitions;
    for (const TopicPartitions& topic : topics)
        if (const auto known = topics_.find(topic.topic); known && !topic.partitions.empty())
            partitions[known->id].insert(topic.partitions.begin(), topic.partitions.end());
    return partitions;
}

SharedBytes ConsumerGroup::classic_assignment(const ConsumerGroupMember& member,
                                              const AssignedPartitions& partitions) const {
    ConsumerProtocolAssignment assignment;
    for (const auto& [id, indexes] : partitions)
        if (std::string topic = topics_.name_of(id); !topic.empty())
            assignment.assigned_partitions.push_back(
                {std::move(topic), {indexes.begin(), indexes.end()}});
    const SharedBytes subscription = first_protocol(member).metadata;
    std::int16_t version = 0;
    if (subscription.size() >= sizeof version)
        version = load_big_endian<std::int16_t>(subscription.view().data());
    return SharedBytes(encode_assignment(
        assignment, std::clamp<std::int16_t>(version, 0, ConsumerProtocolAssignment::version_max)));
}

/// Does every classic member support one of the request's protocols?
bool ConsumerGroup::supports(const JoinGroupRequest& request) const {
    const auto is_common = [&](const JoinGroupRequest::JoinGroupRequestProtocol& wanted) {
        return std::ranges::all_of(state_.members, [&](const auto& member) {
            return !member.second.is_classic() ||
                   std::ranges::any_of(classic_part(member.second).supported_protocols,
                                       [&](const auto& own) { return own.name == wanted.name; });
        });
    };
    return request.protocol_type == consumer_protocol_type &&
           std::ranges::any_of(request.protocols, is_common);
}

ErrorCode ConsumerGroup::check_classic_join(const JoinQuestion& question,
                                            const std::string& member) const {
    const JoinGroupRequest& request = question.body;
    if (is_full_for(member)) return ErrorCode::group_max_size_reached;
    if (!supports(request)) return ErrorCode::inconsistent_group_protocol;
    constexpr std::int16_t first_with_known_id = 4;  // KIP-394
    if (request.member_id.empty())
        return request.group_instance_id || question.version < first_with_known_id
                   ? ErrorCode::none
                   : ErrorCode::member_id_required;
    if (!request.group_instance_id) return ErrorCode::none;
    const auto known = identify(member, request.group_instance_id);
    return known ? ErrorCode::none : known.error();
}

ConsumerGroup::Turn ConsumerGroup::classic_join(const JoinQuestion& question, Instant now,
                                                JoinGroupResponse& response, WallTime wall) {
    const JoinGroupRequest& request = question.body;
    const std::string id = request.member_id.empty() ? question.new_member_id : request.member_id;
    response.error_code = check_classic_join(question, id);
    if (response.error_code == ErrorCode::member_id_required) response.member_id = id;
    if (response.error_code != ErrorCode::none) return {};
    const auto subscription = decode_subscription(request.protocols.front().metadata);
    if (!subscription) {
        // GroupMetadataManager.deserializeSubscription
        const Release release = fixes_.release();
        const bool names_cause = release >= Release{4, 3, 2} || release == Release{4, 2, 2};
        response.error_code =
            names_cause ? ErrorCode::inconsistent_group_protocol : ErrorCode::unknown_server_error;
        return {};
    }

    Draft draft{id_, state_};
    const std::string* const holder =
        request.group_instance_id ? state_.static_member(*request.group_instance_id) : nullptr;
    if (holder != nullptr && request.member_id.empty()) replace(*holder, id, draft);
    const Duration session = milliseconds(request.session_timeout_ms);
    const Duration rebalance =
        request.rebalance_timeout_ms < 0 ? session : milliseconds(request.rebalance_timeout_ms);
    ConsumerGroupMemberMetadataValue metadata = draft.metadata_of(id);
    take_classic({.instance_id = request.group_instance_id,
                  .client_id = question.client_id,
                  .session_timeout = session,
                  .rebalance_timeout = rebalance,
                  .protocols = request.protocols},
                 *subscription, metadata);
    std::optional<trace::Rebalance> change = subscribe(id, metadata, draft);

    const bool replaces_last_consumer = holder != nullptr &&
                                        !state_.members.at(*holder).is_classic() &&
                                        can_downgrade(draft.state());
    if (!replaces_last_consumer)
        update_target(question.client_id, change, wall, draft);
    else if (!change && fixes_.has(Fix::kip_1263) && state_.epoch > state_.target_epoch)
        change = trace::Rebalance::joined;  // the target is outdated
    const MemberAssignment next =
        replaces_last_consumer && change
            ? draft.state().members.at(id).assignment
            : advance(id, by_topic_id(subscription->owned_partitions), now, draft);
    if (replaces_last_consumer) downgrade(question.client_id, change, draft);

    Deadlines& deadlines = deadlines_[id];
    deadlines.session = now + session;
    deadlines.join = Instant::never();
    deadlines.sync = now + rebalance;
    response = {.generation_id = next.epoch,
                .protocol_type = std::string(consumer_protocol_type),
                .protocol_name = request.protocols.front().name,
                .member_id = id};
    return std::move(draft.turn);
}

std::expected<const ConsumerGroupMember*, ErrorCode> ConsumerGroup::classic_member(
    const std::string& member, const std::optional<std::string>& instance,
    std::int32_t generation) const {
    const auto id = identify(member, instance);
    if (!id) return std::unexpected(id.error());
    if (*id != member) return std::unexpected(ErrorCode::fenced_instance_id);
    const ConsumerGroupMember& known = state_.members.at(member);
    if (!known.is_classic()) return std::unexpected(ErrorCode::unknown_member_id);
    if (known.assignment.epoch != generation) return std::unexpected(ErrorCode::illegal_generation);
    return &known;
}

std::int32_t ConsumerGroup::rejoin_epoch() const {
    return fixes_.has(Fix::kip_1263) ? state_.target_epoch : state_.epoch;
}

void ConsumerGroup::await_join(const std::string& member, Instant now) {
    Instant& due = deadlines_[member].join;
    if (due == Instant::never())
        due = now + milliseconds(state_.members.at(member).metadata.rebalance_timeout_ms);
}

SyncGroupResponse ConsumerGroup::classic_sync(const SyncGroupRequest& request, Instant now) {
    const auto found =
        classic_member(request.member_id, request.group_instance_id, request.generation_id);
    if (!found) return {.error_code = found.error()};
    const ConsumerGroupMember& member = **found;
    if ((request.protocol_type && *request.protocol_type != consumer_protocol_type) ||
        (request.protocol_name && *request.protocol_name != first_protocol(member).name))
        return {.error_code = ErrorCode::inconsistent_group_protocol};
    // A member that must revoke partitions stays in its epoch, and learns of them here.
    if (rejoin_epoch() > member.assignment.epoch &&
        member.assignment.state != MemberState::unrevoked_partitions) {
        await_join(request.member_id, now);
        return {.error_code = ErrorCode::rebalance_in_progress};
    }
    Deadlines& deadlines = deadlines_[request.member_id];
    deadlines.sync = Instant::never();
    deadlines.session = now + milliseconds(classic_part(member).session_timeout_ms);
    return {.protocol_type = request.protocol_type,
            .protocol_name = request.protocol_name,
            .assignment = classic_assignment(member, member.assignment.assigned)};
}

ErrorCode ConsumerGroup::classic_heartbeat(const HeartbeatRequest& request, Instant now) {
    const auto found =
        classic_member(request.member_id, request.group_instance_id, request.generation_id);
    if (!found) return found.error();
    const MemberAssignment& assignment = (*found)->assignment;
    deadlines_[request.member_id].session =
        now + milliseconds(classic_part(**found).session_timeout_ms);
    const bool were_released =
        assignment.state == MemberState::unreleased_partitions &&
        in_both(without(state_.target_of(request.member_id), assignment.assigned), state_.held())
            .empty();
    if (assignment.epoch >= rejoin_epoch() &&
        assignment.state != MemberState::unrevoked_partitions && !were_released)
        return ErrorCode::none;
    await_join(request.member_id, now);
    return ErrorCode::rebalance_in_progress;
}

}  // namespace brokerscope::core
