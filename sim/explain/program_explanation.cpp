#include "sim/explain/program_explanation.h"

#include "core/base/assert.h"
#include "sim/judge/view/records/program_account.h"
#include "sim/language/speech.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// The program's own steps are no events, so the first one that is not earlier stands for each.
trace::EventId event_from(TraceReader& reader, core::Instant time) {
    if (reader.size() == 0) return trace::no_event;
    return reader.at(std::min(reader.lower_bound(time), reader.size() - 1)).id;
}

/// Lower is more telling. What happened twice shows a duplicate, and the ends frame a loss.
int rank_of(const ProgramAccount::Step& step, const std::vector<ProgramAccount::Step>& all) {
    using Kind = ProgramAccount::Step::Kind;
    const auto last = std::ranges::find_last(all, Kind::fault, &ProgramAccount::Step::kind);
    if (!last.empty() && &step == &last.front()) return 0;
    if (step.kind == Kind::end) return 5;
    if (std::ranges::count(all, step.text, &ProgramAccount::Step::text) == 2) return 1;
    if (&step == &all.front() || &step == &all.back()) return 2;
    return step.kind == Kind::other ? 4 : 3;
}

}  // namespace

PlainAnswer answer_of(const ProgramAccount& account) {
    std::vector<ProgramAccount::Step> told = account.steps;
    std::erase_if(told, [](const ProgramAccount::Step& one) { return one.text.empty(); });
    std::vector<std::pair<int, std::size_t>> ranked;
    ranked.reserve(told.size());
    for (std::size_t i = 0; i < told.size(); ++i) ranked.emplace_back(rank_of(told[i], told), i);
    std::ranges::sort(ranked);
    ranked.resize(std::min(ranked.size(), PlainAnswer::steps_max));
    std::ranges::sort(ranked, {}, &std::pair<int, std::size_t>::second);
    PlainAnswer answer{.headline = account.headline, .cause = account.cause, .advice = account.fix};
    for (const auto& [rank, i] : ranked)
        answer.steps.push_back({trace::no_event, told[i].time, told[i].text});
    return answer;
}

Explanation explain_program(const Explainable& what, const std::string& language) {
    ASSERT(what.program != nullptr);
    const ProgramAccount& account = *what.program;
    const Speech say(language);
    Explanation made{.scenario = what.report.scenario,
                     .variant = what.report.variant,
                     .title = std::string(what.scenario.title.in(language)),
                     .check = std::string(crash_test_check),
                     .answer = answer_of(account),
                     .time_zero = what.scenario.came.time_zero,
                     .cause = account.cause};
    // The recording holds neither the command nor the output, because they may contain secrets.
    if (!account.fix.empty())
        made.fix = made.answer.advice =
            say("{} This was not tested. To test it, add --only trial.json to the same crash-test "
                "command. That file and the program's output.txt were saved with this recording.",
                account.fix);
    made.summary = say("{} Cause: {}", account.headline, made.cause);
    if (!made.fix.empty()) made.summary += say(" Fix: {}", made.fix);
    made.account =
        say("{} in: {} stored once, {} repeated, {} lost, {} still in Kafka.", account.total(),
            account.once, account.repeated, account.lost, account.waiting);
    for (const ProgramAccount::Step& step : account.steps)
        if (!step.text.empty())
            made.story.push_back(
                {step.time, step.text, {event_from(what.reader, step.time)}, true});
    for (PlainAnswer::Step& step : made.answer.steps)
        step.event = event_from(what.reader, step.time);
    made.answer.impact = made.account;
    return made;
}

ListedProblem problem_of_program(const Explainable& what, const std::string& language) {
    ASSERT(what.program != nullptr);
    const std::string check(crash_test_check);
    return {.question = {.check = check, .language = language},
            .checks = {check},
            .example = what.program->headline,
            .event = event_from(what.reader, what.program->moment())};
}

}  // namespace brokerscope::sim
