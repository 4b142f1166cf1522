#pragma once
// What would have prevented a harm, found by rerunning with each candidate change.

#include "sim/experiment/remedy/changes.h"
#include "sim/experiment/rerun/lab.h"
#include "sim/experiment/rerun/needed_faults.h"

#include <cstdint>
#include <span>
#include <vector>

namespace brokerscope::sim::cause {

/// Something that a change made noticeably worse.
struct Cost {
    enum class Kind : std::uint8_t {
        ack_latency,         ///< nanoseconds from send() to the acknowledgment
        end_to_end_latency,  ///< nanoseconds from send() to the consumer
        failed_sends,        ///< records that failed or have an unknown outcome
        unavailability,      ///< nanoseconds, for the partition that was unavailable longest
        run_time,            ///< nanoseconds until all work was done
    };
    Kind kind = Kind::ack_latency;
    std::string metric;  ///< such as `produce.latency.p50`; empty for failed sends
    std::int64_t before = 0, after = 0;
    bool has_more_records = false;  ///< `after` is over more records, such as skipped ones
};

/// Another harm that a change introduced or increased. `harm.amount` is its size in the rerun.
struct SideEffect {
    Harm harm;
    std::int64_t before = 0;
};

/// One change that was tried.
struct Attempt {
    enum class Result : std::uint8_t {
        prevents,       ///< the harm is gone, although the needed faults still had an effect
        avoids_fault,   ///< the harm is gone, but `missed_faults` no longer had an effect
        avoids_work,    ///< the harm is gone, but records were no longer sent or consumed
        reduces,        ///< at most half of the harm is left
        does_not_help,  ///< more than half is left
    };
    Change change;
    Result result = Result::does_not_help;
    std::int64_t value = 0;  ///< `value_of` the harm in the rerun
    /// The changed configuration guarantees the check. False: it only helped in this run.
    bool guaranteed = false;
    std::string reason;  ///< for a check: why it is guaranteed or not (`Promise::because`)
    std::vector<std::int32_t> missed_faults;
    std::vector<Cost> costs;
    std::vector<SideEffect> side_effects;
    std::string subject = {};  ///< the client or topic that `reason` is about
    /// `value` includes sends that now fail with another error.
    bool has_other_errors = false;
    bool is_unjudged = false;  ///< a partition could not be read at the end of the rerun
};

struct Preventions {
    /// The attempts that prevent the harm, best first: no new loss, guaranteed, single, few side
    /// effects, cheap. The second may be the first plus a change that removes a side effect.
    std::vector<Attempt> fixes;
    std::vector<Attempt> others;  ///< all other results, in the order of `Result`
    std::vector<Change> untried;  ///< candidates that the budget did not cover
};

/// `variants` are the other forms of the same scenario file, loaded. The rows of the table for
/// which `is_promising` holds are tried before the others.
Preventions find_preventions(Lab& lab, const Harm& harm, const NeededFaults& needed,
                             std::span<const scenario::Scenario> variants = {},
                             const std::function<bool(const Change&)>& is_promising = {});

}  // namespace brokerscope::sim::cause
