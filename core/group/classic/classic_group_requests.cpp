// SyncGroup, Heartbeat, LeaveGroup, commits; what becomes of records; time.
#include "core/base/assert.h"
#include "core/base/mutant.h"
#include "core/group/classic/classic_group.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

bool contradicts(const std::optional<std::string>& told, const std::optional<std::string>& own) {
    return told && own && *told != *own;
}

}  // namespace

void ClassicGroup::resume(GroupTurn& turn) {
    for (auto& [id, member] : members_) keep(member, member.session_timeout, turn.now);
    // Another broker allowed more: who is back first keeps a seat.
    if (std::cmp_greater(members_.size(), config_.max_size))
        prepare_rebalance({trace::Rebalance::joined, ""}, turn);
}

void ClassicGroup::sync(const SyncGroupRequest& request, Ticket ticket, GroupTurn& turn) {
    const auto refuse = [&](ErrorCode error) {
        turn.syncs.push_back({ticket, {.error_code = error}});
    };
    if (const ErrorCode error = check_member(request.member_id, request.group_instance_id);
        error != ErrorCode::none)
        return refuse(error);
    if (request.generation_id != generation_) return refuse(ErrorCode::illegal_generation);
    if (contradicts(request.protocol_type, protocol_type_) ||
        contradicts(request.protocol_name, protocol_))
        return refuse(ErrorCode::inconsistent_group_protocol);
    if (state_ == ClassicState::preparing_rebalance)
        return refuse(ErrorCode::rebalance_in_progress);

    ClassicMember& member = members_.find(request.member_id)->second;
    unsynced_.erase(request.member_id);
    if (unsynced_.empty()) sync_due_ = Instant::never();
    if (state_ == ClassicState::stable) {
        turn.syncs.push_back({ticket,
                              {.protocol_type = protocol_type_,
                               .protocol_name = protocol_,
                               .assignment = member.assignment}});
        return;
    }
    ASSERT(state_ == ClassicState::completing_rebalance);
    // It asked before, by a connection that it has given up.
    answer_sync(member, {.error_code = ErrorCode::rebalance_in_progress}, turn);
    member.syncing = ticket;
    if (request.member_id != leader_) return;
    std::map<std::string_view, const SharedBytes*> assigned;
    for (const auto& part : request.assignments) assigned[part.member_id] = &part.assignment;
    turn.write = GroupWrite{.record = record(), .what = GroupWrite::What::assignment};
    for (auto& stored : turn.write->record.members) {
        const auto found = assigned.find(stored.member_id);
        stored.assignment = found == assigned.end() ? SharedBytes{} : *found->second;
    }
}

ErrorCode ClassicGroup::heartbeat(std::string_view id, const std::optional<std::string>& instance,
                                  std::int32_t generation, Instant now) {
    if (const ErrorCode error = check_member(id, instance); error != ErrorCode::none) return error;
    if (generation != generation_) return ErrorCode::illegal_generation;
    ClassicMember& member = members_.find(id)->second;
    keep(member, member.session_timeout, now);
    return state_ == ClassicState::preparing_rebalance ? ErrorCode::rebalance_in_progress
                                                       : ErrorCode::none;
}

std::vector<LeaveGroupResponse::MemberResponse> ClassicGroup::leave(
    const std::vector<LeaveGroupRequest::MemberIdentity>& leaving, GroupTurn& turn) {
    std::vector<LeaveGroupResponse::MemberResponse> answers;
    std::optional<std::string> client;
    for (const auto& identity : leaving) {
        auto& answer =
            answers.emplace_back(identity.member_id, identity.group_instance_id, ErrorCode::none);
        std::string id = identity.member_id;
        if (invited_.erase(id) > 0) {
            if (!client) client = "";
            continue;
        }
        // An administrator may name a static member by its instance alone.
        if (id.empty() && identity.group_instance_id) {
            const auto known = static_ids_.find(*identity.group_instance_id);
            if (known != static_ids_.end()) id = known->second;
        }
        answer.error_code = check_member(id, identity.group_instance_id);
        if (answer.error_code != ErrorCode::none) continue;
        std::string left = remove_member(id, trace::Departure::left, turn);
        if (!client || client->empty()) client = std::move(left);
    }
    if (client && !is_empty()) rebalance_or_go_on({trace::Rebalance::left, *client}, turn);
    return answers;
}

ErrorCode ClassicGroup::check_commit(std::string_view id,
                                     const std::optional<std::string>& instance,
                                     std::int32_t generation, Instant now) {
    if (mutated(Mutant::commit_unfenced)) return ErrorCode::none;
    if (generation < 0 && is_empty()) return ErrorCode::none;
    if (generation < 0 && id.empty() && !instance) return ErrorCode::unknown_member_id;
    if (const ErrorCode error = check_generation(id, instance, generation);
        error != ErrorCode::none)
        return error;
    // Between generations nobody may know yet who has the partition.
    if (state_ == ClassicState::completing_rebalance) return ErrorCode::rebalance_in_progress;
    ClassicMember& member = members_.find(id)->second;
    keep(member, member.session_timeout, now);
    return ErrorCode::none;
}

ErrorCode ClassicGroup::check_generation(std::string_view id,
                                         const std::optional<std::string>& instance,
                                         std::int32_t generation) const {
    if (mutated(Mutant::commit_unfenced) || (generation < 0 && is_empty())) return ErrorCode::none;
    if (const ErrorCode error = check_member(id, instance); error != ErrorCode::none) return error;
    return generation == generation_ ? ErrorCode::none : ErrorCode::illegal_generation;
}

void ClassicGroup::on_written(const GroupWrite& write, ErrorCode error, GroupTurn& turn) {
    switch (write.what) {
        case GroupWrite::What::state: return;
        case GroupWrite::What::assignment: return on_assigned(write, error, turn);
        case GroupWrite::What::replacement: return on_replaced(write, error, turn);
    }
}

void ClassicGroup::on_assigned(const GroupWrite& write, ErrorCode error, GroupTurn& turn) {
    // The group may have gone on meanwhile.
    if (state_ != ClassicState::completing_rebalance || write.record.generation != generation_)
        return;
    if (error != ErrorCode::none) {
        withdraw_assignment(error, turn);
        const std::string client = members_.find(leader_)->second.client();
        prepare_rebalance({trace::Rebalance::unstored, client}, turn);
        return;
    }
    for (const auto& stored : write.record.members)
        if (const auto member = members_.find(stored.member_id); member != members_.end())
            member->second.assignment = stored.assignment;
    enter(ClassicState::stable, turn);
    tracer_.emit(trace::GroupRebalanced{.group = name(id_),
                                        .generation = generation_,
                                        .members = static_cast<std::int32_t>(members_.size()),
                                        .protocol = name(protocol_.value_or(""))});
    for (auto& [id, member] : members_) {
        trace_assignment(id, member);
        if (!member.syncing) continue;
        answer_sync(member,
                    {.protocol_type = protocol_type_,
                     .protocol_name = protocol_,
                     .assignment = member.assignment},
                    turn);
        keep(member, member.session_timeout, turn.now);
    }
}

void ClassicGroup::withdraw_assignment(ErrorCode error, GroupTurn& turn) {
    ASSERT(state_ == ClassicState::completing_rebalance);
    for (auto& [id, member] : members_) {
        member.assignment = {};
        if (!member.syncing) continue;
        answer_sync(member, {.error_code = error}, turn);
        keep(member, member.session_timeout, turn.now);
    }
}

void ClassicGroup::interrupt(ErrorCode error, GroupTurn& turn) {
    for (auto& [id, member] : members_) {
        answer_join(member, {.error_code = error, .member_id = id}, turn);
        answer_sync(member, {.error_code = error}, turn);
    }
}

void ClassicGroup::dissolve(ErrorCode error, GroupTurn& turn) {
    interrupt(error, turn);
    join_due_ = sync_due_ = session_due_ = Instant::never();
}

void ClassicGroup::on_time(GroupTurn& turn) {
    if (join_due_ <= turn.now) on_join_due(turn);
    if (sync_due_ <= turn.now) on_sync_due(turn);
    if (session_due_ <= turn.now) end_sessions(turn);
}

/// Members that joined and never asked for their assignment: their clients are stuck or gone.
void ClassicGroup::on_sync_due(GroupTurn& turn) {
    sync_due_ = Instant::never();
    ASSERT(state_ != ClassicState::preparing_rebalance);
    if (unsynced_.empty()) return;
    std::string client;
    for (const std::string& id : std::exchange(unsynced_, {})) {
        std::string gone = remove_member(id, trace::Departure::late, turn);
        if (client.empty()) client = std::move(gone);
    }
    prepare_rebalance({trace::Rebalance::left, client}, turn);
}

std::int32_t ClassicGroup::expire(std::string_view who, Instant now) {
    std::int32_t count = 0;
    for (auto& [id, member] : members_) {
        if (!who.empty() && who != id && who != member.client()) continue;
        if (!member.is_new && (member.joining || member.syncing)) continue;
        keep(member, {}, now);
        ++count;
    }
    return count;
}

void ClassicGroup::end_sessions(GroupTurn& turn) {
    Instant next = Instant::never();
    std::vector<std::string> ended;
    for (auto& [id, member] : members_) {
        if (member.session_end <= turn.now) {
            // Who waits for our answer cannot send a heartbeat; its time begins with the answer.
            if (!member.is_new && (member.joining || member.syncing))
                member.session_end = Instant::never();
            else
                ended.push_back(id);
        }
        if (member.session_end > turn.now) next = std::min(next, member.session_end);
    }
    const std::size_t uninvited = std::erase_if(
        invited_, [&](const auto& invitation) { return invitation.second <= turn.now; });
    for (const auto& [id, until] : invited_) next = std::min(next, until);
    session_due_ = next;

    std::string client;
    for (const std::string& id : ended) {
        std::string gone = remove_member(id, trace::Departure::expired, turn);
        if (client.empty()) client = std::move(gone);
    }
    if (ended.empty() && uninvited == 0) return;
    if (state_ == ClassicState::preparing_rebalance) {
        if (have_all_joined()) complete_join(turn);
    } else if (!ended.empty()) {
        prepare_rebalance({trace::Rebalance::left, client}, turn);
    }
}

}  // namespace brokerscope::core
