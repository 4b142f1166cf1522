#include "sim/lessons/play/solution.h"

#include "sim/language/speech.h"
#include "sim/lessons/challenge/acts_done.h"
#include "sim/lessons/challenge/challenge.h"
#include "sim/lessons/model/challenge_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim::lesson {

namespace {

/// "Tried 412 of 1320 options: crash a node at 6.12 s"
std::string words_so_far(const Exploration& so_far, std::string_view language) {
    const Translatable tried = msg("Tried {} of {} options: {}");
    const Translatable at = msg(" at {}");
    std::string text =
        Speech(language)(tried, so_far.runs, so_far.planned, act_words(so_far.trying, language));
    if (so_far.trying_at)
        text += Speech(language)(at, time_words(*so_far.trying_at - core::Instant{0}));
    return text;
}

}  // namespace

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

TestedClaim test_claim(const PreparedLesson& prepared, std::size_t step, std::string_view language,
                       const std::function<bool(double, const std::string&)>& go_on) {
    if (auto solved = run_solution(prepared, step); solved.counterexample)
        return {std::move(solved), true};
    const auto report = [&](const Exploration& so_far) {
        const auto part = static_cast<double>(so_far.runs) /
                          static_cast<double>(std::max<std::uint64_t>(so_far.planned, 1));
        return go_on(std::min(part, 1.0),
                     so_far.runs % 8 == 1 ? words_so_far(so_far, language) : std::string());
    };
    return {explore(prepared.lesson, std::get<Try>(prepared.lesson.steps[step].what),
                    *prepared.runs[prepared.steps[step].run], report)};
}

}  // namespace brokerscope::sim::lesson
