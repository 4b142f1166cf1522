// The members of a group, its record and its events.
#include "core/group/classic/classic_group.h"

#include "core/base/assert.h"
#include "core/protocol/groups/consumer_protocol.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace brokerscope::core {

namespace {

/// CLASSIC_GROUP_NEW_MEMBER_JOIN_TIMEOUT_MS: so long may a new member wait for a join phase to end.
constexpr Duration new_member_join_timeout = seconds(300);

std::int32_t to_ms(Duration duration) {
    return static_cast<std::int32_t>(duration.ns / milliseconds(1).ns);
}

}  // namespace

std::string_view to_string(ClassicState state) {
    constexpr std::string_view names[] = {"Empty", "PreparingRebalance", "CompletingRebalance",
                                          "Stable"};
    return names[static_cast<std::size_t>(state)];
}

ClassicGroup::ClassicGroup(std::string id, const GroupConfig& config, Tracer& tracer, WallTime now)
    : id_(std::move(id)), config_(config), tracer_(tracer), state_since_(now) {}

ClassicGroup::ClassicGroup(std::string id, const GroupConfig& config, Tracer& tracer,
                           const GroupMetadataValue& stored)
    : ClassicGroup(std::move(id), config, tracer, WallTime{stored.current_state_timestamp}) {
    generation_ = stored.generation;
    if (!stored.protocol_type.empty()) protocol_type_ = stored.protocol_type;
    protocol_ = stored.protocol;
    for (const auto& member : stored.members) {
        const Duration session = milliseconds(member.session_timeout);
        insert(member.member_id,
               {.instance_id = member.group_instance_id,
                .client_id = member.client_id,
                .session_timeout = session,
                .rebalance_timeout =
                    member.rebalance_timeout < 0 ? session : milliseconds(member.rebalance_timeout),
                .protocols = {{stored.protocol.value_or(""), member.subscription}},
                .assignment = member.assignment});
    }
    if (stored.leader && members_.contains(*stored.leader)) leader_ = *stored.leader;
    state_ = members_.empty() ? ClassicState::empty : ClassicState::stable;
    learn_topics();
}

ClassicGroup::ClassicGroup(std::string id, const GroupConfig& config, Tracer& tracer, WallTime now,
                           std::int32_t generation, const Members& members)
    : ClassicGroup(std::move(id), config, tracer, now) {
    generation_ = generation;
    protocol_type_ = "consumer";
    for (const auto& [member_id, member] : members) insert(member_id, member);
    protocol_ = select_protocol();
    state_ = ClassicState::stable;
    learn_topics();
}

GroupMetadataValue ClassicGroup::record() const {
    GroupMetadataValue record{.protocol_type = protocol_type_.value_or(""),
                              .generation = generation_,
                              .protocol = protocol_,
                              .current_state_timestamp = state_since_.value};
    if (!leader_.empty()) record.leader = leader_;
    record.members.reserve(members_.size());
    for (const auto& [id, member] : members_)
        record.members.push_back({.member_id = id,
                                  .group_instance_id = member.instance_id,
                                  .client_id = member.client_id,
                                  .rebalance_timeout = to_ms(member.rebalance_timeout),
                                  .session_timeout = to_ms(member.session_timeout),
                                  .subscription = member.metadata(protocol_.value_or("")),
                                  .assignment = member.assignment});
    return record;
}

bool ClassicGroup::is_subscribed_to(std::string_view topic) const {
    return topics_ ? topics_->contains(topic) : is_of_consumers();
}

void ClassicGroup::learn_topics() {
    topics_.reset();
    if (!is_of_consumers()) return;
    std::set<std::string, std::less<>> topics;
    for (const auto& [id, member] : members_) {
        auto subscription = decode_subscription(member.metadata(protocol_.value_or("")));
        if (!subscription) return;
        for (std::string& topic : subscription->topics) topics.insert(std::move(topic));
    }
    topics_ = std::move(topics);
}

Instant ClassicGroup::due() const { return std::min({join_due_, sync_due_, session_due_}); }

ErrorCode ClassicGroup::check_member(std::string_view member,
                                     const std::optional<std::string>& instance) const {
    if (instance) {
        const auto known = static_ids_.find(*instance);
        if (known == static_ids_.end()) return ErrorCode::unknown_member_id;
        if (known->second != member) return ErrorCode::fenced_instance_id;
    }
    return members_.contains(member) ? ErrorCode::none : ErrorCode::unknown_member_id;
}

bool ClassicGroup::has_seat_for(std::string_view id) const {
    if (is_empty()) return true;
    const auto member = members_.find(id);
    if (state_ != ClassicState::preparing_rebalance)
        return member != members_.end() || std::cmp_less(members_.size(), config_.max_size);
    // Whoever is back first keeps a seat.
    return (member != members_.end() && member->second.joining) || joining_ < config_.max_size;
}

bool ClassicGroup::speaks_with_all(const JoinGroupRequest& request) const {
    if (is_empty()) return !request.protocol_type.empty() && !request.protocols.empty();
    if (protocol_type_ != request.protocol_type) return false;
    return std::ranges::any_of(request.protocols, [&](const auto& protocol) {
        const auto speakers = speakers_.find(protocol.name);
        return std::cmp_equal(speakers == speakers_.end() ? 0 : speakers->second, members_.size());
    });
}

void ClassicGroup::count_protocols(const ClassicMember& member, std::int32_t change) {
    std::set<std::string_view> names;
    for (const auto& protocol : member.protocols)
        if (names.insert(protocol.name).second) speakers_[protocol.name] += change;
}

void ClassicGroup::insert(const std::string& id, ClassicMember member) {
    ASSERT(!members_.contains(id));
    count_protocols(member, 1);
    if (member.joining) ++joining_;
    if (member.instance_id) static_ids_[*member.instance_id] = id;
    if (leader_.empty()) leader_ = id;
    members_.emplace(id, std::move(member));
}

void ClassicGroup::add_member(const JoinQuestion& question, const std::string& id,
                              GroupTurn& turn) {
    const JoinGroupRequest& body = question.body;
    const Duration session = milliseconds(body.session_timeout_ms);
    invited_.erase(id);
    if (members_.empty()) protocol_type_ = body.protocol_type;
    if (state_ == ClassicState::preparing_rebalance && is_first_) came_more_ = true;
    insert(id,
           {.instance_id = body.group_instance_id,
            .client_id = question.client_id,
            .session_timeout = session,
            // Version 0 has no time-out of its own for rebalances.
            .rebalance_timeout =
                body.rebalance_timeout_ms < 0 ? session : milliseconds(body.rebalance_timeout_ms),
            .protocols = body.protocols,
            .joining = question.ticket,
            .is_new = true});
    ClassicMember& member = members_.find(id)->second;
    keep(member, new_member_join_timeout, turn.now);
    trace_joined(id, member);
}

void ClassicGroup::update_member(const std::string& id, const JoinQuestion& question,
                                 GroupTurn& turn) {
    ClassicMember& member = members_.find(id)->second;
    count_protocols(member, -1);
    member.protocols = question.body.protocols;
    count_protocols(member, 1);
    member.session_timeout = milliseconds(question.body.session_timeout_ms);
    member.rebalance_timeout = question.body.rebalance_timeout_ms < 0
                                   ? member.session_timeout
                                   : milliseconds(question.body.rebalance_timeout_ms);
    // It asked before, by a connection that it has given up; Kafka leaves that one unanswered.
    answer_join(member, {.error_code = ErrorCode::rebalance_in_progress, .member_id = id}, turn);
    member.joining = question.ticket;
    ++joining_;
}

std::string ClassicGroup::remove_member(std::string_view id, trace::Departure departure,
                                        GroupTurn& turn) {
    const auto found = members_.find(id);
    if (found == members_.end()) return {};
    ClassicMember& member = found->second;
    answer_join(member, {.error_code = ErrorCode::unknown_member_id}, turn);
    answer_sync(member, {.error_code = ErrorCode::unknown_member_id}, turn);
    count_protocols(member, -1);
    if (member.instance_id) static_ids_.erase(*member.instance_id);
    if (const auto unsynced = unsynced_.find(id); unsynced != unsynced_.end())
        unsynced_.erase(unsynced);
    trace_left(id, member, departure);
    std::string client = member.client();
    const bool led = leader_ == id;
    members_.erase(found);
    if (led) leader_ = members_.empty() ? "" : members_.begin()->first;
    return client;
}

void ClassicGroup::rename_static(const std::string& from, const std::string& to,
                                 const std::string& client, GroupTurn& turn) {
    auto node = members_.extract(from);
    ASSERT(!node.empty() && node.mapped().is_static());
    ClassicMember& member = node.mapped();
    answer_join(member, {.error_code = ErrorCode::fenced_instance_id, .member_id = from}, turn);
    answer_sync(member, {.error_code = ErrorCode::fenced_instance_id}, turn);
    trace_left(from, member, trace::Departure::replaced);
    member.successor = client;
    trace_joined(to, member);
    static_ids_[*member.instance_id] = to;
    if (leader_ == from) leader_ = to;
    if (unsynced_.erase(from) > 0) unsynced_.insert(to);
    node.key() = to;
    members_.insert(std::move(node));
}

void ClassicGroup::keep(ClassicMember& member, Duration timeout, Instant now) {
    member.session_end = now + timeout;
    session_due_ = std::min(session_due_, member.session_end);
}

JoinGroupResponse ClassicGroup::joined(const std::string& id) const {
    JoinGroupResponse response{.generation_id = generation_,
                               .protocol_type = protocol_type_,
                               .protocol_name = protocol_,
                               .leader = leader_,
                               .member_id = id};
    if (id != leader_) return response;
    response.members.reserve(members_.size());
    for (const auto& [other, member] : members_)
        response.members.push_back(
            {other, member.instance_id, member.metadata(protocol_.value_or(""))});
    return response;
}

void ClassicGroup::answer_join(ClassicMember& member, JoinGroupResponse response, GroupTurn& turn) {
    if (!member.joining) return;
    turn.joins.push_back({*std::exchange(member.joining, std::nullopt), std::move(response)});
    --joining_;
    ASSERT(joining_ >= 0);
}

void ClassicGroup::answer_sync(ClassicMember& member, SyncGroupResponse response, GroupTurn& turn) {
    if (member.syncing)
        turn.syncs.push_back({*std::exchange(member.syncing, std::nullopt), std::move(response)});
}

void ClassicGroup::refuse_join(const JoinQuestion& question, ErrorCode error, GroupTurn& turn) {
    turn.joins.push_back(
        {question.ticket, {.error_code = error, .member_id = question.body.member_id}});
}

void ClassicGroup::trace_joined(const std::string& id, const ClassicMember& member) const {
    tracer_.emit(trace::MemberJoined{.group = name(id_),
                                     .member = name(id),
                                     .client = name(member.client()),
                                     .instance = name(member.instance_id.value_or(""))});
}

void ClassicGroup::trace_left(std::string_view id, const ClassicMember& member,
                              trace::Departure how) const {
    tracer_.emit(trace::MemberLeft{
        .group = name(id_), .member = name(id), .client = name(member.client()), .departure = how});
}

void ClassicGroup::trace_assignment(const std::string& id, const ClassicMember& member) const {
    if (!is_of_consumers()) return;
    const auto assignment = decode_assignment(member.assignment);
    if (!assignment) return;
    for (const TopicPartitions& topic : assignment->assigned_partitions)
        for (const std::int32_t partition : topic.partitions)
            tracer_.emit(trace::PartitionAssigned{.group = name(id_),
                                                  .generation = generation_,
                                                  .partition = {name(topic.topic), partition},
                                                  .member = name(id),
                                                  .client = name(member.client())});
}

}  // namespace brokerscope::core
