#include "core/group/consumer/member_assignment.h"

#include "core/base/assert.h"
#include "core/base/mutant.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace brokerscope::core {

AssignedPartitions in_both(const AssignedPartitions& a, const AssignedPartitions& b) {
    return without(a, without(a, b));
}

AssignedPartitions without(const AssignedPartitions& a, const AssignedPartitions& b) {
    AssignedPartitions rest;
    for (const auto& [topic, partitions] : a) {
        const auto removed = b.find(topic);
        if (removed == b.end()) {
            rest.insert({topic, partitions});
            continue;
        }
        std::set<std::int32_t> left;
        std::ranges::set_difference(partitions, removed->second, std::inserter(left, left.end()));
        if (!left.empty()) rest.emplace(topic, std::move(left));
    }
    return rest;
}

AssignedPartitions together(AssignedPartitions a, const AssignedPartitions& b) {
    for (const auto& [topic, partitions] : b) a[topic].insert(partitions.begin(), partitions.end());
    return a;
}

namespace {

/// A member that does not say what it has has not given anything back.
bool still_has(const std::optional<AssignedPartitions>& owned, const AssignedPartitions& some) {
    return !owned || !in_both(*owned, some).empty();
}

MemberAssignment approach(const MemberAssignment& member, std::int32_t epoch,
                          const ReconciliationInput& input) {
    MemberAssignment next{.epoch = epoch,
                          .previous_epoch = member.epoch,
                          .assigned = in_both(member.assigned, input.target)};
    next.pending_revocation = without(member.assigned, next.assigned);
    if (!next.pending_revocation.empty() && still_has(input.owned, next.pending_revocation)) {
        next.state = MemberState::unrevoked_partitions;
        return next;
    }
    next.pending_revocation.clear();
    const AssignedPartitions missing = without(input.target, next.assigned);
    // What the member has just revoked is free for it (CurrentAssignmentBuilder).
    const AssignedPartitions held = without(input.held, member.pending_revocation);
    const AssignedPartitions free =
        mutated(Mutant::given_while_in_use) ? missing : without(missing, held);
    next.state = free == missing ? MemberState::stable : MemberState::unreleased_partitions;
    next.assigned = together(std::move(next.assigned), free);
    next.epoch = input.target_epoch;
    return next;
}

}  // namespace

MemberAssignment reconcile(const MemberAssignment& member, const ReconciliationInput& input) {
    switch (member.state) {
        case MemberState::stable:
            if (member.epoch == input.target_epoch) return member;
            return approach(member, member.epoch, input);
        case MemberState::unrevoked_partitions:
            if (still_has(input.owned, member.pending_revocation)) return member;
            return approach(member, member.epoch + (input.counts_revocations ? 1 : 0), input);
        case MemberState::unreleased_partitions: return approach(member, member.epoch, input);
        case MemberState::unknown: break;
    }
    UNREACHABLE("a member in an unknown state has to join anew");
}

AssignedPartitions of_topics(AssignedPartitions partitions, const std::set<Uuid>& topics) {
    std::erase_if(partitions, [&](const auto& topic) { return !topics.contains(topic.first); });
    return partitions;
}

/// CurrentAssignmentBuilder.updateCurrentAssignment in Kafka 4.2
MemberAssignment keep_only(MemberAssignment member, const std::set<Uuid>& topics,
                           const std::optional<AssignedPartitions>& owned) {
    AssignedPartitions kept = of_topics(member.assigned, topics);
    if (kept == member.assigned) return member;
    AssignedPartitions revoked =
        together(without(member.assigned, kept), member.pending_revocation);
    member.previous_epoch = member.epoch;
    member.assigned = std::move(kept);
    if (still_has(owned, revoked)) {
        member.state = MemberState::unrevoked_partitions;
        member.pending_revocation = std::move(revoked);
    }
    return member;
}

void note_assignment_epochs(MemberAssignment& next, const MemberAssignment& before) {
    next.assigned_in.clear();
    const auto note = [&](const AssignedPartitions& partitions, const AssignedPartitions& kept) {
        for (const auto& [topic, indexes] : partitions)
            for (const std::int32_t index : indexes) {
                const auto had = kept.find(topic);
                const auto since = before.assigned_in.find({topic, index});
                const bool is_kept = had != kept.end() && had->second.contains(index) &&
                                     since != before.assigned_in.end();
                next.assigned_in[{topic, index}] = is_kept ? since->second : next.epoch;
            }
    };
    note(next.assigned, before.assigned);
    note(next.pending_revocation, next.pending_revocation);
}

}  // namespace brokerscope::core
