#pragma once
// Judges a rerun with a change by the account of records: a fix removes the harm and delivers no
// less.

#include "sim/explain/remedy/changes.h"
#include "sim/explain/remedy/cost.h"
#include "sim/explain/rerun/causes.h"

namespace brokerscope::sim::cause {

struct Attempt {
    enum class Result : std::uint8_t {
        prevents,
        reduces,
        avoids_fault,  ///< the harm is gone, but a needed fault no longer has an effect
        avoids_work,   ///< the harm is gone, but records are not delivered
        does_not_help,
    };
    struct NewHarm {
        Harm harm;  ///< as the rerun has it
        std::int64_t before = 0;
    };
    Changes changes;
    const scenario::Scenario* variant = nullptr;  ///< instead of `changes`
    const Outcome* outcome = nullptr;
    Result result = Result::does_not_help;
    std::vector<NewHarm> new_harms = {};
    std::optional<Cost> cost = {};  ///< only for a fix
    bool is_guaranteed = false;     ///< the rerun's verdict guarantees the check
    Promise doubt = {};             ///< why it does not, if the harm is gone

    bool is_clean_fix() const { return result == Result::prevents && new_harms.empty(); }
};

Attempt judge_attempt(const Lab& lab, const Harm& harm, const Faults& needed, const Outcome& after);

}  // namespace brokerscope::sim::cause
