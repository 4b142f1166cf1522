#pragma once
// The pages that look into a run at its cursor, and what their controls do.

#include "sim/screen/inspector/event_list.h"
#include "sim/screen/inspector/followed_record.h"
#include "sim/screen/inspector/inspector.h"

namespace brokerscope::sim::ui {

struct Inspection {
    Inspector inspector;
    FollowedRecord followed;
    EventList events;

    /// What is selected, and below it the history of the followed record.
    Block page(Playhead& run, const Speech& say) const;
    /// False: the action is for another page.
    bool perform(const Action& action, Playhead& run);
    /// The selection and the followed record, as more words for a link (`Viewer::shown`).
    std::string shown() const {
        return " selected=" + inspector.selected() + " follows=" + followed.name();
    }
    /// Call it when another file has been opened.
    void reset();
};

}  // namespace brokerscope::sim::ui
