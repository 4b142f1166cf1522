#pragma once
// The groups of the scenario library: their names, in the order in which a course meets them.

#include "sim/tell/scene/bilingual.h"

#include <algorithm>
#include <string_view>

namespace brokerscope::sim::scene {

struct LibraryGroup {
    std::string_view id;
    Bilingual name;
};

inline constexpr LibraryGroup library_groups[] = {
    {"basics", {"Basics", "基础"}},
    {"ordering", {"Ordering", "顺序"}},
    {"duplicates", {"Duplicates", "重复"}},
    {"loss", {"Loss", "丢失"}},
    {"durability", {"Durability and replication", "持久性与副本"}},
    {"disk", {"Disk", "磁盘"}},
    {"groups", {"Consumer groups", "消费者组"}},
    {"offsets", {"Offsets", "偏移量"}},
    {"idempotence", {"Idempotence", "幂等"}},
    {"transactions", {"Transactions", "事务"}},
    {"control-plane", {"Control plane", "控制面"}},
    {"clients", {"Clients", "客户端"}},
    {"performance", {"Performance", "性能"}},
    {"patterns", {"Patterns", "模式"}},
};

/// An unknown group comes last.
inline std::size_t rank_of_group(std::string_view group) {
    const auto* const at = std::ranges::find(library_groups, group, &LibraryGroup::id);
    return static_cast<std::size_t>(at - std::begin(library_groups));
}

/// An unknown group is named by its ID.
inline std::string_view name_of_group(std::string_view group, std::string_view language) {
    const std::size_t rank = rank_of_group(group);
    return rank < std::size(library_groups) ? library_groups[rank].name.in(language) : group;
}

}  // namespace brokerscope::sim::scene
