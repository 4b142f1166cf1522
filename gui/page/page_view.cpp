#include "gui/page/page_view.h"

#include "gui/engine/literal_text.h"
#include "gui/page/article_view.h"
#include "gui/page/table_view.h"
#include "gui/page/tree_view.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/style.h"

#include <QApplication>
#include <QBoxLayout>
#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QScrollArea>

#include <algorithm>
#include <utility>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

using BlockKind = ui::Block::Kind;

/// It takes the height that the other blocks leave.
bool fillsPage(const ui::Block& block) {
    return block.kind == BlockKind::table || block.kind == BlockKind::article;
}

bool fillsRow(const ui::Block& block) {
    return block.kind == BlockKind::text || block.kind == BlockKind::field ||
           block.kind == BlockKind::filter;
}

QWidget* makeBox(QBoxLayout::Direction direction, QMargins margins, int spacing, QWidget* parent) {
    auto* box = new QFrame(parent);
    auto* layout = new QBoxLayout(direction, box);
    layout->setContentsMargins(margins);
    layout->setSpacing(spacing);
    return box;
}

QLabel* makeParagraph(QWidget* parent) {
    QLabel* label = wrapped({}, {}, parent);
    label->setAttribute(Qt::WA_TransparentForMouseEvents, false);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setFocusPolicy(Qt::NoFocus);
    return label;
}

}  // namespace

/// A child of its widget, so that it lives as long as the widget's signals can reach it.
struct PageView::Node : QObject {
    ui::Block block;  ///< without its parts
    QWidget* widget = nullptr;
    std::vector<Node*> parts;

    bool fits(const ui::Block& other) const {
        return block.kind == other.kind && block.id == other.id && block.tone == other.tone &&
               block.table.style == other.table.style;
    }

    void arrange() {
        auto* layout = static_cast<QBoxLayout*>(widget->layout());
        const bool is_row = block.kind == BlockKind::row;
        while (const QLayoutItem* item = layout->takeAt(0)) delete item;
        bool is_filled = false;
        for (Node* part : parts) {
            const bool fills =
                is_row ? part == parts.front() && fillsRow(part->block) : fillsPage(part->block);
            is_filled |= fills;
            if (auto* label = qobject_cast<QLabel*>(part->widget)) {
                label->setWordWrap(fills || !is_row);
                label->setContentsMargins(is_row ? 0 : grid, 0, is_row ? 0 : grid, 0);
            }
            layout->addWidget(part->widget, fills ? 1 : 0);
            part->widget->raise();  // screen readers follow the order of the children
            part->widget->show();
        }
        if (!is_filled) layout->addStretch();
    }

    void chainTabs(QWidget*& previous) const {
        if ((widget->focusPolicy() & Qt::TabFocus) != 0) {
            if (previous != nullptr) QWidget::setTabOrder(previous, widget);
            previous = widget;
        }
        for (const Node* part : parts) part->chainTabs(previous);
    }
};

PageView::PageView(Workspace& workspace, QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      scroll_(new QScrollArea(this)),
      root_(makeNode({}, scroll_)) {
    root_->widget->setObjectName(u"blocks"_s);
    root_->widget->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    scroll_->setWidget(root_->widget);
    scroll_->setWidgetResizable(true);
    scroll_->setFrameShape(QFrame::NoFrame);
    scroll_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll_->setFocusPolicy(Qt::NoFocus);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    rows->addWidget(scroll_, 1);
    connect(&workspace_, &Workspace::themeChanged, this, &PageView::restyle);
    connect(&workspace_, &Workspace::branchChanged, this, &PageView::refresh);
    refreshOn({&Workspace::opened, &Workspace::closed, &Workspace::languageChanged,
               &Workspace::themeChanged});
    restyle();
}

void PageView::refreshOn(std::initializer_list<void (Workspace::*)()> changes) {
    for (const auto change : changes) connect(&workspace_, change, this, &PageView::refresh);
}

void PageView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void PageView::restyle() {
    const sim::scene::Theme& theme = workspace_.theme();
    setStyleSheet(
        uR"(
QScrollArea, QFrame#blocks { background: %1; }
QTextBrowser { padding: 4px; }
QLabel[tone="title"] { font-weight: bold; }
QLabel[tone="quiet"] { color: %2; font-size: %3px; }
QPushButton[tone="flat"]:!focus { border-color: transparent; }
)"_s.arg(colourOf(theme.panel).name(), colourOf(theme.quiet).name(),
         QString::number(qRound(std::max(12.0, theme.small)))));
}

void PageView::refresh() {
    if (!isVisible() || is_updating_) return;
    ui::Block page = workspace_.isOpen() ? describe() : ui::Block{};
    const QWidget* focus = QApplication::focusWidget();
    const QString focused =
        focus != nullptr && isAncestorOf(focus) ? focus->objectName() : QString();
    is_updating_ = true;
    updateParts(*root_, std::move(page.parts));
    is_updating_ = false;
    if (!std::exchange(has_new_parts_, false)) return;
    QWidget* previous = nullptr;
    root_->chainTabs(previous);
    // A widget that was replaced leaves the keyboard to its successor.
    if (QWidget* again = focused.isEmpty() ? nullptr : findChild<QWidget*>(focused))
        again->setFocus(Qt::TabFocusReason);
}

/// By value, because the refresh replaces the block that holds the action.
void PageView::ask(ui::Action action) {  // NOLINT(performance-unnecessary-value-param)
    // Widgets also signal the changes that an update makes.
    if (is_updating_ || action.verb == ui::Verb::none || !workspace_.isOpen()) return;
    perform(action);
    refresh();
}

PageView::Node* PageView::makeNode(const ui::Block& block, QWidget* parent) {
    auto* node = new Node;
    node->block = {.kind = block.kind, .table = {.style = block.table.style}};
    node->widget = makeWidget(*node, parent);
    node->setParent(node->widget);
    node->widget->setObjectName(toQt(block.id));
    node->widget->setProperty("tone", toQt(name_of(block.tone)));
    if (fillsPage(block)) {
        // Its own size hint would make the page scroll.
        node->widget->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
        node->widget->setMinimumHeight(8 * grid);
    }
    return node;
}

QWidget* PageView::makeWidget(Node& node, QWidget* parent) {
    const auto send = [this, &node](const QString& value) {
        ask({node.block.action.verb, fromQt(value)});
    };
    const auto relay = [this](const ui::Action& action) { ask(action); };
    switch (node.block.kind) {
        case BlockKind::column:
            return makeBox(QBoxLayout::TopToBottom, {grid, grid, grid, grid / 2}, grid * 3 / 4,
                           parent);
        case BlockKind::row:
            return makeBox(QBoxLayout::LeftToRight, {grid, 0, grid, 0}, grid, parent);
        case BlockKind::text: return makeParagraph(parent);
        case BlockKind::button: {
            auto* button = new QPushButton(parent);
            connect(button, &QPushButton::clicked, &node,
                    [this, &node] { ask(node.block.action); });
            return button;
        }
        case BlockKind::field:
        case BlockKind::filter: {
            auto* field = new QLineEdit(parent);
            if (node.block.kind == BlockKind::filter)
                connect(field, &QLineEdit::textChanged, &node, send);
            else
                connect(field, &QLineEdit::returnPressed, &node, [=] { send(field->text()); });
            return field;
        }
        case BlockKind::toggle: {
            auto* box = new QCheckBox(parent);
            connect(box, &QCheckBox::toggled, &node,
                    [=](bool is_on) { send(is_on ? u"1"_s : u"0"_s); });
            return box;
        }
        case BlockKind::article: return new ArticleView(relay, parent);
        case BlockKind::table:
            if (node.block.table.style == ui::Table::Style::tree)
                return new TreeView(relay, parent);
            return new TableView(node.block.table.style, relay, parent);
    }
    std::unreachable();
}

void PageView::updateNode(Node& node, ui::Block block) {
    QWidget* widget = node.widget;
    const QString text = toQt(block.text);
    const bool has_new_value = block.value != node.block.value;
    std::vector<ui::Block> parts = std::exchange(block.parts, {});
    node.block = std::move(block);
    const ui::Block& now = node.block;
    widget->setEnabled(now.is_enabled);
    if (widget->accessibleName() != toQt(now.label)) widget->setAccessibleName(toQt(now.label));
    if (auto* label = qobject_cast<QLabel*>(widget)) {
        label->setText(text);
    } else if (auto* button = qobject_cast<QAbstractButton*>(widget)) {
        button->setText(literalMenuText(text));
        button->setToolTip(literalToolTip(toQt(now.label)));
        button->setChecked(now.is_on);
    } else if (auto* field = qobject_cast<QLineEdit*>(widget)) {
        field->setPlaceholderText(text);
        // Otherwise, what is being typed stays.
        if (has_new_value && field->text() != toQt(now.value)) field->setText(toQt(now.value));
    } else if (auto* table = qobject_cast<TableView*>(widget)) {
        table->display(now, has_new_value, workspace_.theme());
    } else if (auto* tree = qobject_cast<TreeView*>(widget)) {
        tree->display(now.table, has_new_value, workspace_.theme());
    } else if (auto* article = qobject_cast<ArticleView*>(widget)) {
        article->display(parts, workspace_.theme());
    } else {
        updateParts(node, std::move(parts));
    }
}

void PageView::updateParts(Node& node, std::vector<ui::Block> blocks) {
    const std::vector<Node*> before = std::exchange(node.parts, {});
    std::vector<Node*> unused = before;
    for (ui::Block& block : blocks) {
        const auto kept = std::ranges::find_if(unused, [&](Node* one) { return one->fits(block); });
        node.parts.push_back(kept != unused.end() ? *kept : makeNode(block, node.widget));
        if (kept != unused.end()) unused.erase(kept);
        updateNode(*node.parts.back(), std::move(block));
    }
    if (node.parts == before) return;
    for (const Node* old : unused) {
        old->widget->hide();
        old->widget->setParent(nullptr);
        old->widget->deleteLater();  // its own signal may have caused this update
    }
    node.arrange();
    has_new_parts_ = true;
}

}  // namespace brokerscope::gui
