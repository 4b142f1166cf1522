#include "sim/screen/sandbox/controls/controls.h"

#include "sim/screen/sandbox/controls/commands.h"

#include <algorithm>
#include <charconv>

namespace brokerscope::sim::sandbox {

namespace {

constexpr double notice_seconds = 10;

std::size_t number_in(std::string_view id) {
    id.remove_prefix(id.find(':') + 1);
    std::size_t number = 0;
    std::from_chars(id.data(), id.data() + id.size(), number);
    return number;
}

}  // namespace

Controls::Controls(Script script) : sandbox_(std::move(script)), known_until_(sandbox_.now()) {}

void Controls::set_preferences(Preferences preferences) {
    if (preferences.reduces_motion != state_.preferences.reduces_motion)
        sandbox_.run().set_reduced_motion(preferences.reduces_motion);
    state_.preferences = preferences;
}

bool Controls::advance(double seconds) {
    Playthrough& run = sandbox_.run();
    const bool was_moving = run.is_moving() || sandbox_.is_catching_up();
    if (run.playing()) notice_age_ += seconds;
    if (notice_age_ > notice_seconds) state_.notice = {};
    run.set_real_time(state_.is_real_time || !state_.preferences.follows_story);
    sandbox_.advance(seconds);
    notice_harm();
    follow_baseline();
    return was_moving;
}

void Controls::seek(core::Instant time) {
    const bool goes_back = time < sandbox_.now();
    sandbox_.seek(time);
    if (goes_back) forget_subject();
    notice_harm();
}

void Controls::perform(const Command& command) {
    const Deployment& deployment = sandbox_.deployment();
    const std::size_t topics = deployment.topics().size();
    const std::size_t groups = deployment.topics()[shown_topic(deployment, state_)].groups.size();
    state_.settings_before = deployment.topics()[shown_topic(deployment, state_)].settings;
    if (const auto refused = sandbox_.perform(command)) {
        state_.notice = *refused;
        return;
    }
    state_.notice = command;
    viewer_.put_down_tool();
    if (std::holds_alternative<Retrial>(state_.subject) ||
        std::holds_alternative<ShownNode>(state_.subject))
        state_.subject = {};
    // A change to the cluster may be outside the zoomed partition.
    if (std::holds_alternative<Resize>(command)) state_.zoom.reset();
    if (const auto* change = std::get_if<Configure>(&command);
        change != nullptr && change->settings.partitions != state_.settings_before.partitions)
        state_.zoom.reset();
    const auto* resize = std::get_if<Resize>(&command);
    if (resize != nullptr && resize->of == Resize::Of::controllers) forget_subject();
    if (resize == nullptr || !resize->grows) return;
    if (resize->of == Resize::Of::topics) state_.topic = topics;
    if (resize->of == Resize::Of::groups) state_.group = groups;
}

void Controls::drop_fault_end() {
    const scene::TimelineState shown = timeline(marked_language_);
    const std::optional<MovedEnd> moved = axis_.drop(shown);
    if (!moved) return;
    const core::Instant start =
        std::ranges::find(shown.marks, moved->faults, &scene::TimelineMark::faults)->time;
    if (const auto refused = sandbox_.move_end(start, start + moved->length))
        state_.notice = *refused;
    else
        forget_subject();
}

bool Controls::change_view(std::string_view id) {
    if (id == "more") {
        state_.shows_all_controls = !state_.shows_all_controls;
    } else if (id.starts_with("watermarks:")) {
        viewer_.press_control(sandbox_.run(), id.ends_with(":on") ? "button:show:watermarks"
                                                                  : "button:hide:watermarks");
    } else if (id == "zoom-out" || (id == "cancel" && state_.subject.index() == 0)) {
        state_.zoom.reset();
    } else if (id == "zoom-in") {
        state_.zoom = 0;
        if (const ShownRecord* shown = state_.shown_record()) turn_to(*shown);
    } else if (id.starts_with("score:")) {
        const auto score = std::ranges::find(score_ids, id.substr(id.find(':') + 1));
        if (score != score_ids.end()) show_score(static_cast<Score>(score - score_ids.begin()));
    } else if (id.starts_with("topic:")) {
        state_.topic = number_in(id);
        state_.zoom.reset();
    } else {
        return false;
    }
    return true;
}

void Controls::move_in_time(std::string_view id) {
    constexpr core::Duration step = core::milliseconds(100);
    Playthrough& run = sandbox_.run();
    if (id == "play") {
        run.toggle();
    } else if (id == "rewind" || id == "back" || id == "forward") {
        run.pause();
        seek(id == "forward" ? sandbox_.now() + step
                             : sandbox_.now() - (id == "back" ? step : core::seconds(5)));
    } else if (id == "start") {
        seek({});
    } else if (id == "live") {
        seek(sandbox_.live());
    } else if (id == "speed" || id == "slower" || id == "faster") {
        press_transport(run, {}, "button:" + std::string(id), 0);
    } else if (id == "real-time") {
        state_.is_real_time = !state_.is_real_time;
        run.set_real_time(state_.is_real_time);
    } else if (id == "undo") {
        const bool undoes_fix = std::holds_alternative<Retrial>(state_.subject);
        sandbox_.undo();
        forget_subject();
        // The harm is back, and so is its callout.
        if (undoes_fix) known_until_ = {};
    } else if (id == "redo") {
        sandbox_.redo();
        forget_subject();
    } else if (id == "reset") {
        // Whoever sends by hand gets empty logs.
        const Deployment& deployment = sandbox_.deployment();
        Script fresh;
        fresh.start.topics.front().settings.sends_by_hand =
            deployment.topics()[shown_topic(deployment, state_)].settings.sends_by_hand;
        state_.zoom.reset();
        sandbox_.replace(std::move(fresh), Sandbox::opening, Sandbox::opening);
        forget_subject();
    }
}

Request Controls::press_button(std::string_view id) {
    if (id == "save") return Request::save;
    if (id == "next-lesson") return Request::learn;
    if (id == "key") return Request::ask_for_key;
    if (id == "value") return Request::ask_for_value;
    if (const auto* shown = std::get_if<ShownNode>(&state_.subject);
        shown != nullptr && id == "actions") {
        viewer_.press_control(sandbox_.run(), "button:other");
        return press_node(std::string(shown->node));
    }
    if (id == "explain" && focus()) {
        sandbox_.run().pause();
        return Request::explain;
    }
    const bool is_searching = std::holds_alternative<Searching>(state_.subject);
    if (id == "break") {
        state_.subject = Searching{};
        return is_searching ? Request::none : Request::search;
    }
    if (press_answer(id) || change_view(id)) return Request::none;
    if (id == "cancel" || id == "dismiss") {
        state_.subject = {};
    } else if (const auto command = command_of(id, sandbox_.deployment(), state_)) {
        perform(*command);
    } else {
        move_in_time(id);
    }
    return Request::none;
}

Request Controls::press_node(const std::string& node) {
    if (const Tool aimed = tool().value_or(Tool::other); aimed != Tool::other) {
        perform(command_of(aimed, node));
        return Request::none;
    }
    // A menu names what is there now, such as an offset, so the clock waits for the choice.
    const bool has_menu = tool().has_value();
    viewer_.put_down_tool();
    state_.subject = ShownNode{.node = node, .resumes = has_menu && sandbox_.run().playing()};
    if (has_menu) sandbox_.run().pause();
    return has_menu ? Request::choose : Request::none;
}

Request Controls::press(std::string_view entity, double across) {
    sandbox_.run().let_account_lag(false);
    const bool was_waiting = state_.is_waiting();
    const std::string_view rest = entity.substr(entity.find(':') + 1);
    state_.notice = {};
    notice_age_ = 0;
    Request request = Request::none;
    if (axis_.drag(entity, across)) return request;
    if (entity == "button:drop") drop_fault_end();
    axis_.cancel_drag();
    // The zoom follows the topic, which can be replaced, so the viewer does not keep it.
    if (entity != "button:zoom-out" && viewer_.press_control(sandbox_.run(), entity))
        return request;
    if (entity.starts_with("button:")) {
        request = press_button(rest);
    } else if (entity == "time") {
        seek(scene::time_at(timeline(marked_language_), across));
    } else if (entity.starts_with("event:")) {
        for (const scene::TimelineMark& mark : timeline(marked_language_).marks)
            if (mark.event.value == number_in(entity)) seek(mark.time);
    } else if (entity.starts_with("node:")) {
        request = press_node(std::string(rest.substr(0, rest.find('#'))));
    } else if (auto* shown = std::get_if<ShownNode>(&state_.subject);
               shown != nullptr && entity.starts_with("use:")) {
        request = press_menu(rest, *shown);
    } else if (entity.starts_with("partition:") || entity.starts_with("row:")) {
        zoom_to(static_cast<int>(std::min<std::size_t>(number_in(entity), partitions_max)));
    } else if (entity.starts_with("group:")) {
        state_.group = number_in(entity);
    } else if (entity.starts_with("record:")) {
        show_card(rest.substr(0, rest.find('@')));
    }
    follow_baseline();
    return was_waiting && !state_.is_waiting() ? Request::stop_work : request;
}

void Controls::open(Script script, core::Instant now, core::Instant live) {
    sandbox_.open(std::move(script), now, live);
    sandbox_.run().pause();
    state_.subject = {};
    state_.zoom.reset();
    // Whoever follows a link to a moment is told about the harm up to there.
    known_until_ = {};
    noticed_.clear();
    notice_harm();
}

void Controls::show_search(std::uint64_t done) {
    if (std::holds_alternative<Searching>(state_.subject)) state_.subject = Searching{done};
}

void Controls::end_search(BreakResult result) {
    state_.subject = Searched{result.runs, result.found.has_value()};
    if (!result.found) return;
    const core::Instant start = std::max(result.found->first_fault - lead_in, core::Instant{});
    // It has the user's settings, so only their actions would be lost.
    if (sandbox_.script().steps.empty())
        sandbox_.replace(std::move(result.found->script), start, start);
    else
        sandbox_.open(std::move(result.found->script), start, start);
    known_until_ = start;
    noticed_.clear();
    sandbox_.run().play();
}

}  // namespace brokerscope::sim::sandbox
