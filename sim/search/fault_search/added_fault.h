#pragma once
// A fault that a search has added to a run.

#include "sim/search/fault_search/step_survey.h"

namespace brokerscope::sim {

struct AddedFault {
    std::size_t kind = 0;                                ///< an index into `FaultPlans::kinds()`
    std::optional<StepPlace> place = {};                 ///< none: a storm drew its time
    core::trace::EventId event = core::trace::no_event;  ///< that triggers it, unless it has a time
    std::string trigger;                                 ///< `when: …` or `at: …`
    std::string action;
    std::optional<ProtocolStep> released_at = {};  ///< of a held request

    /// As an item of `faults`.
    std::string entry() const { return "{" + trigger + ", " + action + "}"; }
};

}  // namespace brokerscope::sim
