#include "sim/screen/lesson/lesson_input.h"

#include "sim/scenario/format/forms.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim::ui {

namespace {

bool change_setting(const Action& action, lesson::LessonController& controller) {
    const lesson::LessonPlayer& player = controller.player();
    const lesson::Try* challenge = player.challenge();
    if (player.phase() != lesson::Phase::trying || action.place() >= challenge->settings.size())
        return false;
    const lesson::SettingChoice& choice = challenge->settings[action.place()];
    if (action.number() >= choice.values.size()) return false;
    std::vector<std::string> sets = player.chosen_settings();
    // Where only one setting may change, another choice takes the first one back.
    std::erase_if(sets, [&](const std::string& one) {
        return challenge->acts_max == 1 || one.starts_with(choice.path + "=");
    });
    if (action.number() > 0) sets.push_back(choice.path + "=" + choice.values[action.number()]);
    controller.choose_settings(std::move(sets));
    return true;
}

}  // namespace

void LessonInput::follow(const lesson::LessonPlayer& player) {
    if (std::exchange(step_, player.step()) == player.step()) return;
    ticked_.clear();
    typed_.clear();
}

std::optional<std::int64_t> LessonInput::number() const {
    constexpr std::int64_t most = 1'000'000'000'000'000;
    return scenario::parse_integer(typed_).transform(
        [&](std::int64_t value) { return std::clamp(value, -most, +most); });
}

bool LessonInput::choose(std::size_t answer, lesson::LessonPlayer& player) {
    if (player.phase() != lesson::Phase::asking) return false;
    const lesson::Question& question = *player.lesson().steps[player.step()].question();
    if (answer >= question.answers.size()) return false;
    if (question.kind != lesson::QuestionKind::several) return player.answer({answer});
    if (ticked_.erase(answer) == 0) ticked_.insert(answer);
    return true;
}

bool LessonInput::perform(const Action& action, lesson::LessonController& controller,
                          const std::string& language) {
    lesson::LessonPlayer& player = controller.player();
    const lesson::Phase before = player.phase();
    bool moves = false;
    switch (action.verb) {
        case Verb::next: moves = player.go_on(); break;
        case Verb::back: moves = player.back(); break;
        case Verb::skip: moves = player.leave_challenge(); break;
        case Verb::start_over:
            if (!action.value.empty() && before == lesson::Phase::trying) {
                controller.repeat_attempt();
                return true;
            }
            player.return_to_lesson();
            moves = true;
            break;
        case Verb::answer:
            if (!choose(static_cast<std::size_t>(action.number()), player)) return false;
            if (player.phase() == before) return true;
            moves = true;
            break;
        case Verb::submit:
            if (const std::optional<std::int64_t> value = number())
                moves = player.number(*value);
            else
                moves = !ticked_.empty() && player.answer({ticked_.begin(), ticked_.end()});
            break;
        case Verb::hint: return player.hint();
        case Verb::enter_number: typed_ = action.value; return true;
        case Verb::set: return change_setting(action, controller);
        case Verb::claim_impossible:
            if (!controller.may_claim_impossible()) return false;
            controller.claim_impossible(language);
            return true;
        case Verb::stop_claim: controller.cancel_work(); return true;
        default: break;
    }
    if (moves) controller.update();
    return moves;
}

}  // namespace brokerscope::sim::ui
