#pragma once
// Paints values that lead somewhere in the colour of links. In a tree that wraps words a row is as
// high as its texts need in their columns.

#include <QColor>
#include <QStyledItemDelegate>
#include <QTreeView>

#include <functional>

namespace brokerscope::gui {

class LinkDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    using IsLink = std::function<bool(const QModelIndex&)>;

    LinkDelegate(IsLink is_link, QObject* parent)
        : QStyledItemDelegate(parent), is_link_(std::move(is_link)) {}

    void setColour(QColor colour) { colour_ = colour; }

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const auto* tree = qobject_cast<const QTreeView*>(option.widget);
        if (tree == nullptr || !tree->wordWrap())
            return QStyledItemDelegate::sizeHint(option, index);
        constexpr int padding = 20;  // the style's, at both sides
        int width = tree->columnWidth(index.column()) - padding;
        if (index.column() == 0)
            for (QModelIndex at = index; at.isValid(); at = at.parent())
                width -= tree->indentation();
        QStyleOptionViewItem narrow = option;
        narrow.rect = QRect(0, 0, width, QWIDGETSIZE_MAX);
        return QStyledItemDelegate::sizeHint(narrow, index);
    }

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override {
        QStyledItemDelegate::initStyleOption(option, index);
        // What belongs together begins on one line.
        option->displayAlignment = Qt::AlignLeft | Qt::AlignTop;
        if (!is_link_(index)) return;
        option->palette.setColor(QPalette::Text, colour_);
        option->palette.setColor(QPalette::HighlightedText, colour_);
    }

private:
    IsLink is_link_;
    QColor colour_;
};

}  // namespace brokerscope::gui
