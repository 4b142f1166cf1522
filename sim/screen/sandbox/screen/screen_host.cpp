// What the screen reports to its host. See hosted_screen.h.
#include "sim/scenario/format/forms.h"
#include "sim/screen/sandbox/model/saved_sandbox.h"
#include "sim/screen/sandbox/model/start_settings.h"
#include "sim/screen/sandbox/screen/controls.h"
#include "sim/screen/sandbox/screen/screen.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace brokerscope::sim::sandbox {

Status Screen::status() const {
    const ShownRecord* shown = state_.shown_record();
    const bool is_unasked = shown != nullptr && shown->is_explained && shown->language.empty();
    return {.now = sandbox_.now(),
            .is_moving = sandbox_.run().is_moving() || sandbox_.is_catching_up() || is_unasked,
            .is_aiming = tool().has_value(),
            .can_cancel = tool() || state_.zoom || state_.subject.index() != 0 ||
                          viewer_.staging().is_menu_open,
            .can_undo = sandbox_.can_undo(),
            .can_redo = sandbox_.can_redo()};
}

ui::Block Screen::settings_page(std::string_view language) const {
    // The sandbox has its own only after a replay.
    const Deployment deployment(sandbox_.script(), sandbox_.now());
    return ui::live_settings_page(
        form_of(deployment.setup(), shown_topic(deployment, state_), settings_.filter, language),
        settings_, Speech(language));
}

bool Screen::edit_settings(const ui::Action& action, std::string_view language) {
    if (action.verb != ui::Verb::set) return settings_.take(action);
    auto changed = with_settings(sandbox_.script(), std::array{ui::setting_of(action)}, language);
    settings_.refusal = changed ? "" : changed.error();
    if (!changed) return true;
    sandbox_.replace(*std::move(changed), sandbox_.now(), sandbox_.live());
    forget_subject();
    return true;
}

std::string Screen::scenario_text() const { return sandbox_.scenario_text(); }

std::string Screen::shown() const {
    std::string words = fmt::format("{} {}", state_.topic, state_.zoom.value_or(-1));
    if (const ShownRecord* record = state_.shown_record())
        words += fmt::format(" {} {} {:d}", scenario::to_string(record->name),
                             record->harm ? check_of(*record->harm) : "none",
                             record->opened.has_value());
    return words;
}

void Screen::show_again(std::string_view shown) {
    std::istringstream words{std::string(shown)};
    std::size_t topic = 0;
    int zoom = -1;
    if (!(words >> topic >> zoom)) return;
    state_.topic = std::min<std::size_t>(topic, topics_max);
    if (zoom >= 0) state_.zoom = std::min(zoom, partitions_max);
    std::string name;
    std::string check;
    bool is_opened = false;
    words >> name >> check >> is_opened;
    const std::optional<scenario::RecordName> record = scenario::parse_record(name);
    if (!record) return;
    using enum Harm::Kind;
    ShownRecord again{.name = *record};
    for (const auto kind :
         {lost, skipped, written_twice, processed_twice, written_late, processed_late})
        if (check == check_of(kind)) again.harm = kind;
    again.is_explained = again.harm && !state_.preferences.is_slide;
    if (is_opened && again.is_explained) again.opened = sandbox_.now();
    forget_subject();
    state_.subject = std::move(again);
}

std::string Screen::saved_text() const { return sandbox::saved_text(sandbox_); }

std::optional<Focus> Screen::focus() const {
    const ShownRecord* shown = state_.shown_record();
    if (shown == nullptr) return std::nullopt;
    const Harm* harm = shown_harm();
    return Focus{scenario::to_string(shown->name),
                 harm != nullptr ? harm->time : shown->opened.value_or(sandbox_.now()),
                 std::string(shown->harm.transform(check_of).value_or(""))};
}

std::optional<Inquiry> Screen::take_inquiry(std::string_view language) {
    auto* shown = std::get_if<ShownRecord>(&state_.subject);
    if (shown == nullptr || !shown->is_explained || shown->language == language ||
        (shown->language.empty() && sandbox_.is_catching_up()))
        return std::nullopt;
    shown->language = language;
    shown->answer.reset();
    return Inquiry{scenario_text(), focus().value_or(Focus{}), shown->language,
                   shown->opened.has_value()};
}

void Screen::show_answer(const Inquiry& inquiry, Diagnosis answer) {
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
