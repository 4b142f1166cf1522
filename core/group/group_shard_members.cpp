// Requests of members: join, sync, heartbeat, leave; and what administrators ask about groups.
#include "core/base/assert.h"
#include "core/group/group_shard.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// Before it, a group that does not exist is described as `Dead` (KIP-1043).
constexpr std::int16_t first_version_of_not_found = 6;

/// Kafka compares the words of a filter without regard to case.
bool equal_words(std::string_view a, std::string_view b) {
    const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; };
    return std::ranges::equal(a, b, {}, lower, lower);
}

bool passes(const std::vector<std::string>& filter, std::string_view word) {
    return filter.empty() || std::ranges::any_of(filter, [&](const std::string& wanted) {
               return equal_words(wanted, word);
           });
}

}  // namespace

void GroupShard::join(const JoinGroupRequest& request, const Caller& caller,
                      Reply<JoinGroupResponse> reply) {
    if (share_groups_.find(request.group_id) != nullptr)
        return reply(
            {.error_code = ErrorCode::inconsistent_group_protocol, .member_id = request.member_id});
    const ConsumerGroup* const consumers = consumer_groups_.find(request.group_id);
    if (consumers != nullptr && !consumers->state().members.empty()) {
        consumer_groups_.join(
            {.body = request,
             .version = caller.version,
             .client_id = caller.client_id,
             .new_member_id = request.member_id.empty() ? random_member_id() : ""},
            reply);
        arm(consumer_groups_.due());
        finish();
        return;
    }
    const auto found = groups_.find(request.group_id);
    const bool is_new = found == groups_.end();
    if (is_new && !request.member_id.empty()) {
        reply({.error_code = ErrorCode::unknown_member_id, .member_id = request.member_id});
        return;
    }
    if (!replace_consumers(request.group_id)) {
        reply(
            {.error_code = ErrorCode::inconsistent_group_protocol, .member_id = request.member_id});
        return;
    }
    Known& known = is_new ? create(request.group_id) : found->second;
    const Ticket ticket{next_ticket_++};
    joining_.emplace(ticket, std::move(reply));
    JoinQuestion question{.body = request,
                          .version = caller.version,
                          .client_id = caller.client_id,
                          .ticket = ticket};
    if (request.member_id.empty())
        question.new_member_id = new_member_id(request, caller.client_id);
    GroupTurn turn = this->turn();
    known.group.join(question, turn);
    settle(known, turn);
    if (is_new) store_creation(known);
    finish();
}

/// A group that nobody could store never was (the snapshot that Kafka goes back to).
void GroupShard::store_creation(Known& known) {
    const std::string id = known.group.id();
    const GroupRecord record{
        GroupMetadataKey{id},
        GroupMetadataValue{.current_state_timestamp = known.group.state_since().value}};
    const auto written = log_.append(std::span(&record, 1), [](ErrorCode) {});
    if (written) return;
    GroupTurn turn = this->turn();
    known.group.dissolve(written.error(), turn);
    settle(known, turn);
    groups_.erase(id);
}

void GroupShard::sync(const SyncGroupRequest& request, Reply<SyncGroupResponse> reply) {
    if (consumer_groups_.find(request.group_id) != nullptr) {
        SyncGroupResponse response = consumer_groups_.sync(request);
        arm(consumer_groups_.due());
        if (response.error_code != ErrorCode::none) return reply(response);
        log_.when_stored([response = std::move(response),
                          reply = std::move(reply)](ErrorCode stored) {
            reply(stored == ErrorCode::none ? response : SyncGroupResponse{.error_code = stored});
        });
        return;
    }
    const auto found = groups_.find(request.group_id);
    if (found == groups_.end()) {
        reply({.error_code = ErrorCode::unknown_member_id});
        return;
    }
    const Ticket ticket{next_ticket_++};
    syncing_.emplace(ticket, std::move(reply));
    GroupTurn turn = this->turn();
    found->second.group.sync(request, ticket, turn);
    settle(found->second, turn);
    finish();
}

void GroupShard::heartbeat(const HeartbeatRequest& request, Reply<HeartbeatResponse> reply) {
    const auto found = groups_.find(request.group_id);
    ErrorCode error = ErrorCode::unknown_member_id;
    if (found != groups_.end()) {
        error = found->second.group.heartbeat(request.member_id, request.group_instance_id,
                                              request.generation_id, context_.env.clock().now());
    } else if (consumer_groups_.find(request.group_id) != nullptr) {
        error = consumer_groups_.heartbeat(request);
        arm(consumer_groups_.due());
    }
    if (error != ErrorCode::none && error != ErrorCode::rebalance_in_progress) {
        reply({.error_code = error});
        return;
    }
    // What it says may rest on a record that is not committed yet.
    log_.when_stored([error, reply = std::move(reply)](ErrorCode stored) {
        reply({.error_code = stored == ErrorCode::none ? error : stored});
    });
}

void GroupShard::leave(const LeaveGroupRequest& request, Reply<LeaveGroupResponse> reply) {
    if (consumer_groups_.find(request.group_id) != nullptr) {
        consumer_groups_.leave(request, reply);
        finish();
        return;
    }
    LeaveGroupResponse response;
    const auto found = groups_.find(request.group_id);
    if (found == groups_.end()) {
        for (const auto& member : request.members)
            response.members.push_back(
                {member.member_id, member.group_instance_id, ErrorCode::unknown_member_id});
        reply(response);
        return;
    }
    GroupTurn turn = this->turn();
    response.members = found->second.group.leave(request.members, turn);
    settle(found->second, turn);
    log_.when_stored([response = std::move(response), reply = std::move(reply)](ErrorCode stored) {
        reply(stored == ErrorCode::none ? response : LeaveGroupResponse{.error_code = stored});
    });
    finish();
}

void GroupShard::list(const ListGroupsRequest& request, ListGroupsResponse& response) const {
    const auto add = [&](const std::string& id, const std::string& protocol_type,
                         std::string_view state, std::string_view type) {
        if (passes(request.types_filter, type) && passes(request.states_filter, state))
            response.groups.push_back({.group_id = id,
                                       .protocol_type = protocol_type,
                                       .group_state = std::string(state),
                                       .group_type = std::string(type)});
    };
    for (const auto& [id, known] : groups_)
        add(id, known.group.protocol_type().value_or(""), to_string(known.group.state()),
            "classic");
    for (const auto& [id, group] : consumer_groups_.all())
        add(id, "consumer", to_string(group.state().phase()), "consumer");
    for (const auto& [id, group] : share_groups_.all()) add(id, "share", group.state(), "share");
}

DescribeGroupsResponse::DescribedGroup GroupShard::describe(const std::string& id,
                                                            std::int16_t version) const {
    DescribeGroupsResponse::DescribedGroup described{.group_id = id};
    const auto found = groups_.find(id);
    if (found == groups_.end()) {
        described.group_state = "Dead";
        if (version >= first_version_of_not_found) {
            described.error_code = ErrorCode::group_id_not_found;
            described.error_message = fmt::format("Group {} not found.", id);
        }
        return described;
    }
    const ClassicGroup& group = found->second.group;
    const bool is_stable = group.state() == ClassicState::stable;
    described.group_state = std::string(to_string(group.state()));
    described.protocol_type = group.protocol_type().value_or("");
    if (is_stable) described.protocol_data = group.protocol().value_or("");
    for (const auto& [member_id, member] : group.members()) {
        auto& told = described.members.emplace_back();
        told.member_id = member_id;
        told.group_instance_id = member.instance_id;
        told.client_id = member.client_id;
        told.member_assignment = member.assignment;
        if (is_stable) told.member_metadata = member.metadata(described.protocol_data);
    }
    return described;
}

}  // namespace brokerscope::core
