#pragma once
// The events up to the cursor that pass the user's filter (event_filter.h). Each event is tested
// once, however the cursor moves, and is put into words only when its row is looked at.

#include "sim/language/speech.h"
#include "sim/screen/page/page.h"
#include "sim/screen/playback/playhead.h"

#include <memory>

namespace brokerscope::sim::ui {

class EventList {
public:
    void set_filter(const std::string& filter);
    /// Also the boot, and the events that a step skips, such as empty fetches.
    void show_idle(bool shows);
    /// Lets go of the recording. The filter stays.
    void release() { matches_.reset(); }

    Block page(const Playhead& run, const Speech& say);

private:
    struct Matches;

    std::string filter_;
    bool shows_idle_ = false;
    std::shared_ptr<Matches> matches_;
};

}  // namespace brokerscope::sim::ui
