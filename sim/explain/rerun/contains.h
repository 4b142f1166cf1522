#pragma once
// std::ranges::contains, which GCC 12 lacks.

#include <algorithm>
#include <functional>

namespace brokerscope::sim::cause {

template <class Range, class Value, class Projection = std::identity>
bool contains(const Range& range, const Value& value, Projection projection = {}) {
    return std::ranges::find(range, value, projection) != std::ranges::end(range);
}

}  // namespace brokerscope::sim::cause
