#pragma once
// The panels that show the pages of sim/screen/inspector.

#include "gui/page/page_view.h"

namespace brokerscope::gui {

class InspectorPanel : public PageView {
    Q_OBJECT
public:
    InspectorPanel(Workspace& workspace, QWidget* parent);

private:
    ui::Block describe() override;
};

class FollowPanel : public PageView {
    Q_OBJECT
public:
    FollowPanel(Workspace& workspace, QWidget* parent);

private:
    ui::Block describe() override;
};

class EventsPanel : public PageView {
    Q_OBJECT
public:
    EventsPanel(Workspace& workspace, QWidget* parent);

    /// Gives the filter the focus.
    void search();

private:
    ui::Block describe() override;
};

}  // namespace brokerscope::gui
