#include "sim/screen/sandbox/model/inquiry.h"

#include "core/base/assert.h"
#include "sim/scenario/load.h"
#include "sim/screen/problems/problem_words.h"

namespace brokerscope::sim::sandbox {

Diagnosis answer_to(const Inquiry& inquiry, const std::function<bool()>& go_on) {
    auto loaded = scenario::load(inquiry.scenario_text, "the sandbox");
    ASSERT(loaded.has_value(), "the sandbox writes valid scenarios");
    const auto recording = Recording::make(std::move(*loaded), {}, go_on);
    if (recording == nullptr) return {};
    Diagnosis answer = diagnose(
        *recording, {.question = {.check = inquiry.focus.check, .language = inquiry.language}},
        {.record = inquiry.focus.record, .go_on = [&](int) { return go_on(); }});
    // Without steps, the check has found nothing, and the headline would say that.
    if (answer.steps.empty()) return {};
    answer.headline = as_on_cards(answer.headline, recording->scenario());
    return answer;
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
    UNREACHABLE("the sandbox shows only the harm on a card");
}

}  // namespace brokerscope::sim::sandbox
