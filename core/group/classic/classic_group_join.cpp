// JoinGroup, and how a group comes from one generation to the next.
#include "core/base/assert.h"
#include "core/group/classic/classic_group.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// From this version on a new member first gets an id and then joins with it, so that one who does
/// not hear the answer leaves no ghost (KIP-394).
constexpr std::int16_t first_version_of_known_ids = 4;
constexpr std::int16_t first_version_of_skipping = 9;

}  // namespace

void ClassicGroup::join(const JoinQuestion& question, GroupTurn& turn) {
    const std::string& id = question.body.member_id;
    if (!has_seat_for(id)) {
        remove_member(id, trace::Departure::late, turn);
        invited_.erase(id);
        turn.joins.push_back({question.ticket, {.error_code = ErrorCode::group_max_size_reached}});
        return;
    }
    if (!speaks_with_all(question.body))
        refuse_join(question, ErrorCode::inconsistent_group_protocol, turn);
    else if (id.empty())
        join_as_new(question, turn);
    else
        join_again(question, turn);
}

void ClassicGroup::join_as_new(const JoinQuestion& question, GroupTurn& turn) {
    const std::optional<std::string>& instance = question.body.group_instance_id;
    const std::string& id = question.new_member_id;
    if (instance) {
        if (const auto known = static_ids_.find(*instance); known != static_ids_.end()) {
            replace_static(question, std::string(known->second), turn);
            return;
        }
    } else if (question.version >= first_version_of_known_ids) {
        const Instant until = turn.now + milliseconds(question.body.session_timeout_ms);
        invited_[id] = until;
        session_due_ = std::min(session_due_, until);
        turn.joins.push_back(
            {question.ticket, {.error_code = ErrorCode::member_id_required, .member_id = id}});
        return;
    }
    add_member(question, id, turn);
    rebalance_or_go_on({trace::Rebalance::joined, question.client_id}, turn);
}

void ClassicGroup::join_again(const JoinQuestion& question, GroupTurn& turn) {
    const std::string& id = question.body.member_id;
    if (invited_.contains(id)) {
        add_member(question, id, turn);
        rebalance_or_go_on({trace::Rebalance::joined, question.client_id}, turn);
        return;
    }
    if (const ErrorCode error = check_member(id, question.body.group_instance_id);
        error != ErrorCode::none) {
        refuse_join(question, error, turn);
        return;
    }
    const bool is_same = members_.find(id)->second.protocols == question.body.protocols;
    // A member that missed the answer gets it once more. A leader that asks without having changed
    // saw the topics change, and is to assign them anew.
    const bool has_generation = state_ == ClassicState::completing_rebalance ||
                                (state_ == ClassicState::stable && id != leader_);
    if (is_same && has_generation) {
        turn.joins.push_back({question.ticket, joined(id)});
        return;
    }
    update_member(id, question, turn);
    rebalance_or_go_on(
        {is_same ? trace::Rebalance::topics : trace::Rebalance::subscription, question.client_id},
        turn);
}

/// A static member is back as a new process, under a new id. If the group would choose the same
/// protocol again, nobody else need notice (KIP-345).
void ClassicGroup::replace_static(const JoinQuestion& question, const std::string& old_id,
                                  GroupTurn& turn) {
    const std::string& id = question.new_member_id;
    const auto before = std::make_shared<const ClassicMember>(members_.find(old_id)->second);
    rename_static(old_id, id, question.client_id, turn);
    update_member(id, question, turn);
    ClassicMember& member = members_.find(id)->second;
    keep(member, member.session_timeout, turn.now);
    if (state_ != ClassicState::stable || select_protocol() != protocol_) {
        rebalance_or_go_on({trace::Rebalance::subscription, question.client_id}, turn);
        return;
    }
    turn.write = GroupWrite{.record = record(),
                            .what = GroupWrite::What::replacement,
                            .member = id,
                            .replaced = old_id,
                            .before = before,
                            .knows_skipping = question.version >= first_version_of_skipping};
}

void ClassicGroup::on_replaced(const GroupWrite& write, ErrorCode error, GroupTurn& turn) {
    const auto found = members_.find(write.member);
    // Whoever is in a rebalance by now hears of its end.
    if (found == members_.end() || state_ != ClassicState::stable) return;
    ClassicMember& member = found->second;
    if (error != ErrorCode::none) {
        answer_join(member, {.error_code = error}, turn);
        count_protocols(member, -1);
        member.protocols = write.before->protocols;
        member.session_timeout = write.before->session_timeout;
        member.rebalance_timeout = write.before->rebalance_timeout;
        count_protocols(member, 1);
        rename_static(write.member, write.replaced, write.before->client(), turn);
        return;
    }
    trace_assignment(write.member, member);
    JoinGroupResponse response = joined(write.member);
    if (write.knows_skipping) {
        response.skip_assignment = leader_ == write.member;
    } else if (leader_ == write.member) {
        // A client that cannot be told to leave the assignment as it is must not know that it
        // leads.
        response.leader = write.replaced;
        response.members.clear();
    }
    answer_join(member, std::move(response), turn);
}

void ClassicGroup::rebalance_or_go_on(const Cause& cause, GroupTurn& turn) {
    if (state_ != ClassicState::preparing_rebalance)
        prepare_rebalance(cause, turn);
    else if (!is_first_ && have_all_joined())
        complete_join(turn);
}

bool ClassicGroup::have_all_joined() const {
    return std::cmp_equal(members_.size(), joining_) && invited_.empty();
}

Duration ClassicGroup::rebalance_timeout() const {
    Duration longest;
    for (const auto& [id, member] : members_) longest = std::max(longest, member.rebalance_timeout);
    return longest;
}

void ClassicGroup::prepare_rebalance(const Cause& cause, GroupTurn& turn) {
    ASSERT(state_ != ClassicState::preparing_rebalance);
    if (state_ == ClassicState::completing_rebalance)
        withdraw_assignment(ErrorCode::rebalance_in_progress, turn);
    unsynced_.clear();
    sync_due_ = Instant::never();
    is_first_ = is_empty();
    enter(ClassicState::preparing_rebalance, turn);
    tracer_.emit(trace::GroupRebalancing{.group = name(id_),
                                         .generation = generation_,
                                         .client = name(cause.client),
                                         .why = cause.why});
    if (is_first_) {
        came_more_ = false;
        delay_ = config_.initial_rebalance_delay;
        delay_left_ = std::max(rebalance_timeout() - delay_, Duration{});
        join_due_ = turn.now + delay_;
    } else if (have_all_joined()) {
        complete_join(turn);
    } else {
        join_due_ = turn.now + rebalance_timeout();
    }
}

void ClassicGroup::on_join_due(GroupTurn& turn) {
    if (!is_first_ || !came_more_ || delay_left_ == Duration{}) {
        complete_join(turn);
        return;
    }
    // Others may be on their way too (KIP-134).
    came_more_ = false;
    const Duration next = std::min(config_.initial_rebalance_delay, delay_left_);
    delay_left_ = std::max(delay_left_ - delay_, Duration{});
    delay_ = next;
    join_due_ = turn.now + delay_;
}

void ClassicGroup::complete_join(GroupTurn& turn) {
    ASSERT(state_ == ClassicState::preparing_rebalance);
    join_due_ = Instant::never();
    delay_left_ = Duration{};
    std::vector<std::string> late;
    for (const auto& [id, member] : members_)
        if (!member.joining && !member.is_static()) late.push_back(id);
    for (const std::string& id : late) remove_member(id, trace::Departure::late, turn);
    if (!members_.empty() && !elect_leader_among_joined()) {
        // Only static members are left, and none is back: they keep their places for now.
        join_due_ = turn.now + rebalance_timeout();
        return;
    }
    begin_generation(turn);
}

bool ClassicGroup::elect_leader_among_joined() {
    ASSERT(members_.contains(leader_));
    if (members_.find(leader_)->second.joining) return true;
    for (const auto& [id, member] : members_) {
        if (!member.joining) continue;
        leader_ = id;
        return true;
    }
    return false;
}

/// Of the protocols that all speak, the one that most like best; among equals, the first by name.
std::string ClassicGroup::select_protocol() const {
    ASSERT(!members_.empty());
    std::map<std::string_view, std::int32_t> votes;
    for (const auto& [id, member] : members_) {
        const auto liked = std::ranges::find_if(member.protocols, [&](const auto& protocol) {
            return std::cmp_equal(speakers_.find(protocol.name)->second, members_.size());
        });
        ASSERT(liked != member.protocols.end(), "members share a protocol, or do not join");
        ++votes[liked->name];
    }
    return std::string(
        std::ranges::max_element(votes, {}, [](const auto& vote) { return vote.second; })->first);
}

void ClassicGroup::begin_generation(GroupTurn& turn) {
    ++generation_;
    unsynced_.clear();
    if (members_.empty()) {
        protocol_.reset();
        learn_topics();
        enter(ClassicState::empty, turn);
        tracer_.emit(trace::GroupRebalanced{.group = name(id_), .generation = generation_});
        ASSERT(!turn.write);
        turn.write = GroupWrite{.record = record()};
        return;
    }
    protocol_ = select_protocol();
    learn_topics();
    enter(ClassicState::completing_rebalance, turn);
    for (auto& [id, member] : members_) {
        answer_join(member, joined(id), turn);
        keep(member, member.session_timeout, turn.now);
        member.is_new = false;
        unsynced_.insert(id);
    }
    sync_due_ = turn.now + rebalance_timeout();
}

void ClassicGroup::enter(ClassicState state, const GroupTurn& turn) {
    state_ = state;
    state_since_ = turn.wall;
}

}  // namespace brokerscope::core
