#include "sim/lessons/lint/spoilers.h"

#include "sim/judge/view/records/harm.h"
#include "sim/lessons/model/find_stop.h"

#include <fmt/format.h>

namespace brokerscope::sim::lesson {

namespace {

/// The stage's counter for the harm that a check counts; 0 for any other name.
std::int64_t counter_for(std::string_view check, const Recording& run, trace::EventId event) {
    const HarmCounts counts = count_harm(run.harms(), event);
    if (check.starts_with("lost-")) return counts.lost;
    return check.starts_with("dup-") ? counts.duplicated : 0;
}

}  // namespace

std::string spoiler_in(const PreparedLesson& prepared, std::size_t step) {
    const Step& what = prepared.lesson.steps[step];
    const PreparedStep& here = prepared.steps[step];
    const auto* ask = std::get_if<Ask>(&what.what);
    if (ask == nullptr || !what.until || !here.stop) return {};
    const Recording& run = *prepared.runs[here.run];
    const Question& question = ask->question;
    if (question.number && question.number->kind == Value::Kind::count && here.number > 0 &&
        here.number == counter_for(question.number->name, run, here.begin.event))
        return fmt::format("the stage already counts {}", *here.number);
    if (question.kind != QuestionKind::choice) return {};
    for (const Answer& answer : question.answers) {
        const auto* occurs = std::get_if<Occurs>(&answer.right);
        const auto event =
            occurs == nullptr ? std::nullopt : find_event(occurs->event, occurs->nth, run);
        if (event && event->event <= here.begin.event)
            return "the event that makes an answer correct has already happened";
    }
    return {};
}

}  // namespace brokerscope::sim::lesson
