#include "core/assignor/uniform.h"

#include "core/base/assert.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace brokerscope::core {

namespace {

/// What members still lack, and what is still nobody's.
class Rest {
public:
    void lacks(const std::string& member, std::size_t count) {
        if (count > 0) lacking_.emplace_back(member, count);
    }
    void add(const Uuid& topic, std::int32_t partition) { free_.emplace_back(topic, partition); }

    void deal_out(TargetAssignment& target) const {
        auto next = free_.begin();
        for (const auto& [member, count] : lacking_)
            for (std::size_t i = 0; i < count && next != free_.end(); ++i, ++next)
                target[member][next->first].insert(next->second);
        ASSERT(next == free_.end(), "the shares add up to all partitions");
    }

private:
    std::vector<std::pair<std::string, std::size_t>> lacking_;
    std::vector<std::pair<Uuid, std::int32_t>> free_;
};

/// Of `assigned` what is read, the first `quota` partitions at most; the others go to `rest`.
/// Returns what is left of the quota.
std::size_t keep(const AssignedPartitions& assigned, const std::set<Uuid>& topics,
                 std::size_t quota, AssignedPartitions& kept, Rest& rest) {
    for (const auto& [topic, partitions] : assigned) {
        if (!topics.contains(topic)) continue;
        for (const std::int32_t partition : partitions) {
            if (quota == 0) {
                rest.add(topic, partition);
                continue;
            }
            --quota;
            kept[topic].insert(partition);
        }
    }
    return quota;
}

bool exists(const ServerAssignorInput& input, const Uuid& topic, std::int32_t partition) {
    const auto count = input.partitions.find(topic);
    return count != input.partitions.end() && partition < count->second;
}

/// Whether a member names a topic or partition that does not exist.
bool has_unknown(const ServerAssignorInput& input) {
    for (const auto& [id, member] : input.members) {
        for (const Uuid& topic : member.subscribed_topics)
            if (!input.partitions.contains(topic)) return true;
        for (const auto& [topic, partitions] : member.assigned)
            if (!partitions.empty() && !exists(input, topic, *partitions.rbegin())) return true;
    }
    return false;
}

ServerAssignorInput without_unknown(ServerAssignorInput input) {
    for (auto& [id, member] : input.members) {
        std::erase_if(member.subscribed_topics,
                      [&](const Uuid& topic) { return !input.partitions.contains(topic); });
        for (auto& [topic, partitions] : member.assigned)
            std::erase_if(partitions,
                          [&](std::int32_t partition) { return !exists(input, topic, partition); });
    }
    return input;
}

}  // namespace

TargetAssignment assign_uniform_equal(const ServerAssignorInput& input) {
    const std::set<Uuid>& topics = input.members.begin()->second.subscribed_topics;
    Rest rest;
    std::size_t all = 0;
    for (const Uuid& topic : topics) {
        std::vector<bool> is_taken(static_cast<std::size_t>(input.partitions.at(topic)));
        all += is_taken.size();
        for (const auto& [id, member] : input.members)
            if (const auto assigned = member.assigned.find(topic);
                assigned != member.assigned.end())
                for (const std::int32_t partition : assigned->second)
                    is_taken.at(static_cast<std::size_t>(partition)) = true;
        for (std::size_t partition = 0; partition < is_taken.size(); ++partition)
            if (!is_taken[partition]) rest.add(topic, static_cast<std::int32_t>(partition));
    }
    const std::size_t least = all / input.members.size();
    std::size_t members_with_more = all % input.members.size();
    std::size_t members_left = input.members.size();
    TargetAssignment target;
    for (const auto& [id, member] : input.members) {
        bool gets_more = members_with_more > 0;
        std::size_t lacking = keep(member.assigned, topics, least + (gets_more ? 1 : 0),
                                   target.try_emplace(target.end(), id)->second, rest);
        // Who has not got it yet leaves the one more to those who have, if there are enough left.
        if (lacking > 0 && gets_more && members_left > members_with_more) {
            --lacking;
            gets_more = false;
        }
        rest.lacks(id, lacking);
        if (gets_more) --members_with_more;
        --members_left;
    }
    rest.deal_out(target);
    return target;
}

TargetAssignment assign_uniform(const ServerAssignorInput& input) {
    if (input.members.empty()) return {};
    if (has_unknown(input)) return assign_uniform(without_unknown(input));
    const std::set<Uuid>& topics = input.members.begin()->second.subscribed_topics;
    const bool all_equal = std::ranges::all_of(input.members, [&](const auto& member) {
        return member.second.subscribed_topics == topics;
    });
    return all_equal ? assign_uniform_equal(input) : assign_uniform_mixed(input);
}

}  // namespace brokerscope::core
