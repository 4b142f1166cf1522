// A failing run as a minimal scenario and its plain answer.

#include "core/base/assert.h"
#include "sim/audit/findings.h"
#include "sim/explain/recorded.h"
#include "sim/explain/text/words.h"
#include "sim/scenario/load.h"
#include "sim/session/recording.h"

namespace brokerscope::sim::audit {
namespace {

/// Every firing, in order. The story of an explanation may omit some of them.
std::string faults_text(const Recording& recording, TraceReader& reader, const Wording& say) {
    const narrative::Words words{reader.names(), recording.scenario(), say.language()};
    std::string text;
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const auto* fired = std::get_if<trace::FaultFired>(&reader.at(place).payload);
        if (fired == nullptr) continue;
        if (!text.empty()) text += say(", then ");
        text += words.action(*fired);
    }
    if (text.empty()) return say("None is needed.");
    if (text.starts_with("a ") || text.starts_with("an ")) text[0] = 'A';
    return words.sentence(text);
}

}  // namespace

void add_proof(Finding& finding, const Setup& setup, const Symptom& symptom,
               const scenario::Scenario& failing, Searches& searches, const Wording& say) {
    const std::string title = fmt::format("{} ({})", say.question(finding.question),
                                          scenario::to_string(finding.models()));
    const auto labeled =
        scenario::load(scenario_text(setup, finding.name(), title, symptom.expect), "audit");
    ASSERT(labeled.has_value(), "an expectation has made the scenario invalid");
    scenario::Scenario whole = failing;
    whole.id = labeled->id;
    whole.title = labeled->title;
    whole.expect = labeled->expect;
    ShrunkFailure shrunk = searches.shrink(whole, symptom);
    finding.check = symptom.check;
    finding.scenario_text = std::move(shrunk.text);

    const auto recording = Recording::make(std::move(shrunk.scenario));
    TraceReader reader(recording->store());
    const auto explanation =
        explain(*recording, {.check = finding.check, .language = say.language(), .is_brief = true});
    ASSERT(explanation.has_value(), "a symptom that cannot be explained");
    finding.faults = faults_text(*recording, reader, say);
    const Counts& counts = recording->report().counts;
    finding.result =
        finding.question != Question::availability
            ? explanation->answer.headline
            : say("{} of {} sends failed.", counts.failed + counts.unknown, counts.sent);
    finding.cause = explanation->answer.cause;
    for (const PlainAnswer::Step& step : explanation->answer.steps)
        finding.steps.push_back(
            fmt::format("{:>9}  {}", narrative::step_time(step.time), step.text));
}

}  // namespace brokerscope::sim::audit
