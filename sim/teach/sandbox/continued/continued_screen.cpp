#include "sim/teach/sandbox/continued/continued_screen.h"

#include "sim/session/action_time.h"
#include "sim/teach/actions/acts_parts.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

constexpr std::size_t undo_steps_max = 100;
/// What Play lets pass in an idle cluster.
constexpr core::Duration idle_wait = core::seconds(60);

}  // namespace

ContinuedScreen::ContinuedScreen(const Continuation& from,
                                 std::shared_ptr<const Recording> recording) {
    staging_.follow({.shown = from.shown, .hidden = from.hidden});
    use(std::move(recording), from.at);
    note_ = {words("Pick a fault and click its target, send a record, or press Play.",
                   "选一种故障并点击目标，或发送消息，或点击播放。"),
             words("The scenario's own records and faults still come as planned.",
                   "场景自己的消息和故障仍会按计划发生。")};
}

core::Instant ContinuedScreen::end() const {
    return core::Instant{} + playhead_->recording().scenario().duration - core::seconds(1);
}

void ContinuedScreen::use(std::shared_ptr<const Recording> recording, Position at) {
    auto next = std::make_unique<Playhead>(std::move(recording));
    if (playhead_) next->set_hop_seconds(playhead_->hop_seconds());
    playhead_ = std::move(next);
    playhead_->set_reduced_motion(preferences_.reduces_motion);
    limit_ = playhead_->position_at(end());
    playhead_->set_horizon(limit_);
    // A lesson stops between two events of one instant. An edited file may have other events.
    if (at.event != trace::no_event) playhead_->seek(at.event);
    if (at.event == trace::no_event || playhead_->time() != at.time) playhead_->seek(at.time);
    scenario_ = playhead_->recording().save();
    marks_.reset();
    TraceReader& reader = playhead_->reader();
    std::size_t place = reader.lower_bound(end());
    while (place > playhead_->first_place() && !is_activity(reader.at(place - 1))) --place;
    // The last responses arrive, too.
    stop_ = rest_ =
        std::clamp(reader.at(std::max<std::size_t>(place, 1) - 1).time + playhead_->hop() * 4,
                   core::Instant{}, end());
}

Continuation ContinuedScreen::present() const {
    return {scenario_, playhead_->position(), staging_.options().shown, staging_.options().hidden,
            playhead_->recording().scenario().cluster.fixes.behavior_level()};
}

std::string ContinuedScreen::scenario_text() const { return scenario_; }

/// An action that is still being recorded is kept too.
std::string ContinuedScreen::saved_text() const {
    return sandbox::saved_text(change_ == Change::none ? present() : wanted_);
}

Status ContinuedScreen::status() const {
    const stage::Options& options = staging_.options();
    return {.now = playhead_->time(),
            .is_moving = playhead_->playing(),
            .is_aiming = options.tool.has_value(),
            .can_cancel = options.tool || options.is_menu_open || walk_ || note_ ||
                          !selected_.empty() || change_ != Change::none,
            .can_undo = !undo_.empty(),
            .can_redo = !redo_.empty()};
}

void ContinuedScreen::set_preferences(Preferences preferences) {
    if (std::exchange(preferences_, preferences).reduces_motion != preferences.reduces_motion)
        playhead_->set_reduced_motion(preferences.reduces_motion);
}

bool ContinuedScreen::is_at_rest() const {
    return !playhead_->playing() && playhead_->time() >= rest_ && rest_ < end() - idle_wait / 2;
}

void ContinuedScreen::play() {
    stop_ = std::min(playhead_->time() < rest_ ? rest_ : playhead_->time() + idle_wait, end());
    playhead_->play();
}

Request ContinuedScreen::toggle_play() {
    if (playhead_->playing())
        playhead_->pause();
    else if (playhead_->time() + idle_wait * 2 > end())
        return rerun(Change::more_time, present());
    else
        play();
    return Request::none;
}

bool ContinuedScreen::advance(double seconds) {
    if (!playhead_->playing()) return false;
    const Harm* before = shown_harm();
    // Only for playing: the user can still step and seek beyond it.
    if (playhead_->horizon().value_or(limit_).time != stop_)
        playhead_->set_horizon(playhead_->position_at(stop_));
    playhead_->advance(seconds);
    if (!playhead_->playing()) playhead_->set_horizon(limit_);
    if (!playhead_->playing() || shown_harm() != before) note_.reset();
    return true;
}

Request ContinuedScreen::rerun(Change change, Continuation wanted) {
    playhead_->pause();
    change_ = change;
    wanted_ = std::move(wanted);
    return Request::rerun;
}

void ContinuedScreen::show_run(Recorded run) {
    const Change change = std::exchange(change_, Change::none);
    if (change == Change::none) return;
    if (!run) {
        note_ = {words("That change is not possible.", "无法执行这个改动。"),
                 words(run.error(), run.error())};
        return;
    }
    if (change != Change::more_time) (change == Change::undo ? redo_ : undo_).push_back(present());
    if (change == Change::undo) undo_.pop_back();
    if (change == Change::redo) redo_.pop_back();
    if (change == Change::action) redo_.clear();
    if (undo_.size() > undo_steps_max) undo_.erase(undo_.begin());
    use(std::move(*run), wanted_.at);
    if (change == Change::more_time || (change == Change::action && playhead_->time() < rest_))
        play();
}

Request ContinuedScreen::carry_out(const Offer& offer) {
    if (const auto* reason = std::get_if<scenario::Text>(&offer.effect)) {
        note_ = {words("That is not possible now.", "现在无法这样做。"), *reason};
        return Request::none;
    }
    staging_.put_down_tool();
    selected_.clear();
    Continuation next = present();
    next.at.event = trace::no_event;
    if (const auto* choice = std::get_if<ActChoice>(&offer.effect)) {
        const core::Instant now =
            before_arrival(playhead_->recording(), next.at.time, choice->action);
        next.scenario = with_action(playhead_->recording(), now, *choice);
        next.at.time = now + core::nanoseconds(1);
        note_ = {offer.title,
                 words("Undo returns to the moment before.", "撤销可以回到之前的时刻。")};
    } else {
        next.scenario =
            with_changes(playhead_->recording(), std::get<std::vector<std::string>>(offer.effect));
        note_ = {
            offer.title,
            words(
                "The run was repeated from its start with this setting, and with the same faults.",
                "已用这项配置和同样的故障从头重新运行。")};
    }
    return rerun(Change::action, std::move(next));
}

Request ContinuedScreen::offer(const std::vector<Offer>& offers) {
    if (offers.empty()) return Request::none;
    if (offers.size() == 1) return carry_out(offers.front());
    playhead_->pause();
    for (const Offer& one : offers) menu_.push_back({one.title, {one}});
    return Request::choose;
}

Menu ContinuedScreen::menu(std::string_view language) const {
    Menu shown{std::string(Bilingual{"Choose a change", "选择一项改动"}.in(language))};
    for (const MenuEntry& entry : menu_)
        shown.entries.push_back({fmt::format("use:{}", shown.entries.size()),
                                 entry.title.in(language) + (entry.offers.size() > 1 ? "…" : "")});
    return shown;
}

Request ContinuedScreen::use_tool(stage::Tool tool, const std::string& entity) {
    const Aim aim{playhead_->recording(), playhead_->view()};
    if (tool != stage::Tool::other) {
        const auto act = aim.act(tool, entity);
        return act ? offer(offers_of(*act)) : Request::none;
    }
    for (const Act& act : aim.acts(aim.target(entity)))
        if (act.legal()) menu_.push_back({act.title, offers_of(act)});
    if (menu_.empty()) return Request::none;
    staging_.put_down_tool();
    playhead_->pause();
    return Request::choose;
}

Request ContinuedScreen::press_button(std::string_view id) {
    if (id == "play") return toggle_play();
    if (id == "close") return Request::close;
    if (id == "undo" && !undo_.empty()) return rerun(Change::undo, undo_.back());
    if (id == "redo" && !redo_.empty()) return rerun(Change::redo, redo_.back());
    if (const auto about = focus(); about && id == "explain") {
        walk_ = {.focus = *about, .asked = playhead_->time()};
        playhead_->pause();
        return Request::explain;
    }
    if (id == "cancel" || id == "dismiss") selected_.clear();
    if (id == "start") playhead_->to_start();
    if (id == "live") playhead_->seek(timeline().horizon);
    if (id == "rewind") playhead_->seek(playhead_->time() - playhead_->hop() * 5);
    return offer(SettingsRow(*playhead_, settings_for_).offers(id));
}

Request ContinuedScreen::press_in_walkthrough(Walkthrough& walk, std::string_view entity) {
    if (entity == "button:trace") return Request::open_trace;
    if (entity == "button:forward" && walk.page + 1 < walk.pages.size()) ++walk.page;
    if (entity == "button:back" && walk.page > 0) --walk.page;
    playhead_->seek(walk.pages[walk.page].time);
    return Request::none;
}

Request ContinuedScreen::on_press(std::string_view entity, double across) {
    playhead_->set_horizon(limit_);
    if (entity == "button:save") return Request::save;
    const bool cancels = entity == "button:cancel" || entity == "button:dismiss";
    const bool is_waiting = change_ != Change::none || (walk_ && walk_->pages.empty());
    if (is_waiting && !cancels) return Request::none;
    if (walk_ &&
        (entity == "button:forward" || entity == "button:back" || entity == "button:trace"))
        return press_in_walkthrough(*walk_, entity);
    if (walk_ && cancels) playhead_->seek(walk_->asked);
    walk_.reset();
    note_.reset();
    change_ = Change::none;
    if (is_waiting) return Request::stop_work;

    const std::vector<MenuEntry> entries = std::exchange(menu_, {});
    for (std::size_t i = 0; i < entries.size(); ++i)
        if (entity == fmt::format("use:{}", i)) return offer(entries[i].offers);
    if (staging_.press(entity)) {
        // Idle time is skipped, so the moment would be gone before the target is clicked.
        if (staging_.options().tool) playhead_->pause();
        return Request::none;
    }
    if (press_transport(*playhead_, timeline(), entity, across)) return Request::none;
    if (entity.starts_with("button:")) return press_button(entity.substr(entity.find(':') + 1));
    if (const auto tool = staging_.options().tool) return use_tool(*tool, std::string(entity));
    if (entity != "mark:callout") settings_for_ = selected_ = entity;
    return Request::none;
}

}  // namespace brokerscope::sim::sandbox
