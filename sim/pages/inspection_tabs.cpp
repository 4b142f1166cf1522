#include "sim/pages/inspection_tabs.h"

#include "sim/pages/page_json.h"
#include "sim/screen/inspector/facts.h"

namespace brokerscope::sim::web {

bool InspectionTabs::command(std::string_view name, const Json& request) {
    Playhead& run = screen_.playhead();
    seconds_left_ = 0;
    if (name == "tab") {
        open_ = request.value("value", "");
        if (open_.empty()) inspection_.inspector.select({});
        return true;
    }
    if (name == "follow-selected") {
        const std::string record = ui::record_of(run, inspection_.inspector.selected());
        if (!record.empty()) command("follow", {{"value", record}});
        return true;
    }
    if (name == "press") {
        const std::string entity = request.at("entity");
        if (open_.empty() || screen_.viewer().is_aiming() || entity.starts_with("event:") ||
            ui::factsOf(run, entity, context_.say).parts.empty())
            return false;
        screen_.viewer().turn_disk_to(run, {entity});
        inspection_.inspector.select(entity);
        open_ = "inspector";
        return true;
    }
    const std::optional<ui::Action> action = action_in(name, request);
    if (action && action->verb == ui::Verb::follow) open_ = "inspector";
    return action && inspection_.perform(*action, run);
}

void InspectionTabs::show_again(std::string_view shown) {
    inspection_.inspector.select(word_in(shown, "selected"));
    inspection_.followed.follow(word_in(shown, "follows"), screen_.playhead());
    const std::string tab = word_in(shown, "tab");
    open_ = tab == "inspector" || tab == "events" ? tab : "";
}

void InspectionTabs::mark_stage() {
    inspection_.followed.move_to(screen_.playhead());
    Viewer::EntityIds selected;
    if (!inspection_.inspector.selected().empty())
        selected.insert(inspection_.inspector.selected());
    screen_.set_marks(std::move(selected), inspection_.followed.lit());
}

void InspectionTabs::add_to(Json& state, double seconds) {
    // Nobody reads a table that changes in every frame, and laying it out would slow the stage.
    constexpr double seconds_between = 0.2;
    Playhead& run = screen_.playhead();
    seconds_left_ -= seconds;
    if (run.playing() && seconds_left_ > 0) return;
    seconds_left_ = seconds_between;
    state["tab"] = open_;
    if (open_.empty()) return;
    state["tabPage"] = page_json(open_ == "events" ? inspection_.events.page(run, context_.say)
                                                   : inspection_.page(run, context_.say));
}

}  // namespace brokerscope::sim::web
