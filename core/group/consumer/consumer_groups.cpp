#include "core/group/consumer/consumer_groups.h"

#include "core/base/assert.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

const std::string& ConsumerGroups::group_of(const GroupRecordKey& key) {
    return std::visit(
        [](const auto& fields) -> const std::string& {
            if constexpr (requires { fields.group_id; })
                return fields.group_id;
            else
                return fields.group;
        },
        key);
}

void ConsumerGroups::load(const GroupRecord& record) {
    const std::string& id = group_of(record.key);
    const auto known = groups_.find(id);
    if (known == groups_.end() && !record.value) return;
    ConsumerGroup& group =
        known != groups_.end()
            ? known->second
            : groups_
                  .try_emplace(id, id, context_.config, context_.topics, context_.env.tracer(),
                               context_.fixes, context_.settings)
                  .first->second;
    group.apply(record);
    if (std::holds_alternative<ConsumerGroupMetadataKey>(record.key) && !record.value)
        groups_.erase(id);
}

void ConsumerGroups::begin() {
    for (auto& [id, group] : groups_) group.resume(context_.env.clock().now());
}

const ConsumerGroup* ConsumerGroups::find(std::string_view id) const {
    const auto known = groups_.find(id);
    return known == groups_.end() ? nullptr : &known->second;
}

void ConsumerGroups::heartbeat(const ConsumerGroupHeartbeatRequest& request, const Caller& caller,
                               std::string new_member_id,
                               Reply<ConsumerGroupHeartbeatResponse> reply,
                               const ClassicGroup* classic) {
    const auto refuse = [&reply](ErrorCode error) { reply({.error_code = error}); };
    const std::string& id = request.group_id;
    const bool is_new = !groups_.contains(id);
    if (is_new && request.member_epoch != 0) return refuse(ErrorCode::group_id_not_found);
    ConsumerGroup& group =
        groups_
            .try_emplace(id, id, context_.config, context_.topics, context_.env.tracer(),
                         context_.fixes, context_.settings)
            .first->second;
    std::vector<GroupRecord> conversion;
    if (classic != nullptr) {
        auto records = group.upgrade(*classic, context_.env.clock().now());
        if (!records) {
            groups_.erase(id);
            return refuse(records.error());
        }
        conversion = *std::move(records);
    }
    ConsumerGroup::Turn turn = group.heartbeat({.body = request,
                                                .client_id = caller.client_id,
                                                .new_member_id = std::move(new_member_id),
                                                .now = context_.env.clock().now(),
                                                .wall = context_.env.clock().wall(),
                                                .may_describe = caller.may_describe});
    turn.records.insert(turn.records.begin(), conversion.begin(), conversion.end());
    ErrorCode error = turn.response.error_code;
    if (error == ErrorCode::none)
        error = store(group, turn, [reply, response = turn.response](ErrorCode stored) {
            reply(stored == ErrorCode::none ? response
                                            : ConsumerGroupHeartbeatResponse{.error_code = stored});
        });
    if (error == ErrorCode::none) return;
    if (is_new) groups_.erase(id);
    refuse(error);
}

void ConsumerGroups::join(const JoinQuestion& question, const Reply<JoinGroupResponse>& reply) {
    ConsumerGroup& group = groups_.at(question.body.group_id);
    JoinGroupResponse response;
    ConsumerGroup::Turn turn = group.classic_join(question, context_.env.clock().now(), response,
                                                  context_.env.clock().wall());
    if (response.error_code != ErrorCode::none) return reply(response);
    const ErrorCode error = store(group, turn, [reply, response](ErrorCode stored) {
        reply(stored == ErrorCode::none ? response : JoinGroupResponse{.error_code = stored});
    });
    if (error != ErrorCode::none) reply({.error_code = error});
}

SyncGroupResponse ConsumerGroups::sync(const SyncGroupRequest& request) {
    return groups_.at(request.group_id).classic_sync(request, context_.env.clock().now());
}

ErrorCode ConsumerGroups::heartbeat(const HeartbeatRequest& request) {
    return groups_.at(request.group_id).classic_heartbeat(request, context_.env.clock().now());
}

void ConsumerGroups::leave(const LeaveGroupRequest& request,
                           const Reply<LeaveGroupResponse>& reply) {
    ConsumerGroup& group = groups_.at(request.group_id);
    LeaveGroupResponse response;
    ConsumerGroup::Turn turn = group.remove_members(request, response);
    const ErrorCode error = store(group, turn, [reply, response](ErrorCode stored) {
        reply(stored == ErrorCode::none ? response : LeaveGroupResponse{.error_code = stored});
    });
    if (error != ErrorCode::none) reply({.error_code = error});
}

ErrorCode ConsumerGroups::store(ConsumerGroup& group, ConsumerGroup::Turn& turn,
                                GroupLog::OnStored on_stored) {
    if (turn.records.empty()) {
        // What it says may rest on a record that is not committed yet.
        log_.when_stored(std::move(on_stored));
        return ErrorCode::none;
    }
    std::optional<ClassicGroup> classic;
    if (turn.downgrade) {
        classic.emplace(group.id(), context_.config, context_.env.tracer(),
                        context_.env.clock().wall(), turn.downgrade->generation,
                        turn.downgrade->members);
        turn.records.push_back({GroupMetadataKey{group.id()}, classic->record()});
    }
    const auto at = log_.append(turn.records, std::move(on_stored));
    if (!at) return at.error();
    untold_.push_back({*at + std::ssize(turn.records), std::move(turn.events)});
    if (classic && turn.downgrade) {
        groups_.erase(classic->id());
        on_downgrade_(*std::move(classic), *turn.downgrade);
        return ErrorCode::none;
    }
    for (const GroupRecord& record : turn.records)
        if (!std::holds_alternative<GroupMetadataKey>(record.key)) group.apply(record);
    return ErrorCode::none;
}

Instant ConsumerGroups::due() const {
    Instant next = Instant::never();
    for (const auto& [id, group] : groups_) next = std::min(next, group.due());
    return next;
}

std::int32_t ConsumerGroups::expire(std::string_view group, std::string_view who) {
    const auto found = groups_.find(group);
    return found == groups_.end() ? 0 : found->second.expire(who, context_.env.clock().now());
}

void ConsumerGroups::on_time() {
    const Instant now = context_.env.clock().now();
    for (auto next = groups_.begin(); next != groups_.end();) {
        ConsumerGroup& group = (next++)->second;  // a downgrade erases it
        if (group.due() > now) continue;
        ConsumerGroup::Turn turn = group.on_time(now);
        // What could not be written now is tried again soon.
        if (!turn.records.empty()) (void)store(group, turn, [](ErrorCode) {});
    }
}

void ConsumerGroups::commit_up_to(Offset hw) {
    while (!untold_.empty() && untold_.front().end <= hw) {
        for (const trace::Payload& event : untold_.front().events)
            context_.env.tracer().emit(event);
        untold_.pop_front();
    }
}

}  // namespace brokerscope::core
