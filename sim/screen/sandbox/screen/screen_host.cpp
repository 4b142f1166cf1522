// What the screen reports to its host. See hosted_screen.h.
#include "sim/screen/sandbox/model/remedy.h"
#include "sim/screen/sandbox/model/saved_sandbox.h"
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
            .is_moving =
                state_.is_playing || sandbox_.is_catching_up() || is_unasked || motion_.has_begun(),
            .is_aiming = state_.tool.has_value(),
            .can_cancel = state_.tool || state_.zoom || state_.subject.index() != 0 ||
                          state_.stage.is_menu_open,
            .can_undo = sandbox_.can_undo(),
            .can_redo = sandbox_.can_redo()};
}

Menu Screen::menu(std::string_view language) const {
    const auto* shown = std::get_if<ShownNode>(&state_.subject);
    if (shown == nullptr) return {};
    Menu offered{shown->node};
    for (std::size_t i = 0; i < std::to_underlying(Tool::other); ++i)
        if (const auto tool = static_cast<Tool>(i);
            !sandbox_.refusal(command_of(tool, shown->node)))
            offered.entries.push_back({"use:" + std::string(stage::tool_ids[i]),
                                       std::string(title_of(tool).in(language))});
    offered.entries.push_back({"button:all-faults", std::string(msg("All faults…").in(language))});
    return offered;
}

std::string Screen::scenario_text() const { return sandbox_.scenario_text(); }

std::string Screen::shown() const {
    return fmt::format("{} {}", state_.topic, state_.zoom.value_or(-1));
}

void Screen::show_again(std::string_view shown) {
    std::istringstream words{std::string(shown)};
    std::size_t topic = 0;
    int zoom = -1;
    if (!(words >> topic >> zoom)) return;
    state_.topic = std::min<std::size_t>(topic, topics_max);
    if (zoom >= 0) state_.zoom = std::min(zoom, partitions_max);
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
    if (shown == nullptr || !shown->is_explained || shown->language == language)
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
    shown->can_try_fix = answer.fix && with_fix(sandbox_.script(), answer.fix->settings);
    shown->answer = std::move(answer);
}

}  // namespace brokerscope::sim::sandbox
