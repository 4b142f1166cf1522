#include "sim/screen/document/draft_page.h"

#include <algorithm>

namespace brokerscope::sim::ui {

namespace {

/// The editor needs the height.
constexpr std::size_t lines_max = 3;

void add_errors(Block& page, std::span<const DocumentError> errors, const Speech& say) {
    for (std::size_t i = 0; i < std::min(errors.size(), lines_max); ++i) {
        const DocumentError& error = errors[i];
        page.add(Block::Kind::entry, "error-" + std::to_string(i + 1),
                 error.line == 0 ? error.message : say("Line {}: {}", error.line, error.message),
                 {Verb::go_to_mistake, std::to_string(i)})
            .tone = Tone::mistake;
    }
    if (errors.size() > lines_max)
        page.add_text(say("… and {} more", errors.size() - lines_max), Tone::quiet);
}

void add_actions(Block& page, std::span<const std::string> actions, const Speech& say) {
    if (actions.empty()) return;
    page.add_text(say("Your actions, which saving adds to the faults:"), Tone::quiet);
    if (actions.size() > lines_max)
        page.add_text(say("… and {} more", actions.size() - lines_max), Tone::quiet);
    for (const std::string& action : actions.last(std::min(actions.size(), lines_max)))
        page.add_text(action, Tone::code);
}

}  // namespace

Block draft_page(const DraftState& state, const Speech& say) {
    using Kind = Block::Kind;
    Block page;
    add_errors(page, state.errors, say);
    if (state.errors.empty()) add_actions(page, state.actions, say);
    const bool is_behind = !state.errors.empty() || state.is_waiting;
    Block& foot = page.add(Kind::row);
    foot.add_text(
        say(state.is_running ? msg("Running the new text… Another change stops that.")
            : is_behind      ? msg("The stage shows the last text that was valid.")
                             : msg("A change reruns the scenario. Ctrl+Space lists what fits.")),
        Tone::quiet);
    if (state.is_waiting && state.errors.empty())
        foot.add(Kind::button, "runDraft", say("Run this text"), {Verb::run_draft}).tone =
            Tone::primary;
    if (is_behind && state.has_typed)
        foot.add(Kind::button, "discardDraft", say("Discard my typing"), {Verb::discard_draft});
    return page;
}

}  // namespace brokerscope::sim::ui
