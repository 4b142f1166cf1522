#include "sim/explain/problem_list.h"

#include "sim/explain/program_explanation.h"
#include "sim/explain/question.h"
#include "sim/explain/rerun/outcome_listener.h"
#include "sim/explain/text/harm_text.h"
#include "sim/explain/vacuous_faults.h"

#include <algorithm>
#include <numeric>

namespace brokerscope::sim {

namespace {

ListedProblem listed_problem(const cause::Harm& harm, const cause::Outcome& outcome,
                             const narrative::Words& words) {
    const std::vector<CheckRow::Seen> cases = cases_of(harm, outcome);
    const CheckRow::Seen first = cases.empty() ? CheckRow::Seen{} : cases.front();
    ListedProblem problem{.question = {.check = harm.name, .language = std::string(words.language)},
                          .checks = {harm.name},
                          .topic = harm.topic,
                          .count = harm.kind == cause::Harm::Kind::check ? harm.amount : 0,
                          .example = words.sentence(harm_text(harm, outcome, first, words)),
                          .records = first.records,
                          .partition = first.partition,
                          .event = trace::EventId{first.event.value_or(trace::no_event.value)}};
    if (harm.kind == cause::Harm::Kind::stall) {
        problem.partition = harm.stall.partition;
        problem.event = harm.stall.last;
    }
    return problem;
}

}  // namespace

std::vector<ListedProblem> list_problems(const Explainable& what, const std::string& language) {
    const narrative::Words words{what.reader.names(), what.scenario, language};
    const cause::Outcome outcome =
        cause::measure_trace(what.reader, what.scenario, what.report).outcome;
    const std::vector<cause::Harm> harms = harms_of(outcome);
    std::vector<std::size_t> order(harms.size());
    std::iota(order.begin(), order.end(), 0);
    if (const auto main = narrative::choose_problem(outcome, harms, "").value_or(std::nullopt))
        std::ranges::stable_partition(order, [&](std::size_t position) {
            const cause::Harm& harm = harms[position];
            return harm.name == main->behind.name && harm.scope == main->behind.scope;
        });

    std::vector<ListedProblem> problems;
    std::vector<std::pair<const cause::Harm*, std::size_t>> told;  // each with its problem
    for (const std::size_t position : order) {
        const cause::Harm& harm = harms[position];
        const auto same = std::ranges::find_if(told, [&](const auto& other) {
            return narrative::is_same_problem(harm, *other.first, outcome);
        });
        const std::size_t problem = same == told.end() ? problems.size() : same->second;
        told.emplace_back(&harm, problem);
        if (problem == problems.size())
            problems.emplace_back(listed_problem(harm, outcome, words)).question.position =
                position;
        else if (!std::ranges::contains(problems[problem].checks, harm.name))
            problems[problem].checks.push_back(harm.name);
    }
    if (const std::vector<Sentence> idle = explain_vacuous_faults(what, words); !idle.empty())
        problems.push_back({.question = {.check = "vacuous", .language = language},
                            .checks = {"vacuous"},
                            .example = idle.front().text});
    if (what.program != nullptr)
        problems.insert(problems.begin(), problem_of_program(what, language));
    return problems;
}

}  // namespace brokerscope::sim
