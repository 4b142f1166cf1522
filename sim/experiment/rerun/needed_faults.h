#pragma once
// Which faults a harm needed, found by rerunning without them.

#include "sim/experiment/rerun/lab.h"

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace brokerscope::sim::cause {

struct FaultRole {
    enum class Role : std::uint8_t {
        needed,       ///< without it the harm is gone
        contributes,  ///< without it the harm is smaller
        redundant,    ///< it causes the harm, but without it other faults do too
        mitigates,    ///< without it the harm is larger
        irrelevant,   ///< the harm occurs without it
        idle,         ///< it never fired, or hit no message
        untested,     ///< the budget ran out, or the rerun did not finish
    };
    std::int32_t fault = 0;  ///< as in `FaultRow` and in events
    Role role = Role::untested;
    std::optional<std::int64_t> without;  ///< `value_of` the harm in the rerun without this fault
    bool spares_example = false;          ///< in that rerun, the case that is told does not occur
    bool triggers_another = false;        ///< without it, another fault never fires
    bool prolongs_another = false;  ///< without it, the run settles and cuts another fault short
};

struct NeededFaults {
    /// False if nothing was learned: no rerun fit the budget, or the run could not be reproduced.
    bool tested = false;
    std::vector<FaultRole> faults;  ///< every fault, in order
    /// The main cause: a set of faults that alone produces at least half of the harm (80% of a
    /// stall), and from which none can be dropped. Empty (if `tested`): no fault is needed; the
    /// configuration and the workload cause the harm.
    std::vector<std::int32_t> sufficient;
    bool is_minimal = true;  ///< false: the budget ran out, so `sufficient` may be too large
    /// Another such set, without any fault that the two do not both need; empty if none was found.
    std::vector<std::int32_t> alternative;
    std::optional<std::int64_t> without_any;  ///< `value_of` the harm in the rerun without faults
    /// For a check: the violation of the original run to tell. If possible it is one that also
    /// occurs with only the `sufficient` faults.
    std::optional<CheckRow::Seen> example;
    /// A rerun had more harm of this name, for another reason or elsewhere, than its value says.
    bool counts_a_part = false;
    bool example_needs_no_fault = false;  ///< although most of the violations do
    /// The sufficient faults alone do such harm, but were not seen to do it to the example.
    bool example_differs = false;
    /// A smallest set of faults that harms the example's record, or causes this very stall. Only
    /// given if it was found and is not `sufficient`.
    std::optional<std::vector<std::int32_t>> example_faults = std::nullopt;
    /// If the example differs: the faults whose removal from the run spares its record.
    std::vector<std::int32_t> example_needs = {};
    std::vector<std::int32_t> repairs = {};  ///< starts, heals and new topics, which reruns keep
    /// Without faults, at least as many sends fail, but with another error.
    bool changes_only_the_error = false;
    /// The longest stall without faults starts at another time than the one that is told.
    bool calm_stall_differs = false;
};

NeededFaults find_needed_faults(Lab& lab, const Harm& harm);

/// Whether a rerun with only `faults` has most of the harm, and its example.
bool faults_suffice(Lab& lab, Harm harm, const std::vector<std::int32_t>& faults);

/// If a rerun with only `named` misses one of `steps`: adds the one of the `cited` faults with
/// which it has them all, and drops uncited ones that are no longer needed. Otherwise empty.
std::vector<std::int32_t> faults_behind_steps(Lab& lab, const Harm& harm,
                                              const std::vector<Milestone>& steps,
                                              const std::vector<std::int32_t>& named,
                                              const std::vector<std::int32_t>& cited);

/// Whether they alone do most of such harm with two of three other seeds.
bool faults_usually_suffice(Lab& lab, Harm harm, const std::vector<std::int32_t>& faults);

/// Whether a rerun with only `faults` shows that they do no such harm at all.
bool faults_are_harmless(Lab& lab, const Harm& harm, const std::vector<std::int32_t>& faults);

/// Another seed with which such harm occurs without any fault, if one is found.
std::optional<std::uint64_t> find_seed_without_faults(Lab& lab, Harm harm);

/// Faults that may only have shifted the timing or a random choice.
struct Incidental {
    std::vector<std::int32_t> faults;
    std::uint64_t seed = 0;  ///< with which the harm occurs without them
};

/// Tests those of the `blamed` faults that the trace does not show to be `involved` in the harm.
/// Those that were `over` before its story starts are also tested with other seeds.
Incidental find_incidental_faults(Lab& lab, const Harm& harm, std::vector<std::int32_t> blamed,
                                  const std::vector<std::int32_t>& involved,
                                  const std::vector<std::int32_t>& over = {});

/// `scenario` with these faults disabled in place, so the others keep their numbers, their names
/// and their random draws.
scenario::Scenario without_faults(scenario::Scenario scenario,
                                  std::span<const std::int32_t> faults);

/// Those of `candidates` without which the run lacks `example`, as far as the budget shows.
std::vector<std::int32_t> faults_of_case(Lab& lab, const Harm& harm, const CheckRow::Seen& example,
                                         const std::vector<std::int32_t>& candidates);

}  // namespace brokerscope::sim::cause
