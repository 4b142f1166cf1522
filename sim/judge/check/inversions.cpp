#include "sim/judge/check/inversions.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

Standings::Standings(std::vector<std::uint64_t> all)
    : sorted_(std::move(all)), sums_(sorted_.size() + 1) {
    // Ranks from 0 on are their own places.
    if (std::ranges::all_of(sorted_, [&](std::uint64_t one) { return one < sorted_.size(); }))
        sorted_ = std::vector<std::uint64_t>();
    std::ranges::sort(sorted_);
}

std::size_t Standings::place(std::uint64_t number) const {
    if (sorted_.empty()) return std::min<std::size_t>(number, sums_.size() - 1);
    return static_cast<std::size_t>(std::ranges::lower_bound(sorted_, number) - sorted_.begin());
}

void Standings::add(std::uint64_t number) {
    ++size_;
    for (std::size_t i = place(number) + 1; i < sums_.size(); i += i & -i) ++sums_[i];
}

std::int64_t Standings::count_from(std::uint64_t least) const {
    std::int64_t below = 0;
    for (std::size_t i = place(least); i > 0; i -= i & -i) below += sums_[i];
    return size_ - below;
}

}  // namespace brokerscope::sim
