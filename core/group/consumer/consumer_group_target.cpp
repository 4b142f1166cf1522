// The target assignment of a KIP-848 group, and each member's steps toward it.

#include "core/base/assert.h"
#include "core/base/hash.h"
#include "core/group/consumer/consumer_group.h"
#include "core/group/consumer/consumer_group_draft.h"
#include "core/group/consumer/topic_pattern.h"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

namespace brokerscope::core {

namespace {

/// Those of `wanted` that some member owns or has yet to revoke.
AssignedPartitions held_among(const AssignedPartitions& wanted, const ConsumerGroupState& group) {
    AssignedPartitions held;
    for (const auto& [topic, partitions] : wanted)
        for (const auto& [id, member] : group.members)
            for (const auto* all :
                 {&member.assignment.assigned, &member.assignment.pending_revocation})
                if (const auto own = all->find(topic); own != all->end())
                    for (const std::int32_t partition : own->second)
                        if (partitions.contains(partition)) held[topic].insert(partition);
    return held;
}

/// The value of `id`, or null. `next` advances, so a pass over sorted IDs is one pass over the map.
template <class Map>
const Map::mapped_type* find_in_order(const Map& map, typename Map::const_iterator& next,
                                      const std::string& id) {
    for (; next != map.end(); ++next) {
        const int order = next->first.compare(id);
        if (order == 0) return &(next++)->second;
        if (order > 0) break;
    }
    return nullptr;
}

bool subscribe_alike(const ConsumerGroupMember& a, const ConsumerGroupMember& b) {
    return a.metadata.subscribed_topic_names == b.metadata.subscribed_topic_names &&
           a.metadata.subscribed_topic_regex == b.metadata.subscribed_topic_regex;
}

}  // namespace

/// Starts a new epoch if a member or the topics have changed, and computes the missing target.
void ConsumerGroup::update_target(const std::string& client, std::optional<trace::Rebalance> change,
                                  WallTime wall, Draft& draft) const {
    if (change)
        begin_epoch(client, *change, draft);
    else if (hash_topics(draft.state()) != state_.metadata_hash)
        begin_epoch(client, trace::Rebalance::topics, draft);
    // GroupMetadataManager.canComputeNextTargetAssignment in Kafka 4.3
    const Duration interval = config_.consumer_assignment_interval;
    const std::int64_t last = draft.state().target_time_ms;
    const bool is_too_soon = fixes_.has(Fix::kip_1263) && last != 0 && interval > Duration{} &&
                             wall.value < last + (interval.ns / milliseconds(1).ns);
    if (draft.state().epoch > draft.state().target_epoch && !is_too_soon) assign(wall, draft);
}

void ConsumerGroup::begin_epoch(const std::string& client, trace::Rebalance why,
                                Draft& draft) const {
    const std::int32_t epoch = std::max(draft.state().epoch, fixes_.has(Fix::kip_1263) ? 1 : 0);
    draft.write(ConsumerGroupMetadataKey{id_},
                ConsumerGroupMetadataValue{epoch + 1, hash_topics(draft.state())});
    draft.turn.events.push_back(trace::GroupRebalancing{name(id_), epoch, name(client), why});
}

/// Computes what everybody is to have in the group's epoch.
void ConsumerGroup::assign(WallTime wall, Draft& draft) const {
    const ConsumerGroupState& group = draft.state();
    ServerAssignorInput input;
    auto next = group.target.begin();
    // Most members subscribe as the previous one does, and a pattern is matched against all topics.
    const ConsumerGroupMember* previous = nullptr;
    std::vector<GroupTopics::Topic> topics;
    for (const auto& [id, member] : group.members) {
        ServerAssignorInput::Member& reader =
            input.members.try_emplace(input.members.end(), id)->second;
        reader.instance_id = member.metadata.instance_id;
        if (const auto* target = find_in_order(group.target, next, id)) reader.assigned = *target;
        if (previous == nullptr || !subscribe_alike(*previous, member)) topics = topics_of(member);
        previous = &member;
        for (const GroupTopics::Topic& topic : topics) {
            reader.subscribed_topics.insert(topic.id);
            input.partitions[topic.id] = topic.partitions;
        }
    }
    const std::string assignor = assignor_of(group);
    const std::int32_t epoch = group.epoch;
    const TargetAssignment assignment = find_server_assignor(assignor)->assign(input);
    next = group.target.begin();
    for (const auto& [id, target] : assignment) {
        const auto* before = find_in_order(group.target, next, id);
        if (before == nullptr || *before != target) draft.write_target(id, target);
    }
    draft.write(ConsumerGroupTargetAssignmentMetadataKey{id_},
                ConsumerGroupTargetAssignmentMetadataValue{
                    epoch, fixes_.has(Fix::kip_1263) ? wall.value : 0});
    // The events stay in memory until their records are committed, so they get no spare room.
    std::size_t events = draft.turn.events.size() + 1;
    for (const auto& [topic, partitions] : input.partitions)
        events += static_cast<std::size_t>(partitions);
    draft.turn.events.reserve(events);
    tell_assigned(assignment, assignor, draft);
}

std::string ConsumerGroup::assignor_of(const ConsumerGroupState& group) const {
    return group.preferred_assignor().value_or(config_.consumer_assignors.front());
}

/// From the first on a partition is its next owner's, though the one before may still have to give
/// it back.
void ConsumerGroup::tell_assigned(const TargetAssignment& assignment, std::string_view assignor,
                                  Draft& draft) const {
    const std::int32_t epoch = draft.state().epoch;
    draft.turn.events.push_back(trace::GroupRebalanced{
        name(id_), epoch, static_cast<std::int32_t>(assignment.size()), name(assignor)});
    const trace::Name group = name(id_);
    std::map<Uuid, trace::Name> topic_names;
    auto next = draft.state().members.begin();
    for (const auto& [id, target] : assignment) {
        const ConsumerGroupMember* known = find_in_order(draft.state().members, next, id);
        ASSERT(known != nullptr);
        const trace::Name member = name(id);
        const trace::Name client = name(known->metadata.client_id);
        for (const auto& [topic, partitions] : target) {
            trace::Name& topic_name = topic_names[topic];
            if (topic_name == trace::Name{}) topic_name = name(topics_.name_of(topic));
            for (const std::int32_t partition : partitions)
                draft.turn.events.push_back(trace::PartitionAssigned{
                    group, epoch, trace::Partition{topic_name, partition}, member, client});
        }
    }
}

MemberAssignment ConsumerGroup::next_assignment(const std::string& member,
                                                const std::optional<AssignedPartitions>& owned,
                                                const Draft& draft) const {
    const ConsumerGroupState& group = draft.state();
    const ConsumerGroupMember& reader = group.members.at(member);
    const bool follows_subscription = fixes_.has(Fix::kafka_19431);
    const auto known = state_.members.find(member);
    const bool has_resubscribed = follows_subscription && (known == state_.members.end() ||
                                                           !subscribe_alike(known->second, reader));
    MemberAssignment before = reader.assignment;
    if (before.is_reconciled_to(group.target_epoch) && !has_resubscribed) return before;
    // It has nothing any more (check_epoch), and begins from there.
    if (before.state == MemberState::unknown) before.state = MemberState::unreleased_partitions;
    AssignedPartitions target = group.target_of(member);
    std::set<Uuid> subscribed;
    if (follows_subscription) {
        for (const GroupTopics::Topic& topic : topics_of(reader)) subscribed.insert(topic.id);
        target = of_topics(std::move(target), subscribed);
    }
    MemberAssignment next =
        reconcile(before, {.target_epoch = group.target_epoch,
                           .target = target,
                           .owned = owned,
                           .held = held_among(without(target, before.assigned), group),
                           .counts_revocations = !follows_subscription});
    if (has_resubscribed) next = keep_only(std::move(next), subscribed, owned);
    if (fixes_.has(Fix::kip_1251)) note_assignment_epochs(next, before);
    return next;
}

/// Takes the member a step toward its target, and returns its new assignment.
MemberAssignment ConsumerGroup::advance(const std::string& member,
                                        const std::optional<AssignedPartitions>& owned, Instant now,
                                        Draft& draft) {
    const ConsumerGroupMember& reader = draft.state().members.at(member);
    MemberAssignment next = next_assignment(member, owned, draft);
    if (next == reader.assignment) return next;
    draft.end_with_assignment(member, next);
    // A classic member has deadlines for JoinGroup and SyncGroup instead.
    const bool must_revoke =
        next.state == MemberState::unrevoked_partitions && !reader.is_classic();
    deadlines_[member].revocation =
        must_revoke ? now + milliseconds(reader.metadata.rebalance_timeout_ms) : Instant::never();
    return next;
}

std::vector<std::string> ConsumerGroup::resolve(const std::string& pattern) const {
    std::vector<std::string> topics = topics_matching(pattern, topics_.names());
    if (pattern_filter_ && *pattern_filter_) std::erase_if(topics, std::not_fn(*pattern_filter_));
    return topics;
}

std::set<std::string> ConsumerGroup::subscribed_topics(const ConsumerGroupState& state) const {
    std::set<std::string> names;
    for (const auto& [topic, members] : state.topic_subscribers) names.insert(topic);
    for (const auto& [pattern, members] : state.pattern_subscribers)
        for (std::string& topic : resolve(pattern)) names.insert(std::move(topic));
    return names;
}

std::vector<GroupTopics::Topic> ConsumerGroup::topics_of(const ConsumerGroupMember& member) const {
    std::vector<std::string> names = member.metadata.subscribed_topic_names;
    if (const auto& pattern = member.metadata.subscribed_topic_regex)
        std::ranges::move(resolve(*pattern), std::back_inserter(names));
    std::vector<GroupTopics::Topic> topics;
    for (const std::string& topic : names)
        if (const auto known = topics_.find(topic)) topics.push_back(*known);
    return topics;
}

/// Another one if a topic that somebody reads comes, goes or grows.
std::int64_t ConsumerGroup::hash_topics(const ConsumerGroupState& state) const {
    std::uint64_t hash = 0;
    for (const std::string& topic : subscribed_topics(state))
        if (const auto known = topics_.find(topic)) {
            hash = hash64(std::as_bytes(std::span{known->id.bytes}), hash64(topic, hash));
            hash = hash_step(hash, static_cast<std::uint64_t>(known->partitions));
        }
    return static_cast<std::int64_t>(hash);
}

}  // namespace brokerscope::core
