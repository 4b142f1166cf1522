#pragma once
// What `explain` says about one problem, as the Problems panel shows it, and the run with its fix.
// Both take seconds, and are safe on any thread.

#include "sim/explain/problem_list.h"
#include "sim/session/recording.h"

namespace brokerscope::sim {

std::vector<ListedProblem> list_problems(const Recording& recording, const std::string& language);

struct TestedFix {
    std::string name;                   ///< `acks=all`
    std::vector<std::string> settings;  ///< arguments of `--set`; none if it is a variant
    scenario::Scenario scenario;        ///< that was rerun
};

struct Diagnosis : PlainAnswer {
    std::vector<std::string> records = {};  ///< that it is about
    std::optional<TestedFix> fix = {};
    /// The positions, as in `Question`, of the harms that its fix removes or that follow from it.
    std::vector<std::size_t> consequences = {};
};

struct DiagnosisOptions {
    std::vector<scenario::Scenario> variants = {};  ///< the file's other ones, to try as fixes
    /// If it is not the problem's own example, the headline, cause and steps are this record's.
    std::string record = {};
    bool reruns = true;  ///< false: it rests on the trace alone, and has no fix
    /// Asked often, with the number of reruns so far. After false, the result is incomplete.
    std::function<bool(int reruns)> go_on = {};
};

Diagnosis diagnose(const Recording& recording, const ListedProblem& problem,
                   const DiagnosisOptions& options);

/// Expectations that described the problem, such as `lost-acked: 3`, are left out of that run. Null
/// if `go_on` says no.
std::shared_ptr<const Recording> run_with_fix(const Recording& original, const TestedFix& fix,
                                              const std::function<bool()>& go_on = {});

}  // namespace brokerscope::sim
