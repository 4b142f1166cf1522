#include "sim/lesson/play/solution.h"

#include "sim/lesson/challenge/acts_done.h"
#include "sim/lesson/challenge/challenge.h"

#include <utility>

namespace brokerscope::sim::lesson {

Exploration run_solution(const PreparedLesson& prepared, std::size_t step) {
    const auto& challenge = std::get<Try>(prepared.lesson.steps[step].what);
    if (!challenge.impossible.empty()) return {};
    scenario::Scenario story = prepared.runs[prepared.steps[step].run]->scenario();
    if (!challenge.solution_sets.empty()) {
        auto changed = with_settings(prepared.lesson, challenge, challenge.solution_sets);
        if (!changed) return {};
        story = std::move(*changed);
    }
    auto run = solve(challenge, story);
    if (!judge(challenge, *run, story.faults.size(), challenge.solution_sets.size()).reached)
        return {};
    Exploration found{.runs = 1, .planned = 1};
    for (const std::string& set : challenge.solution_sets)
        found.done.push_back(act_of_setting(set));
    for (ActDone& act : acts_done_in(*run, story.faults.size()))
        found.done.push_back(std::move(act));
    found.counterexample = std::move(run);
    return found;
}

core::Instant solution_acts_at(const PreparedLesson& prepared, std::size_t step,
                               const Recording& solution) {
    const std::size_t own = prepared.runs[prepared.steps[step].run]->scenario().faults.size();
    const std::vector<ActDone> done = acts_done_in(solution, own);
    return done.empty() ? core::Instant{0} : done.front().at;
}

}  // namespace brokerscope::sim::lesson
