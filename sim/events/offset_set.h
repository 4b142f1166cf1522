#pragma once
// A set of offsets that come and go mostly in a row: kept as stretches, not one by one.

#include "core/base/types.h"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>

namespace brokerscope::sim {

class OffsetSet {
public:
    bool empty() const { return stretches_.empty(); }
    void clear() { stretches_.clear(); }
    /// Pre: it is not empty.
    core::Offset lowest() const { return stretches_.begin()->second; }

    bool contains(core::Offset offset) const {
        const auto stretch = stretches_.upper_bound(offset);
        return stretch != stretches_.end() && stretch->second <= offset;
    }
    /// Adds [from, from + count), whether or not some of them are there.
    void insert(core::Offset from, std::int64_t count) {
        if (count <= 0) return;
        core::Offset end = from + count;
        auto stretch = stretches_.lower_bound(from);
        while (stretch != stretches_.end() && stretch->second <= end) {
            from = std::min(from, stretch->second);
            end = std::max(end, stretch->first);
            stretch = stretches_.erase(stretch);
        }
        stretches_.emplace_hint(stretch, end, from);
    }
    /// The lowest member of [from, from + count).
    std::optional<core::Offset> first_in(core::Offset from, std::int64_t count) const {
        const auto stretch = stretches_.upper_bound(from);
        if (stretch == stretches_.end() || stretch->second >= from + count) return std::nullopt;
        return std::max(from, stretch->second);
    }

    void erase(core::Offset from, std::int64_t count) {
        const core::Offset end = from + count;
        for (auto at = stretches_.upper_bound(from); at != stretches_.end() && at->second < end;) {
            if (at->second < from) stretches_.emplace(from, at->second);
            at->second = end;
            at = at->first <= end ? stretches_.erase(at) : std::next(at);
        }
    }

    void erase(core::Offset offset) {
        const auto stretch = stretches_.upper_bound(offset);
        if (stretch == stretches_.end() || stretch->second > offset) return;
        const core::Offset from = stretch->second;
        stretch->second = offset + 1;
        if (stretch->second == stretch->first) stretches_.erase(stretch);
        if (from < offset) stretches_.emplace(offset, from);
    }

private:
    /// Their ends, and where each begins: taking the lowest away changes no key.
    std::map<core::Offset, core::Offset> stretches_;
};

}  // namespace brokerscope::sim
