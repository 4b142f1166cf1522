// Moving in time, presses on the pictures, and the user's actions. See run_screen.h.

#include "sim/pages/run_files.h"
#include "sim/pages/run_screen.h"
#include "sim/picture/scene/visible.h"
#include "sim/picture/stage/stage.h"

#include <algorithm>

namespace brokerscope::sim::web {

bool RunScreen::move(std::string_view entity, double across) {
    const auto is_marked = [&](const trace::Event& event) {
        return scene::mark_of(event, recording()->names()).has_value();
    };
    if (entity == "button:play") {
        if (future_ == Future::shown && reel_->at_end()) reel_->to_start();
        reel_->toggle();
    } else if (entity == "button:next-mark" || entity == "button:rewind") {
        reel_->step_to(is_marked, entity == "button:next-mark");
    } else if (entity == "button:start") {
        reel_->to_start();
    } else if (entity == "button:live") {
        reel_->to_end();
    } else if (entity == "button:undo" || entity == "button:redo") {
        // Back to where the action was taken.
        const Branch left = branches_.current();
        const bool undoes = entity == "button:undo";
        if (undoes ? branches_.undo() : branches_.redo())
            show_branch(undoes && !left.act.empty() ? left.from : reel_->time());
    } else {
        return axis_.zoom(entity) || axis_.drag(entity, across) ||
               press_transport(*reel_, timeline_state(), entity, across);
    }
    return true;
}

Json RunScreen::views() const {
    // In the order of `View`.
    static constexpr Translatable names[] = {msg("Stage"),     msg("Space-time"), msg("Metrics"),
                                             msg("Disk"),      msg("Overview"),   msg("Ownership"),
                                             msg("Durability")};
    Json entries = Json::array();
    for (const Translatable& name : names)
        entries.push_back({{"text", context_.say(name)},
                           {"request", {{"do", "view"}, {"view", entries.size()}}}});
    entries.insert(entries.begin() + 1, Json{{"text", context_.say("Replicas and offsets")},
                                             {"request", {{"do", "replicas"}}}});
    entries.push_back({{"text", reel_->real_time() ? context_.say("Play at the story's pace")
                                                   : context_.say("Play in real time")},
                       {"request", {{"do", "press"}, {"entity", "button:real-time"}}}});
    return {{"choose", {{"title", context_.say("View")}, {"entries", std::move(entries)}}}};
}

std::optional<Reply> RunScreen::command(std::string_view name, const Json& request) {
    if (name == "press") return press(request.at("entity"), request.value("across", 0.5));
    if (name == "act") return act(request);
    if (name == "actions") return menu(request.at("entity"));
    if (name == "targets") return targets();
    if (name == "enter") return enter(request.at("text"));
    if (name == "save") return download_of(*recording(), request.at("kind"), context_);
    if (name == "moment" && !recording()->was_served())
        return Json{{"share", place_of(*recording(), reel_->time())}};
    if (name == "document")
        return Json{{"go", place_of(*recording(), reel_->time())}, {"opens", "edit"}};
    if (name == "look") {
        marks_.reset();
        reel_->set_reduced_motion(context_.reduces_motion);
    } else if (name == "view") {
        viewer_.set_view(static_cast<View>(
            std::clamp<int>(request.at("view"), 0, std::to_underlying(View::durability))));
    } else if (name == "replicas") {
        viewer_.show_replicas(*reel_);
    } else if (name == "found") {
        if (const std::size_t index = request.at("index"); index < found_.size()) {
            viewer_.restage(found_[index].staging());
            reel_->seek(found_[index].event);
        }
    } else {
        return std::nullopt;
    }
    return Json::object();
}

Reply RunScreen::enter(const std::string& text) {
    if (!asks_for_record_ && !viewer_.find_on_disk(*reel_, text))
        return std::unexpected(
            context_.say("Enter an offset such as 4711 or a time such as 3.2s."));
    if (!asks_for_record_ || text.empty()) return Json::object();
    FoundRecords found = find_records(*recording(), text, context_.say.language(),
                                      context_.working(msg("Finding the records…")));
    found_ = std::move(found.list);
    Json entries = Json::array();
    for (const FoundRecord& one : found_)
        entries.push_back({{"text", one.name},
                           {"detail", one.text},
                           {"request", {{"do", "found"}, {"index", entries.size()}}}});
    return Json{{"choose", {{"title", found.summary}, {"entries", std::move(entries)}}}};
}

Reply RunScreen::press(const std::string& entity, double across) {
    using Kind = Viewer::Pressed::Kind;
    if (move(entity, across)) return Json::object();
    if (entity == "button:views") return views();
    if (entity == "button:left-run" || entity == "button:right-run") {
        shown_side_ = entity == "button:left-run" ? 0 : 1;
        return Json::object();
    }
    const auto disk = viewer_.disk_place(*reel_);
    const Viewer::Pressed pressed = viewer_.press(*reel_, entity);
    asks_for_record_ = pressed.kind == Kind::find_record;
    const auto ask = [&](const Translatable& label) {
        return Json{{"ask", {{"label", context_.say(label)}, {"text", ""}}}};
    };
    switch (pressed.kind) {
        case Kind::nothing: return Json::object();
        case Kind::act: return perform(pressed.act, {});
        case Kind::menu: return menu(pressed.target);
        case Kind::find_record: return ask(msg("Key, value or name of a record:"));
        case Kind::find_on_disk: return ask(msg("Offset (such as 4711) or time (such as 3.2s):"));
        case Kind::other: break;
    }
    const bool has_turned_disk = viewer_.view() == View::disk && viewer_.disk_place(*reel_) != disk;
    const std::string target = viewer_.aim(*reel_).target(entity);
    if (has_turned_disk || entity.starts_with("partition:") ||
        viewer_.aim(*reel_).acts(target).empty())
        return Json::object();
    reel_->pause();
    return menu(target);
}

Json RunScreen::menu(const std::string& entity) const {
    const std::string& language = context_.say.language();
    Json entries = Json::array();
    for (const Act& act : viewer_.aim(*reel_).acts(entity)) {
        Json choices = Json::array();
        for (const ActChoice& choice : act.choices)
            choices.push_back({{"id", choice.id}, {"title", choice.title.in(language)}});
        entries.push_back({{"id", act.id},
                           {"title", act.title.in(language)},
                           {"meaning", act.meaning.in(language)},
                           {"whyNot", act.legal() ? std::string() : act.why_not.in(language)},
                           {"choices", std::move(choices)}});
    }
    return {{"menu", {{"entity", entity}, {"actions", std::move(entries)}}}};
}

/// Whatever the view shows, the stage names every node, link and message in flight.
Json RunScreen::targets() {
    reel_->pause();
    std::vector<scene::Entity> all = stage::draw(reel_->moment(), look({1400, 800})).entities;
    std::erase_if(all, [](const scene::Entity& one) {
        using enum scene::EntityKind;
        return one.kind != node && one.kind != message && one.kind != link && one.kind != group;
    });
    std::ranges::stable_partition(
        all, [](const scene::Entity& one) { return one.kind == scene::EntityKind::message; });
    all.push_back({.name = context_.say("The whole cluster")});
    Json found = Json::array();
    for (const scene::Entity& one : all)
        if (std::ranges::any_of(viewer_.aim(*reel_).acts(one.id), &Act::legal))
            found.push_back({{"entity", one.id}, {"name", one.name}, {"state", one.description}});
    return {{"targets", std::move(found)}};
}

Reply RunScreen::act(const Json& request) {
    const std::vector<Act> offered =
        viewer_.aim(*reel_).acts(request.at("entity").get<std::string>());
    const auto chosen = std::ranges::find(offered, request.at("act").get<std::string>(), &Act::id);
    if (chosen == offered.end())
        return std::unexpected(context_.say("This action is not possible now."));
    return perform(*chosen, request.value("choice", ""));
}

Reply RunScreen::perform(const Act& act, std::string_view way) {
    if (!act.legal()) return std::unexpected(act.why_not.in(context_.say.language()));
    auto choice = std::ranges::find(act.choices, way, &ActChoice::id);
    if (choice == act.choices.end()) choice = act.choices.begin();
    const Position now = reel_->position();
    RecordingPtr made = Recording::act(*recording(), now.time, choice->action, choice->end,
                                       context_.working(msg("Simulating…")));
    if (!made->complaint().empty()) return std::unexpected(made->complaint());
    branches_.add(std::move(made), now.time, {}, std::string(scenario::name_of(choice->action)));
    // The action happens a nanosecond after the playhead.
    show_branch(now.time + core::nanoseconds(1));
    reel_->play();
    return Json::object();
}

}  // namespace brokerscope::sim::web
