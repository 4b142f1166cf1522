#include "core/group/share_groups.h"

#include "core/group/consumer/consumer_groups.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// Kafka's internal group.share.initialize.retry.interval.ms.
constexpr Duration initialize_retry_interval = seconds(30);
/// Until a removal that could not be written is retried (CoordinatorRuntime.java).
constexpr Duration removal_retry_interval = milliseconds(500);

}  // namespace

bool ShareGroups::load(const GroupRecord& record) {
    if (!name_of(record.key).starts_with("ShareGroup")) return false;
    const std::string& id = ConsumerGroups::group_of(record.key);
    if (!record.value && std::holds_alternative<ShareGroupMetadataKey>(record.key))
        groups_.erase(id);
    else if (record.value || groups_.contains(id))
        find_or_add(id).apply(record);
    return true;
}

void ShareGroups::begin() {
    for (auto& [id, group] : groups_) {
        group.initializing_since = context_.env.clock().now();
        for (auto& [member_id, member] : group.members)
            set_deadline(member, settings_of(group).session_timeout);
    }
}

const ShareGroup* ShareGroups::find(std::string_view id) const {
    const auto found = groups_.find(id);
    return found == groups_.end() ? nullptr : &found->second;
}

ShareGroup& ShareGroups::find_or_add(const std::string& id) {
    const std::int32_t epoch = context_.fixes.has(Fix::kip_1263) ? 1 : 0;
    return groups_.try_emplace(id, ShareGroup{id, {epoch}, {epoch}}).first->second;
}

ShareSettings ShareGroups::settings_of(const ShareGroup& group) const {
    const ShareConfig& config = context_.config.share;
    return context_.settings ? config.of_group(context_.settings(group.id)) : config.defaults;
}

ErrorCode ShareGroups::store(const std::vector<GroupRecord>& records,
                             const std::optional<trace::Payload>& event) {
    if (records.empty()) return ErrorCode::none;
    const auto at = log_.append(records, [&tracer = context_.env.tracer(), event](ErrorCode error) {
        // After a timeout, the records are still in the log and in effect.
        if (event && error != ErrorCode::not_coordinator) tracer.emit(*event);
    });
    if (!at) return at.error();
    for (const GroupRecord& record : records) load(record);
    return ErrorCode::none;
}

void ShareGroups::finish(ErrorCode error, const GroupLog::OnStored& on_stored) {
    if (error == ErrorCode::none)
        log_.when_stored(on_stored);
    else
        on_stored(error);
    if (log_.take_appended()) context_.settle(log_.partition());
}

ErrorCode ShareGroups::check(const ShareGroupHeartbeatRequest& request) const {
    const std::int32_t epoch = request.member_epoch;
    const ShareGroup* group = find(request.group_id);
    if (group == nullptr)
        return epoch == share_opening_epoch ? ErrorCode::none : ErrorCode::group_id_not_found;
    const auto member = group->members.find(request.member_id);
    if (member == group->members.end()) {
        if (epoch != share_closing_epoch &&
            std::ssize(group->members) >= context_.config.share.max_size)
            return ErrorCode::group_max_size_reached;
        return epoch == share_opening_epoch ? ErrorCode::none : ErrorCode::unknown_member_id;
    }
    // The previous epoch is valid too, because the last response may have been lost.
    const auto& current = member->second.current;
    return epoch <= share_opening_epoch || epoch == current.member_epoch ||
                   epoch == current.previous_member_epoch
               ? ErrorCode::none
               : ErrorCode::fenced_member_epoch;
}

void ShareGroups::heartbeat(const ShareGroupHeartbeatRequest& request, const Caller& caller,
                            const Reply<ShareGroupHeartbeatResponse>& reply,
                            const OnNewPartitions& on_new) {
    ErrorCode error = check(request);
    if (error != ErrorCode::none) return reply({.error_code = error});
    ShareGroup& group = find_or_add(request.group_id);
    ShareGroupHeartbeatResponse response{.member_id = request.member_id,
                                         .member_epoch = request.member_epoch};
    if (request.member_epoch == share_closing_epoch) {
        error = remove_member(group, request.member_id, trace::Departure::left);
    } else {
        error = update_member(group, request, caller);
        if (error == ErrorCode::none) error = update_target(group);
        if (error == ErrorCode::none) error = reconcile(group, request, response);
        if (error == ErrorCode::none) error = find_new_partitions(group, on_new);
    }
    finish(error, [reply, response](ErrorCode stored) {
        reply(stored == ErrorCode::none ? response
                                        : ShareGroupHeartbeatResponse{.error_code = stored});
    });
}

ErrorCode ShareGroups::update_member(ShareGroup& group, const ShareGroupHeartbeatRequest& request,
                                     const Caller& caller) {
    const bool is_new = !group.members.contains(request.member_id);
    const auto before =
        is_new ? ShareGroupMemberMetadataValue{} : group.members.at(request.member_id).metadata;
    ShareGroupMemberMetadataValue after = before;
    after.client_id = caller.client_id;
    if (request.rack_id) after.rack_id = request.rack_id;
    if (const auto& names = request.subscribed_topic_names) {
        const std::set<std::string> distinct(names->begin(), names->end());
        after.subscribed_topic_names.assign(distinct.begin(), distinct.end());
    }
    std::vector<GroupRecord> records;
    if (after != before)
        records.push_back({ShareGroupMemberMetadataKey{group.id, request.member_id}, after});
    const std::int64_t hash =
        group.topics_hash(context_.topics, request.member_id, after.subscribed_topic_names);
    if (after.subscribed_topic_names != before.subscribed_topic_names ||
        hash != group.metadata.metadata_hash ||
        (group.assignment.assignment_epoch >= group.metadata.epoch &&
         group.has_unassigned(context_.topics)))
        records.push_back({ShareGroupMetadataKey{group.id},
                           ShareGroupMetadataValue{group.metadata.epoch + 1, hash}});
    if (!is_new) return store(records);
    Tracer& tracer = context_.env.tracer();
    return store(records,
                 trace::MemberJoined{
                     tracer.intern(group.id), tracer.intern(request.member_id), caller.client, {}});
}

ErrorCode ShareGroups::update_target(ShareGroup& group) {
    if (group.assignment.assignment_epoch >= group.metadata.epoch) return ErrorCode::none;
    const std::int64_t now =
        context_.fixes.has(Fix::kip_1263) ? context_.env.clock().wall().value : 0;
    const std::int64_t last = group.assignment.assignment_timestamp;
    const Duration interval = settings_of(group).assignment_interval;
    if (last != 0 && interval > Duration{} && milliseconds(now - last) < interval)
        return ErrorCode::none;
    Tracer& tracer = context_.env.tracer();
    const trace::GroupRebalanced event{tracer.intern(group.id), group.metadata.epoch,
                                       static_cast<std::int32_t>(group.members.size()),
                                       tracer.intern("simple")};
    return store(group.assign(context_.topics, now), event);
}

ErrorCode ShareGroups::reconcile(ShareGroup& group, const ShareGroupHeartbeatRequest& request,
                                 ShareGroupHeartbeatResponse& response) {
    ShareGroup::Member& member = group.members.at(request.member_id);
    const ShareSettings settings = settings_of(group);
    set_deadline(member, settings.session_timeout);
    ShareGroupCurrentMemberAssignmentValue next = member.current;
    if (next.member_epoch != group.assignment.assignment_epoch)
        next.previous_member_epoch =
            std::exchange(next.member_epoch, group.assignment.assignment_epoch);
    next.assigned_partitions = member.target.topic_partitions;
    std::erase_if(next.assigned_partitions, [&](const auto& topic) {
        return !std::ranges::binary_search(member.metadata.subscribed_topic_names,
                                           context_.topics.name_of(topic.topic_id));
    });
    response.member_epoch = next.member_epoch;
    response.heartbeat_interval_ms =
        static_cast<std::int32_t>(settings.heartbeat_interval.ns / milliseconds(1).ns);
    if (request.subscribed_topic_names ||
        next.assigned_partitions != member.current.assigned_partitions)
        response.assignment = {next.assigned_partitions};
    if (next == member.current) return ErrorCode::none;
    return store(
        {{ShareGroupCurrentMemberAssignmentKey{group.id, request.member_id}, std::move(next)}});
}

ErrorCode ShareGroups::find_new_partitions(ShareGroup& group, const OnNewPartitions& on_new) {
    const Instant now = context_.env.clock().now();
    const bool retries = now - group.initializing_since >= initialize_retry_interval;
    ShareGroup::Partitions changed = group.partitions;
    SharePartitionSet added;
    for (const auto& [name, count] : group.subscribers) {
        const auto topic = context_.topics.find(name);
        if (!topic) continue;
        changed.deleting.erase(topic->id);
        for (std::int32_t i = 0; i < topic->partitions; ++i)
            if (!changed.initialized[topic->id].contains(i) &&
                (changed.initializing[topic->id].insert(i).second || retries))
                added[topic->id].insert(i);
    }
    if (added.empty()) return ErrorCode::none;
    group.initializing_since = now;
    const ErrorCode error = store({group.record_of(changed, context_.topics)});
    if (error == ErrorCode::none)
        log_.when_stored([on_new, added, epoch = group.metadata.epoch](ErrorCode stored) {
            if (stored == ErrorCode::none) on_new(added, epoch);
        });
    return error;
}

void ShareGroups::change_partitions(const std::string& id,
                                    const std::function<void(ShareGroup::Partitions&)>& change,
                                    const GroupLog::OnStored& on_stored) {
    ShareGroup& group = find_or_add(id);
    ShareGroup::Partitions changed = group.partitions;
    change(changed);
    group.initializing_since = context_.env.clock().now();
    finish(store({group.record_of(changed, context_.topics)}), on_stored);
}

void ShareGroups::remove(const std::string& id, const GroupLog::OnStored& on_stored) {
    if (!groups_.at(id).members.empty()) return on_stored(ErrorCode::non_empty_group);
    finish(store({{ShareGroupTargetAssignmentMetadataKey{id}, {}},
                  {ShareGroupStatePartitionMetadataKey{id}, {}},
                  {ShareGroupMetadataKey{id}, {}}}),
           on_stored);
}

ErrorCode ShareGroups::remove_member(const ShareGroup& group, const std::string& member,
                                     trace::Departure departure) {
    Tracer& tracer = context_.env.tracer();
    const trace::MemberLeft event{tracer.intern(group.id), tracer.intern(member),
                                  tracer.intern(group.members.at(member).metadata.client_id),
                                  departure};
    const ShareGroupMetadataValue next{group.metadata.epoch + 1,
                                       group.topics_hash(context_.topics, member, {})};
    std::vector<GroupRecord> records{{ShareGroupCurrentMemberAssignmentKey{group.id, member}, {}},
                                     {ShareGroupTargetAssignmentMemberKey{group.id, member}, {}},
                                     {ShareGroupMemberMetadataKey{group.id, member}, {}},
                                     {ShareGroupMetadataKey{group.id}, next}};
    if (group.members.size() == 1 && context_.fixes.has(Fix::kafka_20442))
        records.push_back({ShareGroupTargetAssignmentMetadataKey{group.id},
                           ShareGroupTargetAssignmentMetadataValue{next.epoch}});
    return store(records, event);
}

void ShareGroups::set_deadline(ShareGroup::Member& member, Duration after) {
    member.expires = context_.env.clock().now() + after;
    if (member.expires < timer_.due()) timer_.arm_at(member.expires);
}

std::int32_t ShareGroups::expire(std::string_view id, std::string_view who) {
    const auto group = groups_.find(id);
    if (group == groups_.end()) return 0;
    std::int32_t count = 0;
    for (auto& [member_id, member] : group->second.members) {
        if (!who.empty() && who != member_id && who != member.metadata.client_id) continue;
        set_deadline(member, {});
        ++count;
    }
    return count;
}

void ShareGroups::on_time() {
    const Instant now = context_.env.clock().now();
    for (auto& [id, group] : groups_)
        for (auto next = group.members.begin(); next != group.members.end();) {
            auto& [member_id, member] = *next++;  // a removal erases it
            if (member.expires > now)
                set_deadline(member, member.expires - now);
            else if (remove_member(group, member_id, trace::Departure::expired) != ErrorCode::none)
                set_deadline(member, removal_retry_interval);
        }
    if (log_.take_appended()) context_.settle(log_.partition());
}

}  // namespace brokerscope::core
