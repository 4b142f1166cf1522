#pragma once
// Shows one of the two pages of the workspace's inspection.

#include "gui/page/page_view.h"
#include "sim/screen/inspector/inspection.h"

namespace brokerscope::gui {

template <bool lists_events>
class InspectionPanel : public PageView {
public:
    InspectionPanel(Workspace& workspace, QWidget* parent) : PageView(workspace, parent) {
        refreshOn({&Workspace::moved, &Workspace::selectionChanged, &Workspace::followedChanged});
    }

private:
    ui::Block describe() override {
        ui::Inspection& all = workspace_.inspection();
        return lists_events ? all.events.page(*workspace_.playback(), workspace_.speech())
                            : all.page(*workspace_.playback(), workspace_.speech());
    }
};

using InspectorPanel = InspectionPanel<false>;
using EventsPanel = InspectionPanel<true>;

}  // namespace brokerscope::gui
