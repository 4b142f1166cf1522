#pragma once
// The groups of the scenario library: their names, in the order in which a course meets them.

#include "sim/language/catalog.h"

#include <algorithm>
#include <string_view>

namespace brokerscope::sim::scene {

struct LibraryGroup {
    std::string_view id;
    Translatable name;
};

inline constexpr LibraryGroup library_groups[] = {
    {"basics", msg("Basics")},
    {"ordering", msg("Ordering")},
    {"duplicates", msg("Duplicates")},
    {"loss", msg("Loss")},
    {"durability", msg("Durability and replication")},
    {"disk", msg("Disk")},
    {"groups", msg("Consumer groups")},
    {"offsets", msg("Offsets")},
    {"idempotence", msg("Idempotence")},
    {"transactions", msg("Transactions")},
    {"control-plane", msg("Control plane")},
    {"clients", msg("Clients")},
    {"performance", msg("Performance")},
    {"patterns", msg("Patterns")},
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
