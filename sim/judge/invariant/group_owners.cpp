#include "sim/judge/invariant/group_owners.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

std::string GroupOwners::name(const Share& share) const {
    return fmt::format("{}/{} of group {}", names_.text(share.second.topic), share.second.index,
                       names_.text(share.first));
}

std::optional<std::string> GroupOwners::on_event(const trace::Event& event) {
    const trace::Payload& payload = event.payload;
    note_static_member(payload);
    note_upgrade(payload);
    if (const auto* assigned = std::get_if<trace::PartitionAssigned>(&payload))
        return on_assigned(*assigned);
    if (const auto* acquired = std::get_if<trace::PartitionAcquired>(&payload))
        return on_acquired(event.node, *acquired);
    if (const auto* joined = std::get_if<trace::MemberJoined>(&payload)) {
        in_[joined->group].insert(joined->client);
    } else if (const auto* left = std::get_if<trace::MemberLeft>(&payload)) {
        in_[left->group].erase(left->client);
        // An empty group can be deleted, and then starts at generation 1 again.
        if (in_[left->group].empty()) {
            const auto is_of_group = [&](const auto& one) {
                return one.first.first == left->group;
            };
            std::erase_if(given_, is_of_group);
            std::erase_if(held_, is_of_group);
        }
        // Who takes a static member's place has what it had, in the same generation (KIP-345).
        if (left->departure == trace::Departure::replaced)
            std::erase_if(given_, [&](const auto& given) {
                return given.first.first == left->group && given.second.member == left->member;
            });
    } else if (const auto* revoked = std::get_if<trace::PartitionRevoked>(&payload)) {
        const auto held = held_.find({revoked->group, revoked->partition});
        if (held != held_.end() && held->second.by == event.node) held_.erase(held);
    } else if (const auto* crashed = std::get_if<trace::NodeCrashed>(&payload)) {
        forget(event.node);
        if (crashed->power) lost_storage_[event.node].clear();
    } else if (std::holds_alternative<trace::NodeStopped>(payload)) {
        forget(event.node);
    } else if (std::holds_alternative<trace::DiskLost>(payload)) {
        lost_storage_[event.node].clear();
    } else if (const auto* started = std::get_if<trace::CoordinatorStarted>(&payload)) {
        // With the end of its log it may have lost members, who do not know it yet, and
        // generations, whose numbers come again.
        const auto lost = lost_storage_.find(event.node);
        if (lost != lost_storage_.end() && lost->second.insert(started->partition).second) {
            in_.clear();
            given_.clear();
        }
    } else if (const auto* elected = std::get_if<trace::LeaderElected>(&payload)) {
        // An unclean election can lose members and generations too.
        if (elected->unclean && names_.text(elected->partition.topic) == "__consumer_offsets") {
            in_.clear();
            given_.clear();
        }
    } else if (const auto* deleted = std::get_if<trace::TopicDeleted>(&payload)) {
        deleted_topics_.insert(deleted->topic);
    } else if (const auto* created = std::get_if<trace::TopicCreated>(&payload)) {
        std::erase_if(successions_,
                      [&](const auto& one) { return one.first.second.topic == created->topic; });
    }
    return std::nullopt;
}

void GroupOwners::note_static_member(const trace::Payload& payload) {
    if (const auto* request = std::get_if<trace::MessageDelivered>(&payload)) {
        if (request->api != core::ApiKey::join_group || request->kind != trace::Kind::request)
            return;
        classic_clients_.insert(request->from);
        const auto member = static_members_.find(request->from);
        if (member != static_members_.end()) member->second.has_rejoined = true;
    } else if (const auto* joined = std::get_if<trace::MemberJoined>(&payload)) {
        if (!names_.text(joined->instance).empty() && classic_clients_.contains(joined->client))
            static_members_[joined->client] = {.group = joined->group};
    } else if (const auto* rebalance = std::get_if<trace::GroupRebalancing>(&payload)) {
        for (auto& [client, member] : static_members_)
            if (member.group == rebalance->group && client != rebalance->client)
                member.has_rejoined = false;
    }
}

/// A classic rebalance that starts over clears all assignments, although cooperative members keep
/// their partitions. An upgrade to KIP-848 at that moment takes them to be free
/// (GroupMetadataManager.resetAndPropagateAssignmentWithError, ConsumerGroup.fromClassicGroup).
void GroupOwners::note_upgrade(const trace::Payload& payload) {
    if (const auto* started = std::get_if<trace::GroupRebalancing>(&payload)) {
        ++rebalances_[started->group];
    } else if (const auto* completed = std::get_if<trace::GroupRebalanced>(&payload)) {
        rebalances_.erase(completed->group);
    } else if (const auto* joined = std::get_if<trace::MemberJoined>(&payload)) {
        const auto is_classic = [&](trace::Name client) {
            return classic_clients_.contains(client);
        };
        if (rebalances_[joined->group] < 2 || is_classic(joined->client) ||
            !std::ranges::all_of(in_[joined->group], is_classic))
            return;
        std::erase_if(held_, [&](const auto& held) {
            return held.first.first == joined->group && is_classic(held.second.by);
        });
    }
}

void GroupOwners::forget(trace::Name node) {
    std::erase_if(held_, [&](const auto& held) { return held.second.by == node; });
}

std::optional<std::string> GroupOwners::on_assigned(const trace::PartitionAssigned& fact) {
    const Share share{fact.group, fact.partition};
    const Given before = std::exchange(given_[share], {fact.generation, fact.member, fact.client});
    // A static member that came back has another member id and what it had before.
    if (before.generation != fact.generation || before.client == fact.client) return std::nullopt;
    return fmt::format("{} was assigned to both {} and {} in generation {}", name(share),
                       names_.text(before.client), names_.text(fact.client), fact.generation);
}

std::optional<std::string> GroupOwners::on_acquired(trace::Name node,
                                                    const trace::PartitionAcquired& fact) {
    const Share share{fact.group, fact.partition};
    // Who hears late of an older generation is fenced with its first word.
    if (held_[share].generation > fact.generation) return std::nullopt;
    const trace::Name before = std::exchange(held_[share], {fact.generation, node}).by;
    // A new topic with the same name is another topic, so its first owner need not wait for the old
    // one's. Events have no topic IDs, and the first assignment may still be of the old topic.
    if (deleted_topics_.contains(fact.partition.topic) && successions_[share] < 2) {
        ++successions_[share];
        return std::nullopt;
    }
    if (before == trace::Name{} || before == node || !in_[fact.group].contains(before))
        return std::nullopt;
    const auto member = static_members_.find(before);
    if (member != static_members_.end() && !member->second.has_rejoined) return std::nullopt;
    return fmt::format(
        "{} is owned by {} in generation {}, but {} is still a member and has not revoked it",
        name(share), names_.text(node), fact.generation, names_.text(before));
}

}  // namespace brokerscope::sim
