#include "sim/judge/metrics/compared_figures.h"

#include "core/base/int128.h"

#include <algorithm>

namespace brokerscope::sim {

using Relation = scenario::Comparison::Relation;

scenario::Comparison bound_of(Relation relation, std::int64_t factor, std::int64_t theirs) {
    const bool is_floor = relation == Relation::at_least;
    const core::Int128 bound = (core::Int128{theirs} * factor + (is_floor ? 999 : 0)) / 1'000;
    return {relation, static_cast<std::int64_t>(
                          std::clamp<core::Int128>(bound, is_floor ? 1 : 0, INT64_MAX))};
}

bool holds_against(const scenario::Compared& wanted, std::int64_t ours, std::int64_t theirs) {
    const auto keeps = [&](Relation relation, const std::optional<std::int64_t>& factor) {
        return !factor || bound_of(relation, *factor, theirs).holds(ours, 0);
    };
    return keeps(Relation::at_least, wanted.at_least) && keeps(Relation::at_most, wanted.at_most);
}

}  // namespace brokerscope::sim
