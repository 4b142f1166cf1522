#pragma once
// Shows one of the pages of the workspace's inspection, such as `&ui::Inspection::events`.

#include "gui/page/page_view.h"
#include "sim/screen/inspector/inspection.h"

namespace brokerscope::gui {

template <auto part>
class InspectionPanel : public PageView {
public:
    InspectionPanel(Workspace& workspace, QWidget* parent) : PageView(workspace, parent) {
        refreshOn({&Workspace::moved, &Workspace::selectionChanged, &Workspace::followedChanged});
    }

private:
    ui::Block describe() override {
        return (workspace_.inspection().*part).page(*workspace_.playback(), workspace_.speech());
    }
};

using InspectorPanel = InspectionPanel<&ui::Inspection::inspector>;
using FollowPanel = InspectionPanel<&ui::Inspection::followed>;
using EventsPanel = InspectionPanel<&ui::Inspection::events>;

}  // namespace brokerscope::gui
