#pragma once
// What a report can say about real clients, of which only the requests and responses are visible.

#include "sim/judge/verdict/report.h"
#include "sim/judge/verdict/scope_filter.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace brokerscope::sim {

/// The counts of one client, or of all if `client` is empty. A record that a real client puts into
/// another batch counts as sent once.
Counts reported_counts(const scenario::Scenario& scenario, const RunFacts& facts,
                       std::string_view client = {});

/// How many of the violations in `row` may be deliberate or handled, for all that the requests
/// show.
struct Uncertain {
    std::int64_t count = 0;
    Promise reason;
};
Uncertain uncertain_in(Check check, const CheckRow& row, const RunFacts& facts);

/// Why a real client may have violated `check` without its requests showing it.
std::optional<Promise> unobservable(Check check, const ScopeFilter& scope,
                                    const scenario::Scenario& scenario, const RunFacts& facts);

}  // namespace brokerscope::sim
