#include "sim/playback/marks.h"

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

}  // namespace brokerscope::sim
