#pragma once
// The tabs next to a document's stage that look into its run: inspector, follow and events.

#include "sim/pages/run_screen.h"
#include "sim/screen/inspector/inspection.h"

namespace brokerscope::sim::web {

class InspectionTabs {
public:
    InspectionTabs(RunScreen& screen, const Context& context)
        : screen_(screen), context_(context) {}

    /// False: the command is not for these tabs. While one is open, a press on an object of the
    /// stage is, and selects it.
    bool command(std::string_view name, const Json& request);
    /// The open tab, the selection and the followed record as words for a link, and back.
    std::string shown() const { return inspection_.shown() + " tab=" + open_; }
    void show_again(std::string_view shown);
    /// Highlights the selection and the followed record. Call it before the frame is drawn.
    void mark_stage();
    /// Adds the open tab and its page to a frame's state, unless that is too soon after the last.
    void add_to(Json& state, double seconds);

private:
    RunScreen& screen_;
    const Context& context_;
    ui::Inspection inspection_;
    std::string open_;  // empty: the problems are shown instead
    double seconds_left_ = 0;
};

}  // namespace brokerscope::sim::web
