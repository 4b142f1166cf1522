// What the screen reports to its host. See hosted_screen.h.
#include "sim/screen/sandbox/model/saved_sandbox.h"
#include "sim/screen/sandbox/screen/controls.h"
#include "sim/screen/sandbox/screen/screen.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace brokerscope::sim::sandbox {

Status Screen::status() const {
    return {.now = sandbox_.now(),
            .is_moving = state_.is_playing || sandbox_.is_catching_up() || is_testing() ||
                         motion_.has_begun(),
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
    if (const auto* walk = std::get_if<Walkthrough>(&state_.subject)) return walk->focus;
    const Playthrough& run = sandbox_.run();
    const auto name = [&](RecordId id) {
        return fmt::format("{}/{}", run.view().names().text(id.client), id.number.value);
    };
    if (const Harm* harm = shown_harm())
        return Focus{name(harm->record), harm->time, std::string(check_of(harm->kind))};
    const auto* shown = std::get_if<ShownRecord>(&state_.subject);
    if (shown == nullptr || shown->place >= run.ledger().records().size()) return std::nullopt;
    return Focus{name(run.ledger().records()[shown->place].id), sandbox_.now(), {}};
}

}  // namespace brokerscope::sim::sandbox
