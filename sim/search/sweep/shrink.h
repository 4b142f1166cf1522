#pragma once
// A scenario cut down to what one broken check needs: fewer faults, clients, partitions, brokers,
// records, settings.
//
// Delta debugging (Zeller, Hildebrandt 2002) over the document: parts are left out, first many at
// once and then one by one, and numbers are lowered, as long as the same thing is still found.
// Every candidate goes through the ordinary reader, so that what is left is a scenario like any
// other. Random and repeating faults are first replaced by what they did (pinned_faults.h). No
// candidate is accepted whose faults fire more often, or that runs longer, than the original.

#include "sim/scenario/scenario.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>

namespace brokerscope::sim {

class Run;
struct Report;

/// Replaces parts of how candidates are run and judged. All are called in worker processes.
struct ShrinkHooks {
    /// The failure to keep, instead of a check. `expect` and the title then stay as they are.
    std::function<bool(const Report&)> fails;
    /// Asked after `fails`: whether this candidate's failure is still the one to keep.
    std::function<bool(const scenario::Scenario&)> has_same_cause;
    /// Finishes the run as `Run::finish` does, and returns how often it broke a rule of the
    /// caller's. No candidate may break it more often than the original.
    std::function<std::int64_t(Run&, const std::function<bool()>& go_on)> finish;
};

struct ShrinkOptions {
    /// A check, or an invariant, that must go on finding something; empty: what the run breaks
    /// first, else the first that the scenario expects to find something.
    std::string check;
    int workers = 1;
    /// Asked often, with how many candidates were run; false: what was reached is good enough.
    std::function<bool(std::uint64_t runs)> go_on;
    /// Only faults, clients and records are removed; the cluster and all settings stay.
    bool keeps_configuration = false;
    /// With `keeps_configuration`: only the faults from this position on are changed.
    std::optional<std::size_t> first_removable_fault;
    std::uint64_t runs_max = 0;  ///< 0: no limit
    ShrinkHooks hooks;
};

struct Shrunk {
    std::string found;  ///< `dup-log`, `I-match`, or the text of an assertion
    std::string text;   ///< the scenario's file
    std::uint64_t runs = 0;
    bool is_unjudged = false;  ///< `found` is a check that cannot be judged
};

/// The smallest scenario that was reached, or why there is nothing to look for.
std::expected<Shrunk, std::string> shrink(scenario::Scenario scenario,
                                          const ShrinkOptions& options);

/// Like `to_yaml`, but without the keys that have their default value.
std::string to_short_yaml(const scenario::Scenario& scenario);

}  // namespace brokerscope::sim
