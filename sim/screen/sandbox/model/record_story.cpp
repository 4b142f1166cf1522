#include "sim/screen/sandbox/model/record_story.h"

#include "core/base/assert.h"
#include "sim/explain/recorded.h"
#include "sim/explain/rerun/trial.h"
#include "sim/scenario/load.h"
#include "sim/session/recording.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

RecordStory story_of(std::string_view scenario_text, const Focus& focus,
                     const std::string& language, const std::function<bool()>& go_on) {
    auto loaded = scenario::load(scenario_text, "the sandbox");
    ASSERT(loaded.has_value());
    const auto recording = Recording::make(std::move(*loaded), {}, go_on);
    if (recording == nullptr) return {};
    const auto reruns = reruns_of(*recording, go_on);
    const bool is_harmed = !focus.check.empty();
    const Question life{.record = focus.record, .language = language, .is_brief = true};
    auto found = explain(
        *recording,
        is_harmed ? Question{.check = focus.check, .language = language, .is_brief = true} : life,
        reruns);
    // A check is explained by one example, and another record may have another cause.
    if (is_harmed && (!found || std::ranges::count(found->records, focus.record) == 0))
        found = explain(*recording, life, reruns);
    if (!found || !go_on()) return {};
    RecordStory story;
    // The scenario continues past the sandbox's present, and harm there has not happened yet.
    if (is_harmed) story = {.cause = found->answer.cause, .fix = found->fix};
    for (const PlainAnswer::Step& step : found->answer.steps)
        story.events.push_back({step.time, step.text});
    return story;
}

std::string_view check_of(Harm::Kind kind) {
    switch (kind) {
        case Harm::Kind::lost: return "lost-acked";
        case Harm::Kind::skipped: return "lost-effect";
        case Harm::Kind::written_twice: return "dup-log";
        case Harm::Kind::processed_twice: return "dup-effect";
        case Harm::Kind::written_late: return "order-log";
        case Harm::Kind::processed_late: return "order-key";
        default: break;
    }
    return {};
}

}  // namespace brokerscope::sim::sandbox
