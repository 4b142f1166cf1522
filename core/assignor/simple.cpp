#include "core/assignor/simple.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace brokerscope::core {

namespace {

using SharedPartition = std::pair<Uuid, std::int32_t>;

/// `sharers` has the partitions to assign, each with a count of 0.
void share_evenly(const std::vector<std::pair<const SimpleMember*, SimpleMember*>>& members,
                  std::map<SharedPartition, std::size_t> sharers) {
    if (members.empty() || sharers.empty()) return;
    const auto divide_up = [](std::size_t a, std::size_t b) { return (a + b - 1) / b; };
    const std::size_t sharing = divide_up(members.size(), sharers.size());
    const std::size_t total = sharing * sharers.size();
    std::vector<std::size_t> wanted(members.size());
    for (std::size_t i = 0; i < members.size(); ++i) {
        wanted[i] =
            divide_up(total * (i + 1), members.size()) - divide_up(total * i, members.size());
        const auto& [before, after] = members[i];
        for (const SharedPartition& partition : before->partitions) {
            const auto found = sharers.find(partition);
            if (wanted[i] == 0 || found == sharers.end() || found->second == sharing) continue;
            after->partitions.insert(partition);
            ++found->second;
            --wanted[i];
        }
    }
    std::size_t next = 0;
    for (auto& [partition, count] : sharers)
        for (std::size_t tried = 0; count < sharing && tried < members.size(); ++tried) {
            const std::size_t i = next++ % members.size();
            if (wanted[i] == 0 || !members[i].second->partitions.insert(partition).second) continue;
            ++count;
            --wanted[i];
        }
}

}  // namespace

void assign_simple(std::span<SimpleMember> members,
                   const std::map<Uuid, std::set<std::int32_t>>& partitions) {
    const std::vector<SimpleMember> before(members.begin(), members.end());
    for (SimpleMember& member : members) member.partitions.clear();
    const bool is_uniform = std::ranges::all_of(
        before, [&](const SimpleMember& member) { return member.topics == before.front().topics; });
    std::vector<std::pair<const SimpleMember*, SimpleMember*>> everyone;
    std::map<SharedPartition, std::size_t> sharers;
    for (const auto& [topic, numbers] : partitions) {
        decltype(everyone) subscribers;
        for (std::size_t i = 0; i < members.size(); ++i)
            if (members[i].topics.contains(topic))
                subscribers.emplace_back(&before[i], &members[i]);
        if (subscribers.empty()) continue;
        for (const std::int32_t number : numbers) sharers[{topic, number}] = 0;
        if (is_uniform)
            everyone = std::move(subscribers);
        else
            share_evenly(subscribers, std::exchange(sharers, {}));
    }
    share_evenly(everyone, std::move(sharers));
}

}  // namespace brokerscope::core
