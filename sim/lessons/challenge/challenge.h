#pragma once
// Challenges: is a goal reached by the acts of a person.

#include "sim/judge/view/cluster_view.h"
#include "sim/lessons/model/prepared_lesson.h"

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

struct ActUse {
    std::string word;  ///< `lose`
    std::string yaml;  ///< as a scenario file has it
    bool allowed = true;
    bool vacuous = false;    ///< it touched nothing, and does not count
    bool is_undone = false;  ///< it lasts until all is brought back, at the end of the run
};

struct Judged {
    bool reached = false;  ///< the goal holds, within the acts that are allowed
    bool goal_holds = false;
    std::vector<Finding> goal;
    std::vector<ActUse> acts;
    std::int32_t used = 0;  ///< acts that count
    std::int32_t acts_max = 1;
    /// The moment that shows the result, if it is not the end of the run: the last one before all
    /// is brought back to work.
    std::optional<Stop> shown_at;
    std::uint64_t searched_runs = 0;  ///< of the fault search, up to the first that failed
};

/// The story of a challenge with other settings (`PATH=VALUE`). Errors: a line.
std::expected<scenario::Scenario, std::string> with_settings(const Lesson& lesson,
                                                             const Try& challenge,
                                                             const std::vector<std::string>& sets);
/// Judges a run: its acts are its edits, or, in a file of a solution, the faults that it has beyond
/// those of the challenge's own scenario; each changed setting is one more.
Judged judge(const Try& challenge, const Recording& recording, std::size_t own_faults,
             std::size_t changed_settings = 0);
/// May acts strike this entity (`node:billing-1`, `message:812`)? Of what lies between two nodes
/// one is enough.
bool may_strike(const Try& challenge, std::string_view entity, const ClusterView& view);
/// The run with `solution` done in it.
std::shared_ptr<const Recording> solve(const Try& challenge, const scenario::Scenario& scenario);

/// Judges a saved solution: a file with the scenario of one of the lesson's challenges and acts
/// among its faults. Errors: why it is none.
std::expected<Judged, std::string> judge_file(const Lesson& lesson,
                                              const scenario::Scenario& solution);

}  // namespace brokerscope::sim::lesson
