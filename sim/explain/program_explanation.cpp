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

}  // namespace

Explanation explain_program(const Explainable& what, const std::string& language) {
    ASSERT(what.program != nullptr);
    const ProgramAccount& account = *what.program;
    const Speech say(language);
    Explanation made{.scenario = what.report.scenario,
                     .variant = what.report.variant,
                     .title = std::string(what.scenario.title.in(language)),
                     .check = std::string(crash_test_check),
                     .headline = account.headline,
                     .time_zero = what.scenario.came.time_zero,
                     .cause = account.cause};
    // The recording holds neither the command nor the output, because they may contain secrets.
    if (!account.fix.empty())
        made.fix =
            say("{} This was not tested. To test it, add --only trial.json to the same crash-test "
                "command. That file and the program's output.txt were saved with this recording.",
                account.fix);
    made.summary = say("{} Cause: {}", made.headline, made.cause);
    if (!made.fix.empty()) made.summary += say(" Fix: {}", made.fix);
    made.account =
        say("{} in: {} stored once, {} repeated, {} lost, {} still in Kafka.", account.total(),
            account.once, account.repeated, account.lost, account.waiting);
    for (const ProgramAccount::Step& step : account.steps)
        if (!step.text.empty())
            made.story.push_back(
                {step.time, step.text, {event_from(what.reader, step.time)}, true});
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
