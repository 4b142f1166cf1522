#include "sim/screen/inspector/inspection.h"
#include <algorithm>
#include <iterator>

namespace brokerscope::sim::ui {

Block Inspection::page(Playhead& run, const Speech& say) const {
    Block both = inspector.page(run, say);
    std::ranges::move(followed.page(run, say).parts, std::back_inserter(both.parts));
    return both;
}

bool Inspection::perform(const Action& action, Playhead& run) {
    switch (action.verb) {
        case Verb::seek: run.seek(trace::EventId{action.number()}); break;
        case Verb::select: inspector.select(action.value); break;
        case Verb::select_back: inspector.go_back(); break;
        case Verb::select_forward: inspector.go_forward(); break;
        case Verb::follow: followed.follow(action.value, run); break;
        case Verb::filter_events: events.set_filter(action.value); break;
        case Verb::show_idle: events.show_idle(action.number() != 0); break;
        default: return false;
    }
    return true;
}

void Inspection::reset() {
    inspector = {};
    followed = {};
    events.release();
}

}  // namespace brokerscope::sim::ui
