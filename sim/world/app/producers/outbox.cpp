#include "sim/world/app/producers/outbox.h"

#include "core/base/assert.h"

#include <algorithm>

namespace brokerscope::sim {

std::int64_t Outbox::next(std::uint32_t entry) const {
    const std::int64_t n = made(entry) + 1;
    if (entry >= made_before_.size() || n > made_before_[entry]) return made_in_all_ + 1;
    const auto behind = std::ranges::upper_bound(before_[entry], n, {}, &Stretch::n);
    ASSERT(behind != before_[entry].begin());
    const Stretch& stretch = *std::prev(behind);
    return stretch.first + (n - stretch.n);
}

std::int64_t Outbox::make(std::uint32_t entry) {
    const std::int64_t number = next(entry);
    if (entry >= made_.size()) made_.resize(entry + 1, 0);
    const std::int64_t n = ++made_[entry];
    if (number <= made_in_all_) return number;
    made_in_all_ = number;
    const bool continues = !stretches_.empty() && stretches_.back().entry == entry;
    if (!continues) stretches_.push_back({number, n, entry});
    return number;
}

RecordOrigin Outbox::origin(std::int64_t number) const {
    ASSERT(number >= 1 && number <= made_in_all_);
    auto at = std::ranges::upper_bound(stretches_, number, {}, &Stretch::first);
    ASSERT(at != stretches_.begin());
    --at;
    return {at->entry, at->n + (number - at->first)};
}

void Outbox::sent(std::int64_t first, std::int64_t count) {
    // Nearly always the records follow those that were sent last.
    if (!open_.empty() && open_.rbegin()->second == first) {
        open_.rbegin()->second = first + count;
        return;
    }
    answered(first, count);  // sent again: no part may stand twice
    open_[first] = first + count;
}

void Outbox::answered(std::int64_t first, std::int64_t count) {
    const std::int64_t end = first + count;
    auto at = open_.upper_bound(first);
    if (at != open_.begin()) --at;
    while (at != open_.end() && at->first < end) {
        const auto [from, to] = *at;
        if (to <= first) {
            ++at;
            continue;
        }
        if (from < first) {
            (at++)->second = first;
            if (to > end) open_.emplace_hint(at, end, to);
        } else if (to > end) {
            auto node = open_.extract(at++);
            node.key() = end;
            open_.insert(at, std::move(node));
        } else {
            at = open_.erase(at);
        }
    }
}

void Outbox::forget() {
    // Who was told to begin anew before it had got that far knows the rest still.
    made_before_.resize(std::max(made_before_.size(), made_.size()), 0);
    for (std::size_t entry = 0; entry < made_.size(); ++entry)
        made_before_[entry] = std::max(made_before_[entry], made_[entry]);
    before_.assign(made_before_.size(), {});
    for (const Stretch& stretch : stretches_) before_[stretch.entry].push_back(stretch);
    std::ranges::fill(made_, 0);
    open_.clear();
}

}  // namespace brokerscope::sim
