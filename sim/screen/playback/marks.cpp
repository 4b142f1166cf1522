#include "sim/screen/playback/marks.h"

#include "sim/language/speech.h"
#include "sim/picture/scene/sentences/event_sentence.h"
#include "sim/picture/scene/sentences/harm_words.h"
#include "sim/picture/scene/visible.h"

#include <algorithm>
#include <charconv>
#include <utility>

namespace brokerscope::sim {

namespace {

bool lasts(const scenario::Fault* fault) {
    const auto is_over_at_once = []<class What>(const What& what) {
        // Without a filter, these strike only the message that has triggered them.
        if constexpr (std::is_same_v<What, scenario::Lose> ||
                      std::is_same_v<What, scenario::Answer> ||
                      std::is_same_v<What, scenario::Delay>)
            return !what.filter;
        return scenario::is_done_at_once<What>;
    };
    return fault != nullptr && !std::visit(is_over_at_once, fault->action.what);
}

/// What follows from a fault in any case needs no mark.
bool is_routine(scene::MarkKind kind) {
    using enum scene::MarkKind;
    return kind == retry || kind == loss || kind == truncation;
}

}  // namespace

bool is_activity(const trace::Event& event) {
    // Followers learn the last high watermark only when an idle fetch times out.
    return scene::is_visible(event) && !std::holds_alternative<trace::RunPhase>(event.payload) &&
           !std::holds_alternative<trace::MessageSent>(event.payload) &&
           !std::holds_alternative<trace::MessageDelivered>(event.payload) &&
           !std::holds_alternative<trace::HwAdvanced>(event.payload);
}

bool is_open_ended(const scenario::Scenario& story) {
    return story.until && story.until->kind == trace::kind_index("audit.ended");
}

RunMarks::RunMarks(const Recording& recording, std::string_view language)
    : language_(language),
      place_(TraceReader(recording.store()).lower_bound(core::Instant{})),
      is_open_ended_(is_open_ended(recording.scenario())) {
    read_on(recording);
}

void RunMarks::add_fault(const trace::Event& event, scene::MarkKind kind,
                         const Recording& recording) {
    const trace::NameTable& names = recording.names();
    const auto& fired = std::get<trace::FaultFired>(event.payload);
    const std::string_view action = names.text(fired.action);
    const std::string_view target = names.text(fired.target);
    if (action == "heal") return;  // it is the end of a bar
    const bool is_bar = lasts(recording.scenario().fault(fired.fault, recording.edits()));
    // Bars that start together would hide each other. A role is named only when it is hit.
    const bool joins = is_bar && action == last_action_ &&
                       entries_[last_fault_].time == event.time && !last_targets_.contains('(') &&
                       !target.contains('(');
    const Speech say(language_);
    last_action_ = action;
    last_targets_ = joins ? say("{}, {}", last_targets_, target) : std::string(target);
    scene::TimelineMark mark = scene::fault_mark(event.time, action, last_targets_, language_);
    if (mark.label.empty()) mark.label = action;
    if (joins) {
        entries_[last_fault_].label = mark.label;
    } else {
        mark.event = event.id;
        // A user's actions are numbered after the scenario's own faults.
        mark.kind = kind == scene::MarkKind::change ||
                            std::cmp_less(fired.fault, recording.scenario().faults.size())
                        ? kind
                        : scene::MarkKind::edit;
        mark.word = scene::sentence_of(event, {names, recording.index(), language_});
        last_fault_ = entries_.size();
        entries_.push_back(std::move(mark));
    }
    if (!is_bar) return;
    entries_[last_fault_].until = core::Instant::never();
    // A fault that repeats has one length for all its bars, so only the first has a handle.
    if (with_handles_.insert(fired.fault).second)
        entries_[last_fault_].faults.push_back(fired.fault);
    bars_[event.id] = last_fault_;
}

void RunMarks::read_on(const Recording& recording) {
    const std::string_view language = language_;
    TraceReader reader(recording.store());
    bool is_audited = false;
    for (; place_ < reader.size(); ++place_) {
        const trace::Event& event = reader.at(place_);
        const std::optional<scene::MarkKind> kind = scene::mark_of(event, recording.names());
        if (kind && std::holds_alternative<trace::FaultFired>(event.payload))
            add_fault(event, *kind, recording);
        else if (kind && !is_routine(*kind))
            entries_.push_back({event.id, event.time, *kind,
                                std::string(scene::notable_word(event).in(language))});
        if (const auto bar = bars_.find(event.cause);
            bar != bars_.end() && std::holds_alternative<trace::FaultEnded>(event.payload))
            entries_[bar->second].until = event.time;
        if (const auto* start = std::get_if<trace::GroupRebalancing>(&event.payload))
            if (const auto mark = scene::rebalance_mark(*start, event.time, language))
                entries_.emplace_back(*mark).event = event.id;
        // A fault may name a role, such as `leader(orders/0)`, but its label names the node.
        if (last_targets_.contains('(') && entries_[last_fault_].time == event.time &&
            (std::holds_alternative<trace::NodeCrashed>(event.payload) ||
             std::holds_alternative<trace::NodePaused>(event.payload))) {
            last_targets_ = recording.names().text(event.node);
            entries_[last_fault_].label =
                scene::fault_mark(event.time, last_action_, last_targets_, language).label;
        }
        if (const auto* entered = std::get_if<trace::RunPhase>(&event.payload))
            is_audited = entered->phase >= trace::Phase::audit;
        if (is_audited) continue;
        end_ = event.time;
        if (is_activity(event)) last_activity_ = event.time;
    }
    // A thousand records that are lost together need one mark.
    harms_.clear();
    minor_.clear();
    std::map<std::pair<Harm::Kind, Check>, core::Instant> marked;
    for (const Harm& harm : recording.harms()) {
        // Its alarm or its retry has a mark.
        if (harm.kind == Harm::Kind::failed) continue;
        const auto [last, is_first] = marked.try_emplace({harm.kind, harm.check}, harm.time);
        if (!is_first && (harm.time - last->second).ns <= harm.time.ns / 500) continue;
        last->second = harm.time;
        auto& marks = scene::is_minor_finding(harm) ? minor_ : harms_;
        marks.push_back(harm.is_on_a_card()
                            ? scene::harm_mark(harm)
                            : scene::TimelineMark{harm.since, harm.time, scene::MarkKind::violation,
                                                  scene::harm_name(harm, language)});
    }
}

scene::TimelineState RunMarks::timeline(const Playhead& playhead, Future future,
                                        core::Instant seen) const {
    // A lesson that goes back in time hides again what was seen.
    if (const auto limit = playhead.horizon()) seen = std::min(seen, limit->time);
    seen = std::max(seen, playhead.furthest());
    scene::TimelineState state{
        .start = playhead.start(), .horizon = seen, .cursor = playhead.time()};
    if (future == Future::shown) state.horizon = playhead.recording().end();
    if (future == Future::faults || (future == Future::shown && is_open_ended_)) {
        const core::Instant active{last_activity_.ns + last_activity_.ns / 10};
        const bool omits_end =
            active.ns > 0 && last_activity_.ns <= end_.ns / 2 && state.cursor <= active;
        state.horizon = omits_end ? active : std::max(seen, end_);
    }
    const trace::EventId now = playhead.position().event;
    const auto is_past = [&](trace::EventId event) {
        return now != trace::no_event && event <= now;
    };
    const bool has_only_minor = future == Future::shown && harms_.empty();
    for (const auto* marks : {&entries_, has_only_minor ? &minor_ : &harms_})
        for (const scene::TimelineMark& mark : *marks) {
            const bool is_planned =
                mark.kind == scene::MarkKind::fault || mark.kind == scene::MarkKind::change;
            if ((future == Future::shown && mark.time <= state.horizon) || mark.time < seen ||
                is_past(mark.event) || (future == Future::faults && is_planned))
                state.marks.push_back(mark);
        }
    // When it ends is part of the future.
    for (scene::TimelineMark& mark : state.marks) {
        if (mark.until > state.horizon) mark.until = state.horizon;
        // The scenario's own faults are what a challenge is about.
        if (future == Future::faults)
            std::erase_if(mark.faults, [&](std::int32_t number) {
                return std::cmp_less(number, playhead.recording().scenario().faults.size());
            });
    }
    return state;
}

stage::Transport transport_of(const Playhead& playhead, scene::TimelineState timeline) {
    using Clock = stage::Transport::Clock;
    return {.timeline = std::move(timeline),
            .is_playing = playhead.playing(),
            .is_at_start = playhead.at_start(),
            .is_at_end = playhead.at_end(),
            .speed = playhead.express() ? 0 : playhead.speed(),
            .clock = playhead.real_time()        ? Clock::real
                     : playhead.skipping()       ? Clock::skipping
                     : playhead.in_slow_motion() ? Clock::slow
                                                 : Clock::ordinary};
}

bool press_transport(Playhead& playhead, const scene::TimelineState& timeline,
                     std::string_view entity, double across) {
    if (entity == "time") {
        playhead.seek(scene::time_at(timeline, across));
    } else if (constexpr std::string_view mark = "event:"; entity.starts_with(mark)) {
        trace::EventId event;
        std::from_chars(entity.data() + mark.size(), entity.data() + entity.size(), event.value);
        playhead.seek(event);
    } else if (entity == "button:back") {
        playhead.step_back();
    } else if (entity == "button:forward") {
        playhead.step_forward();
    } else if (entity == "button:slower") {
        playhead.slower();
    } else if (entity == "button:faster") {
        playhead.faster();
    } else if (entity == "button:real-time") {
        playhead.set_real_time(!playhead.real_time());
    } else if (entity == "button:speed" && playhead.express()) {
        playhead.set_express(false);
    } else if (entity == "button:speed") {
        // Up to 8×, and around again from ¼×.
        const bool is_fastest = playhead.hop_seconds() <= Playhead::hop_seconds_min;
        playhead.set_hop_seconds(is_fastest ? 4 * Playhead::hop_seconds_default
                                            : playhead.hop_seconds() / 2);
    } else {
        return false;
    }
    return true;
}

}  // namespace brokerscope::sim
