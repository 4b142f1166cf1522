#include "sim/screen/playback/marks.h"

#include "sim/picture/scene/sentences/event_sentence.h"
#include "sim/picture/scene/sentences/harm_words.h"
#include "sim/picture/scene/visible.h"

#include <algorithm>
#include <charconv>
#include <utility>

namespace brokerscope::sim {

namespace {

scene::TimelineMark timeline_mark(const trace::Event& event, scene::MarkKind kind,
                                  const Recording& recording, std::string_view language) {
    const auto* fault = std::get_if<trace::FaultFired>(&event.payload);

    if (fault == nullptr)
        return {event.id, event.time, kind, std::string(scene::notable_word(event).in(language))};
    const trace::NameTable& names = recording.names();
    scene::TimelineMark mark = scene::fault_mark(event.time, names.text(fault->action),
                                                 names.text(fault->target), language);
    mark.event = event.id;
    // A user's actions are numbered after the scenario's own faults.
    mark.kind = std::cmp_less(fault->fault, recording.scenario().faults.size())
                    ? kind
                    : scene::MarkKind::edit;
    mark.word = scene::sentence_of(event, {names, recording.index(), language});
    return mark;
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

void RunMarks::read_on(const Recording& recording) {
    const std::string_view language = language_;
    TraceReader reader(recording.store());
    bool is_audited = false;
    std::string_view by_role;  // the action of `last_fault`
    std::size_t last_fault = 0;
    for (; place_ < reader.size(); ++place_) {
        const trace::Event& event = reader.at(place_);
        if (const auto kind = scene::mark_of(event, recording.names()))
            entries_.push_back(timeline_mark(event, *kind, recording, language));
        if (const auto* start = std::get_if<trace::GroupRebalancing>(&event.payload))
            if (const auto mark = scene::rebalance_mark(*start, event.time, language))
                entries_.emplace_back(*mark).event = event.id;
        // A fault may name a role, such as `leader(orders/0)`, but its label names the node.
        if (const auto* fired = std::get_if<trace::FaultFired>(&event.payload);
            fired != nullptr && recording.names().text(fired->target).contains('(')) {
            by_role = recording.names().text(fired->action);
            last_fault = entries_.size() - 1;
        }
        if (!by_role.empty() && entries_[last_fault].time != event.time) by_role = {};
        if (!by_role.empty() && (std::holds_alternative<trace::NodeCrashed>(event.payload) ||
                                 std::holds_alternative<trace::NodePaused>(event.payload)))
            entries_[last_fault].label =
                scene::fault_mark(event.time, std::exchange(by_role, {}),
                                  recording.names().text(event.node), language)
                    .label;
        if (const auto* entered = std::get_if<trace::RunPhase>(&event.payload))
            is_audited = entered->phase >= trace::Phase::audit;
        if (is_audited) continue;
        end_ = event.time;
        if (is_activity(event)) last_activity_ = event.time;
    }
    // A thousand records that are lost together need one mark.
    harms_.clear();
    std::map<std::pair<Harm::Kind, Check>, core::Instant> marked;
    for (const Harm& harm : recording.harms()) {
        // Its alarm or its retry has a mark.
        if (harm.kind == Harm::Kind::failed) continue;
        const auto [last, is_first] = marked.try_emplace({harm.kind, harm.check}, harm.time);
        if (!is_first && (harm.time - last->second).ns <= harm.time.ns / 500) continue;
        last->second = harm.time;
        harms_.push_back(harm.is_on_a_card()
                             ? scene::harm_mark(harm)
                             : scene::TimelineMark{harm.since, harm.time,
                                                   scene::MarkKind::violation,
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
    for (const auto* marks : {&entries_, &harms_})
        for (const scene::TimelineMark& mark : *marks) {
            const bool is_planned =
                mark.kind == scene::MarkKind::fault || mark.kind == scene::MarkKind::change;
            if ((future == Future::shown && mark.time <= state.horizon) || mark.time < seen ||
                is_past(mark.event) || (future == Future::faults && is_planned))
                state.marks.push_back(mark);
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
