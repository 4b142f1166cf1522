#pragma once
// Finds a subset from which no item can be dropped: the faults behind a harm, the changes in a fix,
// or the parts of a scenario that is shrunk.

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

namespace brokerscope::sim {

/// The positions of the items that are kept, ascending.
using Subset = std::vector<std::size_t>;
/// Returns the position of the first subset that suffices. It may test several in parallel.
using FirstSufficient = std::function<std::optional<std::size_t>(const std::vector<Subset>&)>;

/// Drops runs of `run_length` items, then half as many, and in the end single items until none can
/// go (delta debugging; Zeller and Hildebrandt, 2002). Earlier items are dropped first. A test need
/// not be monotonic. Pre: all `count` items together suffice.
Subset minimize(std::size_t count, std::size_t run_length, const FirstSufficient& first_sufficient);

/// The same for a test of one set of items at a time.
template <class Item, class Test>
std::vector<Item> minimize(const std::vector<Item>& items, std::size_t run_length,
                           const Test& suffices) {
    const auto items_at = [&](const Subset& subset) {
        std::vector<Item> kept;
        kept.reserve(subset.size());
        for (const std::size_t position : subset) kept.push_back(items[position]);
        return kept;
    };
    const auto first = [&](const std::vector<Subset>& subsets) -> std::optional<std::size_t> {
        for (std::size_t i = 0; i < subsets.size(); ++i)
            if (suffices(items_at(subsets[i]))) return i;
        return std::nullopt;
    };
    return items_at(minimize(items.size(), run_length, first));
}

}  // namespace brokerscope::sim
