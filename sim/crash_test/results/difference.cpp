#include "sim/crash_test/results/difference.h"

#include <map>
#include <set>
#include <string_view>

namespace brokerscope::sim::crash_test {

namespace {

std::map<std::string_view, std::size_t> counts_of(const Items& items) {
    std::map<std::string_view, std::size_t> counts;
    for (const std::string& item : items) ++counts[item];
    return counts;
}

/// Takes one copy of `item` from `counts`, if there is one.
bool take(std::map<std::string_view, std::size_t>& counts, std::string_view item) {
    const auto found = counts.find(item);
    if (found == counts.end() || found->second == 0) return false;
    --found->second;
    return true;
}

}  // namespace

Difference compare(const ResultCheck& check, const Items& reference, const Items& found) {
    Difference difference{check, reference.size()};
    auto available = counts_of(found);
    for (const std::string& item : reference)
        if (!take(available, item)) difference.missing.push_back(item);
    if (!check.is_exactly_once) return difference;
    auto allowed = counts_of(reference);
    for (const std::string& item : found)
        if (!take(allowed, item))
            (allowed.contains(item) ? difference.duplicated : difference.unexpected)
                .push_back(item);
    return difference;
}

std::expected<Items, Difference> agree(const ResultCheck& check, const Items& first,
                                       const Items& second) {
    const auto compared = [&](const Items& items) {
        if (check.is_exactly_once) return items;
        const std::set<std::string> distinct(items.begin(), items.end());
        return Items(distinct.begin(), distinct.end());
    };
    const Difference difference = compare({check.what, true}, compared(first), compared(second));
    if (!difference.is_empty()) return std::unexpected(difference);
    Items common;
    auto available = counts_of(second);
    for (const std::string& item : first)
        if (take(available, item)) common.push_back(item);
    return common;
}

}  // namespace brokerscope::sim::crash_test
