#include "core/assignor/sticky.h"

#include "core/assignor/strategies.h"
#include "core/base/mutant.h"
#include "core/protocol/decoder.h"
#include "core/protocol/message_codec.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

/// Version 0 ends before the generation, and carries no number to tell it by.
struct StickyData {
    WIRE_FIELDS(StickyData,
        (std::vector<TopicPartitions>, previous_assignment)
        (std::int32_t, generation, since(1), -1)
    )
};

struct CooperativeData {
    WIRE_FIELDS(CooperativeData,
        (std::int32_t, generation, every, -1)
    )
};

template <class Data>
SharedBytes encode(const Data& data) {
    return SharedBytes{protocol_detail::encode_exactly(
        [&]<class Sink>(Sink& sink) { Encoder<Sink>{sink, 1, false}.structure(data); })};
}

template <class Data>
std::optional<Data> decode(const SharedBytes& bytes, std::int16_t version) {
    Decoder decoder{bytes, 0, version, false};
    Data data;
    decoder.structure(data);
    if (decoder.error()) return std::nullopt;
    return data;
}

/// Members, what they read, and the topics that somebody reads; what they had is still missing.
StickyGroup subscriptions_of(const GroupSubscription& group) {
    StickyGroup sticky;
    for (const auto& [id, member] : group.members) {
        StickyMember& reader = sticky.members[id];
        for (const std::string& topic : member.subscription.topics) {
            const auto partitions = group.partitions.find(topic);
            if (partitions == group.partitions.end()) continue;
            reader.topics.insert(topic);
            sticky.partitions.insert(*partitions);
        }
    }
    return sticky;
}

bool claims(const StickyMember& member, const TopicPartition& partition) {
    return std::ranges::find(member.claimed, partition) != member.claimed.end();
}

}  // namespace

bool StickyGroup::has(const TopicPartition& partition) const {
    const auto topic = partitions.find(partition.topic);
    return topic != partitions.end() && 0 <= partition.partition &&
           partition.partition < topic->second;
}

Ownership settle_claims(const StickyGroup& group) {
    struct Claim {
        std::int32_t generation;
        const std::string* member;  ///< nullptr: of several
    };
    std::map<TopicPartition, Claim> latest;
    for (const auto& [id, member] : group.members)
        for (const TopicPartition& partition : member.claimed) {
            if (!group.has(partition)) continue;
            const auto [claim, is_first] =
                latest.try_emplace(partition, Claim{member.generation, &id});
            if (is_first || claim->second.member == &id) continue;
            if (member.generation > claim->second.generation)
                claim->second = {member.generation, &id};
            else if (member.generation == claim->second.generation)
                claim->second.member = nullptr;
        }
    Ownership ownership;
    for (const auto& [id, member] : group.members) ownership.owned[id];
    for (const auto& [partition, claim] : latest) {
        if (claim.member == nullptr)
            ownership.disputed.insert(partition);
        else
            ownership.owned[*claim.member].push_back(partition);
    }
    return ownership;
}

StickyAssignment assign_sticky_group(const StickyGroup& group) {
    if (group.members.empty()) return {};
    Ownership ownership = settle_claims(group);
    const std::set<std::string>& topics = group.members.begin()->second.topics;
    const bool all_equal = std::ranges::all_of(
        group.members, [&](const auto& member) { return member.second.topics == topics; });
    if (all_equal) return assign_equal_shares(group, std::move(ownership));

    StickyAssignment result{assign_mixed_shares(group, ownership), {}};
    for (const auto& [id, partitions] : result.assignment)
        for (const TopicPartition& partition : partitions)
            if (!claims(group.members.at(id), partition) &&
                std::ranges::any_of(group.members, [&](const auto& member) {
                    return claims(member.second, partition);
                }))
                result.moved.insert(partition);
    return result;
}

GroupAssignment assign_sticky(const GroupSubscription& group) {
    StickyGroup sticky = subscriptions_of(group);
    for (const auto& [id, member] : group.members) {
        LastAssignment last = decode_sticky_data(member.subscription.user_data);
        sticky.members[id].claimed = std::move(last.partitions);
        sticky.members[id].generation = last.generation;
    }
    return assign_sticky_group(sticky).assignment;
}

GroupAssignment assign_cooperative_sticky(const GroupSubscription& group) {
    StickyGroup sticky = subscriptions_of(group);
    for (const auto& [id, member] : group.members) {
        const ConsumerProtocolSubscription& subscription = member.subscription;
        sticky.members[id].claimed = one_by_one(subscription.owned_partitions);
        // Subscriptions have a field for it since version 2.
        sticky.members[id].generation = subscription.generation_id != -1
                                            ? subscription.generation_id
                                            : decode_generation(subscription.user_data);
    }
    StickyAssignment result = assign_sticky_group(sticky);
    if (mutated(Mutant::moved_at_once)) return std::move(result.assignment);
    for (auto& [id, partitions] : result.assignment)
        std::erase_if(partitions, [&](const TopicPartition& partition) {
            return result.moved.contains(partition);
        });
    return std::move(result.assignment);
}

SharedBytes encode_sticky_data(const LastAssignment& last) {
    return encode(StickyData{by_topic(last.partitions), last.generation});
}

LastAssignment decode_sticky_data(const std::optional<SharedBytes>& data) {
    if (!data) return {};
    auto read = decode<StickyData>(*data, 1);
    if (!read) read = decode<StickyData>(*data, 0);
    if (!read) return {};
    return {one_by_one(read->previous_assignment), read->generation};
}

SharedBytes encode_generation(std::int32_t generation) {
    return encode(CooperativeData{generation});
}

std::int32_t decode_generation(const std::optional<SharedBytes>& data) {
    if (!data) return -1;
    return decode<CooperativeData>(*data, 0).value_or(CooperativeData{}).generation;
}

}  // namespace brokerscope::core
