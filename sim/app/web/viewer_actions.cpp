// Moving in time, presses on the pictures, and the user's actions. See viewer.h.

#include "sim/app/web/run_files.h"
#include "sim/app/web/viewer.h"
#include "sim/teach/sandbox/continued/continuation.h"
#include "sim/tell/scene/visible.h"
#include "sim/tell/stage/stage.h"

#include <algorithm>

namespace brokerscope::sim::web {

bool Viewer::move(std::string_view entity, double across) {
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
    } else if (entity == "button:undo") {
        undo();
    } else {
        return press_transport(*reel_, timeline_state(), entity, across);
    }
    return true;
}

Json Viewer::views() const {
    // In the order of `View`.
    static constexpr scene::Bilingual names[] = {{"Stage and logs", "舞台和日志"},
                                                 {"Stage", "舞台"},
                                                 {"Logs", "日志"},
                                                 {"Space-time", "时空图"},
                                                 {"Metrics", "指标"},
                                                 {"Disk", "磁盘"},
                                                 {"Overview", "概览"},
                                                 {"Ownership", "分区归属"},
                                                 {"Durability", "持久性"}};
    Json entries = Json::array();
    for (const scene::Bilingual& name : names)
        entries.push_back({{"text", context_.say(name)},
                           {"request", {{"do", "view"}, {"view", entries.size()}}}});
    return {
        {"choose", {{"title", context_.say({"View", "视图"})}, {"entries", std::move(entries)}}}};
}

Reply Viewer::use_tool(stage::Tool tool, const std::string& entity) {
    const auto aimed = aim().act(tool, entity);
    if (!aimed) return Json::object();
    if (aimed->legal()) staging_.put_down_tool();
    return perform(*aimed, {});
}

std::optional<Reply> Viewer::command(std::string_view name, const Json& request) {
    if (name == "press") return press(request.at("entity"), request.value("across", 0.5));
    if (name == "act") return act(request);
    if (name == "actions") return menu(request.at("entity"));
    if (name == "targets") return targets();
    if (name == "enter") return find_on_disk(request.at("text"));
    if (name == "save") return download_of(*recording(), request.at("kind"), context_);
    if (name == "moment" && !recording()->was_served())
        return place_of(*recording(), reel_->time());
    if (name == "continue" && recording()->was_served())
        return std::unexpected(refuse_in_the_past({}, {}).in(context_.language));
    if (name == "continue")
        return Json{{"go",
                     {{"text", saved_text(sandbox::continuation_of(*recording(), reel_->position(),
                                                                   staging_.options()))}}}};
    if (name == "look") {
        marks_.reset();
        reel_->set_reduced_motion(context_.reduces_motion);
    } else if (name == "view") {
        view_ = static_cast<View>(
            std::clamp<int>(request.at("view"), 0, std::to_underlying(View::durability)));
    } else {
        return std::nullopt;
    }
    return Json::object();
}

Reply Viewer::find_on_disk(const std::string& text) {
    const auto sought = parse_sought(text, recording()->scenario().came.time_zero);
    if (!sought && !text.empty())
        return std::unexpected(context_.say({"Enter an offset such as 4711 or a time such as 3.2s.",
                                             "请输入偏移量（如 4711）或时间（如 3.2s）。"}));
    sought_ = sought;
    return Json::object();
}

Reply Viewer::press(const std::string& entity, double across) {
    constexpr std::string_view segment = "button:disk-segment-";
    if (staging_.press(entity)) {
        // A run skips its idle time, so the moment would be gone before the target is clicked.
        if (is_aiming()) reel_->pause();
        return Json::object();
    }
    if (move(entity, across)) return Json::object();
    if (entity == "button:views") return views();
    if (const auto tool = staging_.options().tool; tool && !entity.starts_with("button:")) {
        if (tool != stage::Tool::other) return use_tool(*tool, entity);
        const std::string target = aim().target(entity);
        if (aim().acts(target).empty()) return Json::object();
        staging_.put_down_tool();
        return menu(target);
    }
    const scene::Moment moment = reel_->moment();
    const std::string_view broker = broker_of(entity, moment.scenario);
    if (entity == "button:disk-find")
        return {{"ask",
                 {{"label", context_.say({"Offset (such as 4711) or time (such as 3.2s):",
                                          "偏移量（如 4711）或时间（如 3.2s）："})},
                  {"text", ""}}}};
    if (entity.starts_with("partition:")) {
        if (const auto other = partition_in_focus(moment, {entity}, logs_.partition))
            logs_ = {.partition = other, .first = {}};
    } else if (entity.starts_with("button:logs-")) {
        logs_.first = scene::first_after(entity, moment, look(logs_size_), logs_);
    } else if (entity.starts_with(segment) || entity == "button:disk-end") {
        (void)find_on_disk(entity.starts_with(segment) ? entity.substr(segment.size()) : "");
    } else if (view_ == View::disk && !broker.empty() && broker != disk_node_) {
        disk_node_ = broker;
    } else {
        const std::string target = aim().target(entity);
        if (aim().acts(target).empty()) return Json::object();
        reel_->pause();
        return menu(target);
    }
    return Json::object();
}

Aim Viewer::aim() const {
    if (!recording()->was_served()) return {*recording(), reel_->view(), refusal_};
    return {*recording(), reel_->view(), refuse_in_the_past};
}

Json Viewer::menu(const std::string& entity) const {
    const std::string& language = context_.language;
    Json entries = Json::array();
    for (const Act& act : aim().acts(entity)) {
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
Json Viewer::targets() {
    reel_->pause();
    std::vector<scene::Entity> all = stage::draw(reel_->moment(), look({1400, 800})).entities;
    std::erase_if(all, [](const scene::Entity& one) {
        using enum scene::EntityKind;
        return one.kind != node && one.kind != message && one.kind != link && one.kind != group;
    });
    std::ranges::stable_partition(
        all, [](const scene::Entity& one) { return one.kind == scene::EntityKind::message; });
    all.push_back({.name = context_.say({"The whole cluster", "整个集群"})});
    Json found = Json::array();
    for (const scene::Entity& one : all)
        if (std::ranges::any_of(aim().acts(one.id), &Act::legal))
            found.push_back({{"entity", one.id}, {"name", one.name}, {"state", one.description}});
    return {{"targets", std::move(found)}};
}

Reply Viewer::act(const Json& request) {
    const std::vector<Act> offered = aim().acts(request.at("entity").get<std::string>());
    const auto chosen = std::ranges::find(offered, request.at("act").get<std::string>(), &Act::id);
    if (chosen == offered.end())
        return std::unexpected(
            context_.say({"This action is not possible now.", "现在无法执行此操作。"}));
    return perform(*chosen, request.value("choice", ""));
}

Reply Viewer::perform(const Act& act, std::string_view way) {
    if (!act.legal()) return std::unexpected(act.why_not.in(context_.language));
    auto choice = std::ranges::find(act.choices, way, &ActChoice::id);
    if (choice == act.choices.end()) choice = act.choices.begin();
    const Position now = reel_->position();
    RecordingPtr made = Recording::act(*recording(), now.time, choice->action, choice->end,
                                       context_.working({"Simulating…", "正在模拟…"}));
    if (!made->complaint().empty()) return std::unexpected(made->complaint());
    // The action happens a nanosecond after the playhead.
    branch(std::move(made), now.time + core::nanoseconds(1));
    reel_->play();
    return Json::object();
}

void Viewer::branch(RecordingPtr recording, core::Instant time) {
    earlier_.emplace_back(reel_->shared(), reel_->position());
    show(std::move(recording), time);
}

void Viewer::undo() {
    if (earlier_.empty()) return;
    auto [before, position] = std::move(earlier_.back());
    earlier_.pop_back();
    show(std::move(before));
    reel_->seek(position);
}

}  // namespace brokerscope::sim::web
