// What the controls report to their host. See host.h.
#include "sim/scenario/format/forms.h"
#include "sim/screen/sandbox/controls/commands.h"
#include "sim/screen/sandbox/controls/controls.h"
#include "sim/screen/sandbox/model/start_settings.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace brokerscope::sim::sandbox {

Status Controls::status() const {
    const ShownRecord* shown = state_.shown_record();
    const bool is_unasked = shown != nullptr && shown->is_explained && shown->language.empty();
    return {.now = sandbox_.now(),
            .is_moving = sandbox_.run().is_moving() || sandbox_.is_catching_up() || is_unasked,
            .is_aiming = tool().has_value(),
            .waits_on_stage = tool() || viewer_.staging().is_menu_open,
            .can_cancel = tool() || state_.zoom || state_.subject.index() != 0 ||
                          viewer_.staging().is_menu_open,
            .can_undo = sandbox_.can_undo(),
            .can_redo = sandbox_.can_redo()};
}

ui::Block Controls::settings_page(std::string_view language) const {
    // The sandbox has its own only after a replay.
    const Deployment deployment(sandbox_.script(), sandbox_.now());
    return ui::live_settings_page(
        form_of(deployment.setup(), shown_topic(deployment, state_), settings_.filter, language),
        settings_, Speech(language));
}

bool Controls::edit_settings(const ui::Action& action, std::string_view language) {
    if (action.verb != ui::Verb::set) return settings_.take(action);
    auto changed = with_settings(sandbox_.script(), std::array{ui::setting_of(action)}, language);
    settings_.refusal = changed ? "" : changed.error();
    if (!changed) return true;
    sandbox_.replace(*std::move(changed), sandbox_.now(), sandbox_.live());
    forget_subject();
    return true;
}

std::string Controls::shown() const {
    std::string words = fmt::format("{} {}", state_.topic, state_.zoom.value_or(-1));
    if (const ShownRecord* record = state_.shown_record())
        words += fmt::format(" {} {}", scenario::to_string(record->name),
                             record->harm ? check_of(*record->harm) : "none");
    return words;
}

void Controls::show_again(std::string_view shown) {
    std::istringstream words{std::string(shown)};
    std::size_t topic = 0;
    int zoom = -1;
    if (!(words >> topic >> zoom)) return;
    state_.topic = std::min<std::size_t>(topic, topics_max);
    if (zoom >= 0) state_.zoom = std::min(zoom, partitions_max);
    std::string name;
    std::string check;
    words >> name >> check;
    const std::optional<scenario::RecordName> record = scenario::parse_record(name);
    if (!record) return;
    using enum Harm::Kind;
    ShownRecord again{.name = *record};
    for (const auto kind :
         {lost, skipped, written_twice, processed_twice, written_late, processed_late})
        if (check == check_of(kind)) again.harm = kind;
    again.is_explained = again.harm && !state_.preferences.is_slide;
    forget_subject();
    state_.subject = std::move(again);
}

std::optional<Focus> Controls::focus() const {
    const ShownRecord* shown = state_.shown_record();
    if (shown == nullptr) return std::nullopt;
    const Harm* harm = shown_harm();
    return Focus{scenario::to_string(shown->name), harm != nullptr ? harm->time : sandbox_.now(),
                 std::string(shown->harm.transform(check_of).value_or(""))};
}

std::optional<Inquiry> Controls::take_inquiry(std::string_view language) {
    auto* shown = std::get_if<ShownRecord>(&state_.subject);
    if (shown == nullptr || !shown->is_explained || shown->language == language ||
        (shown->language.empty() && sandbox_.is_catching_up()))
        return std::nullopt;
    shown->language = language;
    shown->answer.reset();
    return Inquiry{sandbox_.scenario_text(), focus().value_or(Focus{}), shown->language,
                   shown->is_asked};
}

void Controls::show_answer(const Inquiry& inquiry, Diagnosis answer) {
    auto* shown = std::get_if<ShownRecord>(&state_.subject);
    const Focus now = focus().value_or(Focus{});
    if (shown == nullptr || shown->language != inquiry.language ||
        now.record != inquiry.focus.record || now.check != inquiry.focus.check)
        return;
    // The scenario continues past the sandbox's latest moment.
    std::erase_if(answer.steps,
                  [&](const PlainAnswer::Step& step) { return step.time > sandbox_.live(); });
    shown->can_try_fix =
        answer.fix && with_settings(sandbox_.script(), answer.fix->settings, inquiry.language);
    shown->answer = std::move(answer);
}

}  // namespace brokerscope::sim::sandbox
