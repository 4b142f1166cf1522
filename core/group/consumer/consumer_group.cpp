#include "core/group/consumer/consumer_group.h"

#include "core/base/assert.h"
#include "core/group/consumer/consumer_group_draft.h"
#include "core/group/consumer/topic_pattern.h"

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr std::int32_t leaves = -1;
constexpr std::int32_t leaves_for_a_while = -2;
constexpr Duration retry_after = milliseconds(500);

std::optional<AssignedPartitions> owned_by(const ConsumerGroupHeartbeatRequest& request) {
    if (!request.topic_partitions) return std::nullopt;
    return from_record(*request.topic_partitions);
}

/// An answer with a new epoch may have been lost: then the member goes on from the one before, if
/// it has nothing that it must not have.
ErrorCode check_epoch(const ConsumerGroupHeartbeatRequest& request, const MemberAssignment& known,
                      Fixes fixes) {
    const std::optional<AssignedPartitions> owned = owned_by(request);
    if (known.state == MemberState::unknown && (!owned || !owned->empty()))
        return ErrorCode::fenced_member_epoch;
    if (request.member_epoch == known.epoch) return ErrorCode::none;
    if (request.member_epoch == 0 && fixes.has(Fix::kafka_19233)) return ErrorCode::none;
    const bool missed_one = request.member_epoch < known.epoch &&
                            request.member_epoch == known.previous_epoch && owned &&
                            without(*owned, known.assigned).empty();
    return missed_one ? ErrorCode::none : ErrorCode::fenced_member_epoch;
}

ErrorCode check_offsets_epoch(const ConsumerGroupMember& member, std::int32_t epoch) {
    if (epoch == member.assignment.epoch) return ErrorCode::none;
    return member.is_classic() ? ErrorCode::illegal_generation : ErrorCode::stale_member_epoch;
}

/// Does it say all that a joining member says? Then it wants to hear all, too.
bool is_full(const ConsumerGroupHeartbeatRequest& request) {
    return request.member_epoch == 0 ||
           (request.rebalance_timeout_ms != -1 && request.topic_partitions &&
            (request.subscribed_topic_names || request.subscribed_topic_regex));
}

/// What the heartbeat says anew; null is what has not changed.
void update(ConsumerGroupMemberMetadataValue& metadata, const GroupHeartbeat& heartbeat) {
    const ConsumerGroupHeartbeatRequest& request = heartbeat.body;
    metadata.client_id = heartbeat.client_id;
    metadata.client_host = heartbeat.client_host;
    metadata.classic_member_metadata.reset();
    if (request.instance_id) metadata.instance_id = request.instance_id;
    if (request.rack_id) metadata.rack_id = request.rack_id;
    if (request.rebalance_timeout_ms != -1)
        metadata.rebalance_timeout_ms = request.rebalance_timeout_ms;
    if (request.server_assignor) metadata.server_assignor = request.server_assignor;
    if (request.subscribed_topic_regex)
        metadata.subscribed_topic_regex = request.subscribed_topic_regex;
    if (metadata.subscribed_topic_regex == "") metadata.subscribed_topic_regex.reset();
    if (request.subscribed_topic_names) {
        const std::set<std::string> topics(request.subscribed_topic_names->begin(),
                                           request.subscribed_topic_names->end());
        metadata.subscribed_topic_names.assign(topics.begin(), topics.end());
    }
}

}  // namespace

/// GroupCoordinatorService.throwIfConsumerGroupHeartbeatRequestIsInvalid
std::optional<std::string> ConsumerGroup::why_invalid(const ConsumerGroupHeartbeatRequest& request,
                                                      std::int16_t version) {
    const std::int32_t epoch = request.member_epoch;
    // From version 1 on members make their own ids (KIP-1082).
    const bool needs_id = version >= 1 || epoch > 0 || epoch == leaves;
    if (needs_id && request.member_id.empty()) return "MemberId must not be empty";
    if (request.group_id.empty()) return "GroupId must not be empty";
    if (request.instance_id == "") return "InstanceId must not be empty";
    if (request.rack_id == "") return "RackId must not be empty";
    if (epoch < leaves_for_a_while) return "MemberEpoch must be at least -2";
    if (epoch == leaves_for_a_while && !request.instance_id)
        return "MemberEpoch -2 needs an InstanceId";
    if (epoch != 0) return std::nullopt;
    if (request.rebalance_timeout_ms == -1) return "A joining member must send RebalanceTimeoutMs";
    if (!request.topic_partitions || !request.topic_partitions->empty())
        return "A joining member must send empty TopicPartitions";
    if (!request.subscribed_topic_names && !request.subscribed_topic_regex)
        return "A joining member must send SubscribedTopicNames or SubscribedTopicRegex";
    return std::nullopt;
}

ErrorCode ConsumerGroup::check(const ConsumerGroupHeartbeatRequest& request, std::int16_t version,
                               const GroupConfig& config) {
    if (why_invalid(request, version)) return ErrorCode::invalid_request;
    if (request.subscribed_topic_regex && !is_topic_pattern(*request.subscribed_topic_regex))
        return ErrorCode::invalid_regular_expression;
    if (request.server_assignor &&
        std::ranges::find(config.consumer_assignors, *request.server_assignor) ==
            config.consumer_assignors.end())
        return ErrorCode::unsupported_assignor;
    return ErrorCode::none;
}

GroupTimings ConsumerGroup::timings() const {
    return settings_ ? group_timings(config_, settings_(id_)) : group_timings(config_, {});
}

ConsumerGroup::Turn ConsumerGroup::heartbeat(const GroupHeartbeat& heartbeat) {
    if (heartbeat.body.member_epoch < 0) return leave(heartbeat);
    Draft draft{id_, state_};
    const auto member = admit(heartbeat, draft);
    if (!member) return {.response = {.error_code = member.error()}};
    if (!pattern_filter_ || !heartbeat.body.subscribed_topic_regex.value_or("").empty())
        pattern_filter_ = heartbeat.may_describe;
    ConsumerGroupMemberMetadataValue metadata = draft.metadata_of(*member);
    update(metadata, heartbeat);
    const std::optional<trace::Rebalance> change = subscribe(*member, metadata, draft);
    update_target(heartbeat.client_id, change, heartbeat.wall, draft);
    respond(heartbeat, *member, advance(*member, owned_by(heartbeat.body), heartbeat.now, draft),
            draft);
    Deadlines& deadlines = deadlines_[*member];
    deadlines.session = heartbeat.now + timings().session_timeout;
    deadlines.join = deadlines.sync = Instant::never();
    return std::move(draft.turn);
}

/// Who is it? A new process of a static member takes over what the last one had, if that said that
/// it would be back.
std::expected<std::string, ErrorCode> ConsumerGroup::admit(const GroupHeartbeat& heartbeat,
                                                           Draft& draft) const {
    const ConsumerGroupHeartbeatRequest& request = heartbeat.body;
    const std::string id = request.member_id.empty() ? heartbeat.new_member_id : request.member_id;
    const bool joins = request.member_epoch == 0;
    if (is_full_for(id)) return std::unexpected(ErrorCode::group_max_size_reached);
    const std::string* const before =
        request.instance_id ? state_.static_member(*request.instance_id) : nullptr;
    if (before != nullptr && joins) {
        const ConsumerGroupMember& earlier = state_.members.at(*before);
        if (earlier.assignment.epoch != leaves_for_a_while && !earlier.is_classic())
            return std::unexpected(ErrorCode::unreleased_instance_id);
        replace(*before, id, draft);
        return id;
    }
    if (before != nullptr && *before != id) return std::unexpected(ErrorCode::fenced_instance_id);
    const auto known = state_.members.find(id);
    const bool is_known = request.instance_id ? before != nullptr : known != state_.members.end();
    if (!is_known && joins) return id;
    if (!is_known) return std::unexpected(ErrorCode::unknown_member_id);
    const ErrorCode error = check_epoch(request, known->second.assignment, fixes_);
    if (error != ErrorCode::none) return std::unexpected(error);
    return id;
}

bool ConsumerGroup::is_full_for(const std::string& member) const {
    return !state_.members.contains(member) &&
           std::cmp_greater_equal(state_.members.size(), config_.consumer_max_size);
}

void ConsumerGroup::replace(const std::string& old_id, const std::string& new_id,
                            Draft& draft) const {
    const ConsumerGroupMember& earlier = state_.members.at(old_id);
    MemberAssignment assignment = earlier.assignment;
    assignment.epoch = assignment.previous_epoch = 0;
    draft.turn.events.push_back(trace::MemberLeft{
        name(id_), name(old_id), name(earlier.metadata.client_id), trace::Departure::replaced});
    draft.forget_member(old_id);
    draft.write_member(new_id, earlier.metadata);
    draft.write_target(new_id, state_.target_of(old_id));
    draft.write_assignment(new_id, assignment);
}

/// Stores a member's metadata. Returns why that needs a new assignment, if it does.
std::optional<trace::Rebalance> ConsumerGroup::subscribe(
    const std::string& member, const ConsumerGroupMemberMetadataValue& metadata,
    Draft& draft) const {
    const bool is_new = !draft.state().members.contains(member);
    const ConsumerGroupMemberMetadataValue before = draft.metadata_of(member);
    if (is_new || metadata != before) draft.write_member(member, metadata);
    if (!state_.members.contains(member))
        draft.turn.events.push_back(trace::MemberJoined{name(id_), name(member),
                                                        name(metadata.client_id),
                                                        name(metadata.instance_id.value_or(""))});
    if (is_new) return trace::Rebalance::joined;
    if (metadata.subscribed_topic_names != before.subscribed_topic_names ||
        metadata.subscribed_topic_regex != before.subscribed_topic_regex)
        return trace::Rebalance::subscription;
    if (fixes_.has(Fix::kafka_20434) && metadata.server_assignor != before.server_assignor &&
        assignor_of(draft.state()) != assignor_of(state_))
        return trace::Rebalance::subscription;
    return std::nullopt;
}

void ConsumerGroup::respond(const GroupHeartbeat& heartbeat, const std::string& member,
                            const MemberAssignment& next, Draft& draft) const {
    const auto known = state_.members.find(member);
    const MemberAssignment had =
        known == state_.members.end() ? MemberAssignment{} : known->second.assignment;
    ConsumerGroupHeartbeatResponse& response = draft.turn.response;
    response.member_id = member;
    response.member_epoch = next.epoch;
    response.heartbeat_interval_ms =
        static_cast<std::int32_t>(timings().heartbeat_interval.ns / milliseconds(1).ns);
    if (is_full(heartbeat.body) || next.assigned != had.assigned)
        response.assignment.emplace().topic_partitions = to_record(next.assigned);
}

ConsumerGroup::Turn ConsumerGroup::leave(const GroupHeartbeat& heartbeat) {
    const ConsumerGroupHeartbeatRequest& request = heartbeat.body;
    const auto holder = identify(request.member_id, request.instance_id);
    if (!holder) return {.response = {.error_code = holder.error()}};
    if (*holder != request.member_id)
        return {.response = {.error_code = ErrorCode::fenced_instance_id}};
    Draft draft{id_, state_};
    if (request.member_epoch == leaves_for_a_while) {
        MemberAssignment assignment = state_.members.at(request.member_id).assignment;
        assignment.epoch = leaves_for_a_while;
        assignment.pending_revocation.clear();
        // For its successor, which starts at epoch 0.
        for (auto& [partition, epoch] : assignment.assigned_in) epoch = 0;
        deadlines_[request.member_id].revocation = Instant::never();
        draft.write_assignment(request.member_id, assignment);
    } else {
        remove({request.member_id}, trace::Departure::left, draft);
    }
    draft.turn.response.member_id = request.member_id;
    draft.turn.response.member_epoch = request.member_epoch;
    return std::move(draft.turn);
}

/// The ID of the member that a request means. With an instance ID, the member ID may be empty.
std::expected<std::string, ErrorCode> ConsumerGroup::identify(
    const std::string& member, const std::optional<std::string>& instance) const {
    const std::string* const holder = instance ? state_.static_member(*instance) : &member;
    if (holder == nullptr || !state_.members.contains(*holder))
        return std::unexpected(ErrorCode::unknown_member_id);
    if (!member.empty() && *holder != member) return std::unexpected(ErrorCode::fenced_instance_id);
    return *holder;
}

/// GroupMetadataManager.classicGroupLeaveToConsumerGroup
ConsumerGroup::Turn ConsumerGroup::remove_members(const LeaveGroupRequest& request,
                                                  LeaveGroupResponse& response) const {
    std::set<std::string> leaving;
    for (const auto& member : request.members) {
        const auto id = identify(member.member_id, member.group_instance_id);
        if (id) leaving.insert(*id);
        response.members.push_back(
            {member.member_id, member.group_instance_id, id ? ErrorCode::none : id.error()});
    }
    Draft draft{id_, state_};
    if (!leaving.empty()) remove(leaving, trace::Departure::left, draft);
    return std::move(draft.turn);
}

void ConsumerGroup::remove(const std::set<std::string>& members, trace::Departure departure,
                           Draft& draft) const {
    std::string client;
    for (const std::string& member : members) {
        client = draft.state().members.at(member).metadata.client_id;
        draft.turn.events.push_back(
            trace::MemberLeft{name(id_), name(member), name(client), departure});
        draft.forget_member(member);
    }
    if (can_downgrade(draft.state())) return downgrade(client, trace::Rebalance::left, draft);
    begin_epoch(client, trace::Rebalance::left, draft);
    // There is nobody whose heartbeat could ask for a new assignment.
    if (!draft.state().members.empty()) return;
    tell_assigned({}, "", draft);
    if (fixes_.has(Fix::kafka_20442))
        draft.write(ConsumerGroupTargetAssignmentMetadataKey{id_},
                    ConsumerGroupTargetAssignmentMetadataValue{draft.state().epoch});
}

ErrorCode ConsumerGroup::check_commit(const std::string& member, std::int32_t epoch,
                                      std::int16_t version) const {
    // Nobody is in the group: who commits reads by himself.
    if (epoch < 0 && state_.members.empty()) return ErrorCode::none;
    const auto known = state_.members.find(member);
    if (known == state_.members.end()) return ErrorCode::unknown_member_id;
    constexpr std::int16_t first_with_epochs = 9;
    if (version < first_with_epochs && !known->second.is_classic())
        return ErrorCode::unsupported_version;
    return check_offsets_epoch(known->second, epoch);
}

ErrorCode ConsumerGroup::check_commit(const OffsetCommitRequest& request,
                                      std::int16_t version) const {
    const std::int32_t epoch = request.generation_id_or_member_epoch;
    const ErrorCode error = check_commit(request.member_id, epoch, version);
    const bool has_other_epoch =
        error == ErrorCode::stale_member_epoch || error == ErrorCode::illegal_generation;
    if (!has_other_epoch || !fixes_.has(Fix::kip_1251)) return error;
    const MemberAssignment& member = state_.members.at(request.member_id).assignment;
    if (epoch > member.epoch) return error;
    for (const auto& topic : request.topics) {
        const auto known = topics_.find(topic.name);
        if (!known) return error;
        for (const auto& partition : topic.partitions) {
            const auto since = member.assigned_in.find({known->id, partition.partition_index});
            if (since == member.assigned_in.end() || epoch < since->second) return error;
        }
    }
    return ErrorCode::none;
}

ErrorCode ConsumerGroup::check_fetch(const std::optional<std::string>& member,
                                     std::int32_t epoch) const {
    if (!member && epoch < 0) return ErrorCode::none;
    const auto known = state_.members.find(member.value_or(""));
    if (known == state_.members.end()) return ErrorCode::unknown_member_id;
    return check_offsets_epoch(known->second, epoch);
}

void ConsumerGroup::resume(Instant now) {
    deadlines_.clear();
    for (const auto& [id, member] : state_.members) {
        Deadlines& deadlines = deadlines_[id];
        deadlines.session = now + timings().session_timeout;
        if (member.assignment.state == MemberState::unrevoked_partitions)
            deadlines.revocation = now + milliseconds(member.metadata.rebalance_timeout_ms);
    }
}

Instant ConsumerGroup::due() const {
    Instant next = Instant::never();
    for (const auto& [member, deadlines] : deadlines_)
        next = std::min(
            {next, deadlines.session, deadlines.revocation, deadlines.join, deadlines.sync});
    return next;
}

std::int32_t ConsumerGroup::expire(std::string_view who, Instant now) {
    std::int32_t count = 0;
    for (const auto& [id, member] : state_.members) {
        if (!who.empty() && who != id && who != member.metadata.client_id) continue;
        deadlines_[id].session = now;
        ++count;
    }
    return count;
}

ConsumerGroup::Turn ConsumerGroup::on_time(Instant now) {
    std::erase_if(deadlines_,
                  [this](const auto& member) { return !state_.members.contains(member.first); });
    Draft draft{id_, state_};
    for (auto& [member, deadlines] : deadlines_) {
        const bool was_silent = deadlines.session <= now;
        bool is_overdue = false;
        for (Instant* due :
             {&deadlines.session, &deadlines.revocation, &deadlines.join, &deadlines.sync}) {
            if (*due > now) continue;
            is_overdue = true;
            *due = now + retry_after;
        }
        // After a downgrade, the classic group's own timeouts apply to the other members.
        if (!is_overdue || draft.turn.downgrade) continue;
        remove({member}, was_silent ? trace::Departure::expired : trace::Departure::late, draft);
    }
    return std::move(draft.turn);
}

std::vector<GroupRecord> ConsumerGroup::forget() const {
    ASSERT(state_.members.empty(), "nobody forgets a group that somebody is in");
    return {{ConsumerGroupTargetAssignmentMetadataKey{id_}, std::nullopt},
            {ConsumerGroupMetadataKey{id_}, std::nullopt}};
}

ConsumerGroupDescribeResponse::DescribedGroup ConsumerGroup::describe() const {
    using Response = ConsumerGroupDescribeResponse;
    const auto named = [this](const AssignedPartitions& assigned) {
        Response::Assignment assignment;
        // Deleted topics are omitted (ConsumerGroupMember.partitionsFromMap).
        for (const auto& [topic, partitions] : assigned)
            if (std::string topic_name = topics_.name_of(topic); !topic_name.empty())
                assignment.topic_partitions.push_back(
                    {topic, std::move(topic_name), {partitions.begin(), partitions.end()}});
        return assignment;
    };
    // ConsumerGroupMember.asConsumerGroupDescribeMember
    const bool shows_revoked = fixes_.release() >= Release{4, 3};
    Response::DescribedGroup group;
    group.group_id = id_;
    group.group_state = to_string(state_.phase());
    group.group_epoch = state_.epoch;
    group.assignment_epoch = state_.target_epoch;
    group.assignor_name = assignor_of(state_);
    for (const auto& [id, member] : state_.members)
        group.members.push_back(
            {.member_id = id,
             .instance_id = member.metadata.instance_id,
             .rack_id = member.metadata.rack_id,
             .member_epoch = member.assignment.epoch,
             .client_id = member.metadata.client_id,
             .client_host = member.metadata.client_host,
             .subscribed_topic_names = member.metadata.subscribed_topic_names,
             .subscribed_topic_regex = member.metadata.subscribed_topic_regex.value_or(""),
             .assignment = named(shows_revoked ? together(member.assignment.assigned,
                                                          member.assignment.pending_revocation)
                                               : member.assignment.assigned),
             .target_assignment = named(state_.target_of(id)),
             .member_type = static_cast<std::int8_t>(member.is_classic() ? 0 : 1)});
    return group;
}

bool ConsumerGroup::is_subscribed_to(std::string_view topic) const {
    const std::vector topics{std::string(topic)};
    return state_.topic_subscribers.contains(topics.front()) ||
           std::ranges::any_of(state_.pattern_subscribers, [&](const auto& pattern) {
               return !topics_matching(pattern.first, topics).empty();
           });
}

}  // namespace brokerscope::core
