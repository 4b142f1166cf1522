#pragma once
// The distinct problems of a run, from its trace and report alone. `explain` then tells any of
// them.

#include "sim/explain/explanation.h"

namespace brokerscope::sim {

struct ListedProblem {
    Question question;  ///< makes `explain` tell this one
    /// Its own name, as for `Question::check`, and then those of the findings that follow from it.
    std::vector<std::string> checks;
    std::string topic = {};                  ///< may be empty
    std::int64_t count = 0;                  ///< of violations; 0 if it is no check
    std::string example = {};                ///< one sentence about its first case
    std::vector<std::string> records = {};   ///< of that case: `shop/3`
    std::string partition = {};              ///< of that case; may be empty
    trace::EventId event = trace::no_event;  ///< in which that case shows, if there is one
    // A screen fills in these.
    std::int64_t records_harmed = 0;
    std::int64_t records_later = 0;  ///< after the latest moment of a sandbox
    std::int64_t copies_max = 0;     ///< how often one of them was processed
    std::string effect = {};         ///< one that was repeated for all of them; may be empty
    bool has_acks = true;            ///< false: their producers use acks=0
};

/// First the one that `explain` chooses by itself. Every finding is in the `checks` of one of them.
std::vector<ListedProblem> list_problems(const Explainable& what, const std::string& language);

}  // namespace brokerscope::sim
