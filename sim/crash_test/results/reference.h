#pragma once
// The two runs without faults, whose results every trial is compared with.

#include "sim/crash_test/pool/trial_pool.h"
#include "sim/crash_test/search.h"

#include <expected>
#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope::sim::crash_test {

struct Reference {
    std::vector<ReferenceResult> results;
    Outcome outcome;
    TrialPlan plan;           ///< for the trials, but for their fault
    bool runs_alone = false;  ///< two copies at a time do not work
    /// See SearchResult.
    std::set<std::pair<std::string, std::string>> ignored_offsets = {};
};

/// Returns an empty problem if `go_on` says no.
std::expected<Reference, Problem> find_reference(const Spec& spec, const SearchOptions& options,
                                                 TrialPool& pool,
                                                 const std::function<bool()>& go_on);

}  // namespace brokerscope::sim::crash_test
