#pragma once
// A table of a page whose rows have parts. While a run plays, only its texts change, so that what
// the user has folded stays folded.

#include "gui/engine/workspace.h"
#include "sim/screen/page/page.h"

#include <QTreeWidget>

#include <functional>

namespace brokerscope::gui {

class LinkDelegate;

class TreeView : public QTreeWidget {
    Q_OBJECT
public:
    TreeView(const std::function<void(const ui::Action&)>& ask, QWidget* parent);

    /// `is_new`: it is about something else than before.
    void display(const ui::Table& table, bool is_new, const sim::scene::Theme& theme);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fitNames();

    LinkDelegate* links_;
};

}  // namespace brokerscope::gui
