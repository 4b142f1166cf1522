#include "gui/panels/inspection_panels.h"

#include "sim/screen/inspector/inspection.h"

#include <QLineEdit>

namespace brokerscope::gui {

InspectorPanel::InspectorPanel(Workspace& workspace, QWidget* parent)
    : PageView(workspace, parent) {
    refreshOn({&Workspace::moved, &Workspace::selectionChanged});
}

ui::Block InspectorPanel::describe() {
    return workspace_.inspection().inspector.page(*workspace_.playback(), workspace_.speech());
}

FollowPanel::FollowPanel(Workspace& workspace, QWidget* parent) : PageView(workspace, parent) {
    refreshOn({&Workspace::moved, &Workspace::followedChanged});
}

ui::Block FollowPanel::describe() {
    return workspace_.inspection().followed.page(*workspace_.playback(), workspace_.speech());
}

EventsPanel::EventsPanel(Workspace& workspace, QWidget* parent) : PageView(workspace, parent) {
    refreshOn({&Workspace::moved});
}

ui::Block EventsPanel::describe() {
    return workspace_.inspection().events.page(*workspace_.playback(), workspace_.speech());
}

void EventsPanel::search() {
    auto* filter = findChild<QLineEdit*>();
    if (filter == nullptr) return;
    filter->setFocus(Qt::ShortcutFocusReason);
    filter->selectAll();
}

}  // namespace brokerscope::gui
