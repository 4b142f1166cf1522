#include "gui/page/tree_view.h"

#include "gui/engine/literal_text.h"
#include "gui/page/link_delegate.h"
#include "gui/widgets/style.h"

#include <QHeaderView>
#include <QResizeEvent>

#include <algorithm>

namespace brokerscope::gui {

namespace {

constexpr int verb_role = Qt::UserRole;
constexpr int value_role = Qt::UserRole + 1;

/// Returns whether a row was added or removed.
bool fillTree(QTreeWidgetItem& parent, const std::vector<ui::Row>& rows, bool is_top) {
    bool is_reshaped = parent.childCount() != std::ssize(rows);
    while (parent.childCount() > std::ssize(rows)) delete parent.takeChild(parent.childCount() - 1);
    for (int index = 0; const ui::Row& row : rows) {
        QTreeWidgetItem* item =
            index < parent.childCount() ? parent.child(index) : new QTreeWidgetItem(&parent);
        ++index;
        const bool is_another =
            item->text(0) != toQt(row.cells.front().text) || item->childCount() == 0;
        for (int column = 0; const ui::Cell& cell : row.cells) {
            item->setText(column, toQt(cell.text));
            item->setToolTip(column, literalToolTip(toQt(row.tip)));
            item->setData(column, verb_role, static_cast<int>(cell.action.verb));
            item->setData(column++, value_role, toQt(cell.action.value));
        }
        is_reshaped |= fillTree(*item, row.parts, false);
        if (is_another && !row.parts.empty()) item->setExpanded(is_top);
    }
    return is_reshaped;
}

}  // namespace

TreeView::TreeView(const std::function<void(const ui::Action&)>& ask, QWidget* parent)
    : QTreeWidget(parent),
      links_(new LinkDelegate(
          [](const QModelIndex& index) { return index.data(verb_role).toInt() != 0; }, this)) {
    setItemDelegate(links_);
    setWordWrap(true);
    setHeaderHidden(true);
    setIndentation(2 * grid);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    // Queued, because a header reports a stretched column before it has the new width.
    connect(header(), &QHeaderView::sectionResized, this, &QTreeView::doItemsLayout,
            Qt::QueuedConnection);
    for (const auto chosen : {&QTreeView::clicked, &QTreeView::activated})
        connect(this, chosen, this, [ask](const QModelIndex& index) {
            ask({static_cast<ui::Verb>(index.data(verb_role).toInt()),
                 fromQt(index.data(value_role).toString())});
        });
}

void TreeView::display(const ui::Table& table, bool is_new, const sim::scene::Theme& theme) {
    if (is_new) clear();
    links_->setColour(accentOf(theme));
    QStringList titles;
    for (const ui::Table::Column& column : table.columns) titles << toQt(column.title);
    const bool is_translated = headerItem()->text(0) != titles.front();
    setHeaderLabels(titles);
    std::vector<ui::Row> rows(table.size);
    for (std::size_t i = 0; i < rows.size(); ++i) rows[i] = table.row(i);
    if (fillTree(*invisibleRootItem(), rows, true) || is_translated) fitNames();
}

void TreeView::resizeEvent(QResizeEvent* event) {
    QTreeWidget::resizeEvent(event);
    // This event is the viewport's, and a scroll bar that comes and goes must not cause a loop.
    if (std::abs(event->size().width() - event->oldSize().width()) > 2 * grid) fitNames();
}

void TreeView::fitNames() {
    resizeColumnToContents(0);
    setColumnWidth(0, std::min(columnWidth(0), width() * 2 / 3));
}

}  // namespace brokerscope::gui
