#include "sim/lessons/lint/lab_rules.h"

#include "sim/lessons/model/challenge_words.h"
#include "sim/lessons/model/figure_value.h"
#include "sim/lessons/model/lab.h"
#include "sim/scenario/load.h"

#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim::lesson {

namespace {

std::string fault_of_challenge(const Lesson& lab, const OnProgress& go_on) {
    const auto idle = replay(lab, {}, go_on);
    if (!idle) return idle.error();
    if (idle->judged.goal_holds) return "the goal is already met without any action";
    const auto moves = solution_moves(lab);
    const auto solved = moves ? replay(lab, *moves, go_on) : std::unexpected(moves.error());
    if (!solved) return "the solution does not replay: " + solved.error();
    for (const Finding& finding : solved->judged.goal)
        if (!finding.holds)
            return "the solution does not reach the goal. " + goal_words(finding, "en");
    if (!solved->judged.reached) return "the solution does more than `acts` allows";

    const Try& task = std::get<Try>(lab.steps.back().what);
    scenario::Scenario silent = solved->run->scenario();
    for (const scenario::Broker& broker : solved->run->scenario().cluster.brokers)
        silent.faults.push_back(
            scenario::load_fault(fmt::format("{{at: 0s, do: {{crash: {}}}, for: ever}}", broker.id),
                                 silent)
                .value());
    if (std::ranges::all_of(hold_against(task.goal, *Recording::make(silent)), &Finding::holds))
        return "the goal is met if all traffic stops: add a count such as `acked`";
    return {};
}

/// `faults` has the hidden fault for all the symptoms so far.
std::string fault_of_diagnosis(const Lesson& lab, std::map<std::string, std::string>& faults) {
    const auto prepared = prepare(lab);
    if (!prepared) return prepared.error();
    std::string shown;
    for (const Figure& figure : (*prepared)->steps.back().symptoms)
        shown += figure_text(figure.name, figure.second) + "\n";
    const std::string& other = faults.try_emplace(shown, lab.variant).first->second;
    return other == lab.variant
               ? ""
               : fmt::format("{} and {} have the same symptoms", other, lab.variant);
}

}  // namespace

std::string unsound_variant(const Lesson& lab, const OnProgress& go_on) {
    std::map<std::string, std::string> faults;
    const std::uint64_t count = variant_count(lab);
    for (std::uint64_t number = 0; number < count; ++number) {
        const auto report = [&](double) {
            return go_on(static_cast<double>(number) / static_cast<double>(count));
        };
        if (!report(0)) break;
        const Lesson one = lab_variant(lab, number);
        const std::string fault = one.steps.back().question() != nullptr
                                      ? fault_of_diagnosis(one, faults)
                                      : fault_of_challenge(one, report);
        if (!fault.empty())
            return fmt::format("{} (variant {}: {})", fault, number + 1,
                               fmt::join(sets_of(one), ", "));
    }
    return {};
}

}  // namespace brokerscope::sim::lesson
