#include "sim/screen/inspector/inspection.h"

namespace brokerscope::sim::ui {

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
