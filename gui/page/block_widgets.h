#pragma once
// The widget for each kind of block.

#include "gui/page/page_style.h"
#include "sim/screen/page/page.h"

#include <QFrame>
#include <QList>

#include <functional>
#include <optional>
#include <vector>

class QScrollArea;

namespace brokerscope::gui {

/// A child of its widget, so that it lives as long as the widget's signals can reach it.
struct BlockNode : QObject {
    sim::ui::Block block;  ///< without the parts that have nodes of their own
    QWidget* widget = nullptr;
    QWidget* box = nullptr;  ///< that holds the widgets of `parts`; null: it has none
    std::vector<BlockNode*> parts;
    std::function<void(const sim::ui::Action&)> ask;
    std::function<void()> on_enter;
    std::optional<QString> sent;  ///< by a setting, since it was last described with another value
};

/// As many equal columns as fit.
class GridBox : public QFrame {
    Q_OBJECT
public:
    /// `cell` is the least width of a column. `spreads`: few items get the whole width.
    GridBox(int cell, bool spreads, QWidget* parent);
    void setItems(QList<QWidget*> items);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fit();

    int cell_;
    bool spreads_;
    int columns_ = 0;
    QList<QWidget*> items_;
};

/// It scrolls only up and down.
QScrollArea* scrolled(QWidget* inside, QWidget* parent);

/// Sets `widget` and `box`. `block` is the first that the node will show.
void makeWidget(BlockNode& node, const sim::ui::Block& block, PageLook look, QWidget* parent);
/// Shows `node.block`. `is_new`: its value has changed.
void updateWidget(BlockNode& node, bool is_new, const sim::scene::Theme& theme);

}  // namespace brokerscope::gui
