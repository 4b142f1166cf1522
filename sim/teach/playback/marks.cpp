#include "sim/teach/playback/marks.h"

#include "sim/tell/scene/event_sentence.h"
#include "sim/tell/scene/visible.h"

#include <utility>

namespace brokerscope::sim {

std::optional<scene::TimelineMark> timeline_mark(const trace::Event& event,
                                                 const Recording& recording,
                                                 std::string_view language) {
    const auto kind = scene::mark_of(event, recording.names());
    if (!kind) return std::nullopt;
    scene::TimelineMark mark{.event = event.id,
                             .time = event.time,
                             .kind = *kind,
                             .word = std::string(scene::notable_word(event).in(language))};
    const auto* fault = std::get_if<trace::FaultFired>(&event.payload);
    if (fault == nullptr) return mark;
    // A user's actions are numbered after the scenario's own faults.
    if (std::cmp_greater_equal(fault->fault, recording.scenario().faults.size()))
        mark.kind = scene::MarkKind::edit;
    mark.word = scene::sentence_of(event, {recording.names(), recording.index(), language});
    return mark;
}

std::optional<core::Instant> end_of_activity(const Recording& recording) {
    TraceReader reader(recording.store());
    core::Instant last{0};
    core::Instant end{0};
    for (std::size_t place = reader.lower_bound(last); place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        const auto* entered = std::get_if<trace::RunPhase>(&event.payload);
        if (entered != nullptr && entered->phase >= trace::Phase::audit) break;
        end = event.time;
        // Followers learn the last high watermark only when an idle fetch times out.
        const bool is_routine = entered != nullptr ||
                                std::holds_alternative<trace::MessageSent>(event.payload) ||
                                std::holds_alternative<trace::MessageDelivered>(event.payload) ||
                                std::holds_alternative<trace::HwAdvanced>(event.payload);
        if (!is_routine && scene::is_visible(event)) last = event.time;
    }
    if (last.ns == 0 || last.ns > end.ns / 2) return std::nullopt;
    return core::Instant{last.ns + last.ns / 10};
}

}  // namespace brokerscope::sim
