#include "sim/screen/sandbox/screen/screen.h"

#include "sim/screen/sandbox/screen/controls.h"
#include "sim/screen/sandbox/screen/live_source.h"
#include "sim/screen/sandbox/screen/pad.h"

#include <algorithm>
#include <charconv>

namespace brokerscope::sim::sandbox {

namespace {

constexpr double notice_seconds = 10;
constexpr core::Duration result_shown = core::seconds(15);
/// A replay starts this long before the fault that matters.
constexpr core::Duration lead_in = core::seconds(3);

std::size_t number_in(std::string_view id) {
    id.remove_prefix(id.find(':') + 1);
    std::size_t number = 0;
    std::from_chars(id.data(), id.data() + id.size(), number);
    return number;
}

}  // namespace

Screen::Screen(Script script) : sandbox_(std::move(script)), noticed_(sandbox_.now()) {}

bool Screen::advance(double seconds) {
    if (!state_.is_playing && !sandbox_.is_catching_up()) {
        const bool was_moving = is_testing() || motion_.has_begun();
        if (is_testing()) test_remedy();
        motion_.rest(seconds, [this] { return painter_(*this); });
        return was_moving;
    }
    notice_age_ += seconds;
    if (notice_age_ > notice_seconds) state_.notice = {};
    play(seconds);
    notice_harm();
    follow_baseline();
    test_remedy();
    return true;
}

void Screen::follow_baseline() {
    constexpr std::uint64_t events_per_frame = 20'000;
    auto* trial = std::get_if<Retrial>(&state_.subject);
    if (trial == nullptr) return baseline_.reset();
    trial->without.reset();
    if (baseline_->run_until(sandbox_.now(), events_per_frame) && !sandbox_.is_catching_up())
        trial->without = baseline_->account(sandbox_.deployment()).scores;
}

const Harm* Screen::shown_harm() const {
    return sandbox::shown_harm(state_, sandbox_.run().ledger());
}

/// New harm gets the callout, unless it only follows from the harm that has it.
void Screen::notice_harm() {
    if (sandbox_.is_catching_up()) return;
    const core::Instant since = std::exchange(noticed_, sandbox_.now());
    const auto harms = sandbox_.run().ledger().harms();
    const auto first = std::ranges::upper_bound(harms, since, {}, &Harm::time);
    const auto found =
        std::find_if(first, harms.end(), [](const Harm& one) { return one.lasts(); });
    if (found == harms.end() || std::holds_alternative<Searching>(state_.subject) ||
        std::holds_alternative<Walkthrough>(state_.subject))
        return;
    if (const auto* trial = std::get_if<Retrial>(&state_.subject);
        trial != nullptr && sandbox_.now() < trial->until + result_shown)
        return;
    if (const Harm* shown = shown_harm(); shown != nullptr && shown->lasts() &&
                                          found->time - shown->time < core::seconds(15) &&
                                          (shown->is_loss() || !found->is_loss()))
        return;
    // A record that is processed twice may be in the log twice, which has the remedy.
    const auto cause = std::find_if(harms.begin(), found, [&](const Harm& one) {
        return found->is_duplicate() && one.kind == Harm::Kind::written_twice && one.lasts() &&
               one.record == found->record;
    });
    state_.subject = ShownHarm{static_cast<std::size_t>(cause - harms.begin())};
    // The harmed record must be on the board.
    if (state_.zoom != cause->partition.index) state_.zoom.reset();
}

void Screen::forget_subject() {
    remedy_test_.reset();
    noticed_ = sandbox_.now();
    if (!std::holds_alternative<Searching>(state_.subject)) state_.subject = {};
}

void Screen::seek(core::Instant time) {
    const bool goes_back = time < sandbox_.now();
    sandbox_.seek(time);
    // A walkthrough that is ready holds for every moment of its run.
    const bool stays = std::holds_alternative<Walkthrough>(state_.subject) && !state_.is_waiting();
    if (goes_back && !stays) forget_subject();
    notice_harm();
}

void Screen::perform(const Command& command) {
    const Deployment& deployment = sandbox_.deployment();
    const std::size_t topics = deployment.topics().size();
    const std::size_t groups = deployment.topics()[shown_topic(deployment, state_)].groups.size();
    state_.settings_before = deployment.topics()[shown_topic(deployment, state_)].settings;
    const bool is_animated = animated_ == sandbox_.now();
    if (const auto refused = sandbox_.perform(command)) {
        state_.notice = *refused;
        return;
    }
    // A command takes a millisecond, which is no jump.
    if (is_animated) animated_ = sandbox_.now();
    remedy_test_.reset();
    state_.notice = command;
    state_.tool.reset();
    if (std::holds_alternative<Retrial>(state_.subject) ||
        std::holds_alternative<ShownNode>(state_.subject) ||
        std::holds_alternative<Walkthrough>(state_.subject))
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

void Screen::show(std::size_t harm) {
    show_record(
        sandbox_.run().ledger().place_of(sandbox_.run().ledger().harms()[harm].record).value_or(0));
    state_.subject = ShownHarm{harm};
}

void Screen::show_record(std::size_t place) {
    const auto records = sandbox_.run().ledger().records();
    if (place >= records.size()) return;
    state_.subject = ShownRecord{place};
    if (state_.zoom) state_.zoom = std::max(records[place].partition.index, 0);
    const std::string_view name =
        sandbox_.run().view().names().text(records[place].partition.topic);
    const std::vector<Topic>& topics = sandbox_.deployment().topics();
    if (const auto topic = std::ranges::find(topics, name, &Topic::name); topic != topics.end())
        state_.topic = static_cast<std::size_t>(topic - topics.begin());
}

/// Each press goes to the record before the one that is shown, starting with the latest.
void Screen::show_score(Score score) {
    const RecordLedger& ledger = sandbox_.run().ledger();
    const auto previous = [](std::size_t count, std::size_t from, const auto& fits) {
        for (std::size_t back = 1; back <= count; ++back)
            if (const std::size_t place = (from + count - back) % count; fits(place))
                return std::optional(place);
        return std::optional<std::size_t>();
    };
    const auto* record = std::get_if<ShownRecord>(&state_.subject);
    const auto* harm = std::get_if<ShownHarm>(&state_.subject);
    if (score != Score::lost && score != Score::duplicated && score != Score::out_of_order) {
        const LiveAccount account = sandbox_.run().account(sandbox_.deployment());
        const auto fits = [&](std::size_t place) {
            const RecordLedger::Record& one = ledger.records()[place];
            return score == Score::sent    ? one.is_sent
                   : score == Score::acked ? one.is_acked
                                           : account.counts_as(place, score);
        };
        if (const auto place =
                previous(ledger.records().size(), record != nullptr ? record->place : 0, fits))
            show_record(*place);
        return;
    }
    const auto fits = [&](std::size_t place) {
        const Harm& one = ledger.harms()[place];
        return one.lasts() && (score == Score::lost         ? one.is_loss()
                               : score == Score::duplicated ? one.is_duplicate()
                                                            : one.is_reordering());
    };
    if (const auto place = previous(ledger.harms().size(), harm != nullptr ? harm->place : 0, fits))
        show(*place);
}

/// Also shows the partition's latest loss, or else its latest harm.
void Screen::zoom_to(int partition) {
    state_.zoom = partition;
    const Playthrough& run = sandbox_.run();
    const Topic& topic = sandbox_.deployment().topics()[shown_topic(sandbox_.deployment(), state_)];
    const auto is_here = [&](const Harm& one) {
        return one.lasts() && one.partition.index == partition &&
               run.view().names().text(one.partition.topic) == topic.name;
    };
    if (const Harm* shown = shown_harm(); shown != nullptr && is_here(*shown)) return;
    if (std::holds_alternative<Walkthrough>(state_.subject)) return;
    if (focus()) state_.subject = {};
    const auto harms = run.ledger().harms();
    for (std::size_t i = 0; i < harms.size(); ++i)
        if (const Harm* shown = shown_harm();
            is_here(harms[i]) && (shown == nullptr || harms[i].is_loss() || !shown->is_loss()))
            state_.subject = ShownHarm{i};
}

bool Screen::change_view(std::string_view id) {
    if (id == "more") {
        state_.shows_all_controls = !state_.shows_all_controls;
    } else if (id.starts_with("watermarks:")) {
        state_.stage.set(stage::Layer::watermarks, id.ends_with(":on"));
    } else if (id == "zoom-out" ||
               (id == "cancel" && !state_.tool && state_.subject.index() == 0)) {
        state_.zoom.reset();
    } else if (id == "zoom-in") {
        state_.zoom = 0;  // showing the subject again moves it to the right partition
        if (const auto harm = state_.shown_harm(); harm && shown_harm() != nullptr)
            show(*harm);
        else if (const auto record = state_.shown_record())
            show_record(*record);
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

const Harm* Screen::harm_to_remedy() const {
    return std::holds_alternative<Retrial>(state_.subject)
               ? first_with_remedy(sandbox_.run().ledger().harms(), sandbox_.script())
               : shown_harm();
}

void Screen::test_remedy() {
    constexpr std::uint64_t events_per_frame = 20'000;
    const Harm* harm = harm_to_remedy();
    const auto remedy = harm != nullptr ? remedy_for(*harm, sandbox_.script()) : std::nullopt;
    state_.tested_remedy.reset();
    if (!remedy) return remedy_test_.reset();
    RemedyTest& test = remedy_test_ && remedy_test_->is_about(*harm, *remedy)
                           ? *remedy_test_
                           : remedy_test_.emplace(sandbox_.script(), *harm, *remedy);
    test.advance(events_per_frame);
    state_.tested_remedy = test.passed();
}

void Screen::try_remedy() {
    const Harm* harm = harm_to_remedy();
    const std::optional<Remedy> remedy = state_.tested_remedy;
    if (harm == nullptr || !remedy) return;
    core::Instant cause = harm->time;

    for (const Firing& firing : sandbox_.run().firings())
        if (firing.time <= harm->time && mark_of(firing, "en")) cause = firing.time;
    const Retrial trial{*remedy, std::max(sandbox_.now(), harm->time + core::seconds(5))};
    baseline_ =
        std::make_unique<Playthrough>(Deployment(sandbox_.script()).scenario_text(time_max));
    sandbox_.replace(with_remedy(sandbox_.script(), *remedy),
                     std::max(cause - lead_in, core::Instant{}), sandbox_.live());
    forget_subject();
    state_.subject = trial;
    state_.is_playing = true;
}

void Screen::move_in_time(std::string_view id) {
    constexpr core::Duration step = core::milliseconds(100);
    if (id == "play") {
        state_.is_playing = !state_.is_playing;
    } else if (id == "rewind" || id == "back") {
        state_.is_playing = false;
        seek(sandbox_.now() - (id == "back" ? step : core::seconds(5)));
    } else if (id == "forward") {
        state_.is_playing = false;
        sandbox_.advance(step);
        notice_harm();
    } else if (id == "start") {
        seek({});
    } else if (id == "live") {
        seek(sandbox_.live());
    } else if (id == "speed") {
        state_.speed = (state_.speed + 1) % speeds.size();
    } else if (id == "real-time") {
        state_.is_real_time = !state_.is_real_time;
    } else if (id == "slower" || id == "faster") {
        state_.speed =
            std::clamp<std::size_t>(state_.speed + (id == "faster" ? 2 : 0), 1, speeds.size()) - 1;
    } else if (id == "undo") {
        sandbox_.undo();
        forget_subject();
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

Request Screen::press_button(std::string_view id) {
    if (id == "save") return Request::save;
    if (id == "key") return Request::ask_for_key;
    if (id == "value") return Request::ask_for_value;
    if (id == "explain") return start_walkthrough();
    if (id == "trace") return focus() ? Request::list_problems : Request::none;
    if (id == "all-faults") return Request::list_faults;
    const bool is_searching = std::holds_alternative<Searching>(state_.subject);
    if (id == "break") {
        state_.subject = Searching{};
        return is_searching ? Request::none : Request::search;
    }
    if (turn_page(id) || change_view(id)) return Request::none;
    if (const auto tool = stage::tool_named(id); tool) {
        state_.tool = state_.tool == tool ? std::nullopt : tool;
    } else if (id == "cancel" && state_.tool) {
        state_.tool.reset();
    } else if (id == "cancel" || id == "dismiss") {
        state_.subject = {};
    } else if (id == "remedy") {
        try_remedy();
    } else if (const auto command = command_of(id, sandbox_.deployment(), state_)) {
        perform(*command);
    } else {
        move_in_time(id);
    }
    return Request::none;
}

Request Screen::press_node(const std::string& node) {
    if (const Tool tool = state_.tool.value_or(Tool::other); tool != Tool::other) {
        perform(command_of(tool, node));
        return Request::none;
    }
    state_.subject = ShownNode{node};
    return std::exchange(state_.tool, std::nullopt) ? Request::choose : Request::none;
}

Request Screen::press(std::string_view entity, double across) {
    const bool was_waiting = state_.is_waiting();
    const std::string_view rest = entity.substr(entity.find(':') + 1);
    state_.notice = {};
    notice_age_ = 0;
    Request request = Request::none;
    const bool had_menu = state_.stage.is_menu_open;
    if ((entity != "button:zoom-out" && state_.stage.press(entity)) ||
        (had_menu && entity == "button:cancel"))
        return request;
    if (entity.starts_with("button:")) {
        request = press_button(rest);
    } else if (entity == "time") {
        const auto end = static_cast<double>(timeline_end(sandbox_).ns);
        seek(core::Instant{static_cast<std::int64_t>(end * std::clamp(across, 0.0, 1.0))});
    } else if (entity.starts_with("node:")) {
        request = press_node(std::string(rest.substr(0, rest.find('#'))));
    } else if (const auto* shown = std::get_if<ShownNode>(&state_.subject);
               shown != nullptr && entity.starts_with("use:")) {
        if (const auto tool = stage::tool_named(rest)) perform(command_of(*tool, shown->node));
    } else if (entity.starts_with("partition:") || entity.starts_with("row:")) {
        zoom_to(static_cast<int>(std::min<std::size_t>(number_in(entity), partitions_max)));
    } else if (entity.starts_with("group:")) {
        state_.group = number_in(entity);
    } else if (entity.starts_with("record:")) {
        const RecordLedger& ledger = sandbox_.run().ledger();
        const std::size_t place = number_in(entity);
        show_record(place);
        for (std::size_t i = ledger.harms().size(); i-- > 0;)
            if (ledger.harms()[i].lasts() && ledger.place_of(ledger.harms()[i].record) == place)
                show(i);
    }
    follow_baseline();
    test_remedy();
    return was_waiting && !state_.is_waiting() ? Request::stop_work : request;
}

void Screen::open(Script script, core::Instant now, core::Instant live) {
    sandbox_.open(std::move(script), now, live);
    state_.is_playing = false;
    state_.subject = {};
    state_.zoom.reset();
    // Whoever follows a link to a moment is told about the harm up to there.
    noticed_ = {};
    notice_harm();
    remedy_test_.reset();
    test_remedy();
}

void Screen::show_search(std::uint64_t done) {
    if (std::holds_alternative<Searching>(state_.subject)) state_.subject = Searching{done};
}

void Screen::end_search(BreakResult result) {
    state_.subject = Searched{result.runs, result.found.has_value()};
    if (!result.found) return;
    const core::Instant start = std::max(result.found->first_fault - lead_in, core::Instant{});
    sandbox_.replace(std::move(result.found->script), start, start);
    noticed_ = start;
    state_.is_playing = true;
}

}  // namespace brokerscope::sim::sandbox
