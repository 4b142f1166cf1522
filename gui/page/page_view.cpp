#include "gui/page/page_view.h"

#include "gui/page/block_widgets.h"
#include "gui/page/flow_layout.h"
#include "gui/widgets/style.h"

#include <QApplication>
#include <QBoxLayout>
#include <QLabel>
#include <QScrollArea>
#include <QScrollBar>
#include <QTimer>

#include <QDialog>
#include <algorithm>
#include <utility>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

using Kind = ui::Block::Kind;

/// It takes the height that the other blocks leave.
bool fillsPage(const BlockNode& node) {
    const Kind kind = node.block.kind;
    return kind == Kind::list || kind == Kind::article ||
           (kind == Kind::table && node.block.table.style != ui::Table::Style::figures) ||
           std::ranges::any_of(node.parts, [](const BlockNode* part) { return fillsPage(*part); });
}

bool fillsRow(const ui::Block& block, bool is_first) {
    const Kind kind = block.kind;
    return kind == Kind::list || kind == Kind::table ||
           (kind == Kind::column && block.tone != ui::Tone::quiet) ||
           (is_first && (kind == Kind::text || kind == Kind::field || kind == Kind::filter));
}

bool isFlow(const QWidget* box) {
    return dynamic_cast<const FlowLayout*>(box->layout()) != nullptr;
}

bool isSameBlock(const ui::Block& one, const ui::Block& other) {
    return one.kind == other.kind && one.id == other.id && one.tone == other.tone &&
           one.table.style == other.table.style;
}

void chainTabs(const BlockNode& node, QWidget*& previous) {
    if ((node.widget->focusPolicy() & Qt::TabFocus) != 0) {
        if (previous != nullptr) QWidget::setTabOrder(previous, node.widget);
        previous = node.widget;
    }
    for (const BlockNode* part : node.parts) chainTabs(*part, previous);
}

/// Never wider than a line that is easy to read.
QWidget* centered(QWidget* blocks) {
    auto* sheet = new QWidget;
    sheet->setObjectName(u"sheet"_s);
    auto* row = new QHBoxLayout(sheet);
    row->setContentsMargins(2 * grid, 2 * grid, 2 * grid, 4 * grid);
    blocks->setMaximumWidth(142 * grid);
    row->addStretch(1);
    row->addWidget(blocks, 1000);
    row->addStretch(1);
    return sheet;
}

}  // namespace

PageView::PageView(Workspace& workspace, QWidget* parent, PageLook look)
    : QWidget(parent), workspace_(workspace), look_(look), root_(makeNode({}, this)) {
    root_->widget->setObjectName(u"blocks"_s);
    const bool is_of_sandbox = look == PageLook::callout || look == PageLook::controls;
    const int side = is_of_sandbox ? 3 * grid : look == PageLook::panel ? grid : grid * 3 / 2;
    root_->widget->layout()->setContentsMargins(side, is_of_sandbox ? grid / 2 : grid, side,
                                                is_of_sandbox ? grid : grid / 2);
    root_->widget->layout()->setSpacing(look == PageLook::sheet ? grid : grid * 3 / 4);
    scroll_ = scrolled(look == PageLook::sheet ? centered(root_->widget) : root_->widget, this);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    rows->addWidget(scroll_, 1);
    connect(&workspace_, &Workspace::themeChanged, this, &PageView::restyle);
    connect(&workspace_, &Workspace::branchChanged, this, &PageView::refresh);
    refreshOn({&Workspace::opened, &Workspace::languageChanged, &Workspace::themeChanged});
    restyle();
}

void PageView::setHighAsItsPage() {
    scroll_->hide();
    layout()->addWidget(scroll_->takeWidget());
    root_->widget->setMinimumHeight(0);
    root_->widget->show();
}

void PageView::refreshOn(std::initializer_list<void (Workspace::*)()> changes) {
    for (const auto change : changes) connect(&workspace_, change, this, &PageView::refresh);
}

void PageView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void PageView::setLetters(int pixels, bool is_roomy) {
    if (std::exchange(letters_, {pixels, is_roomy}) != std::pair(pixels, is_roomy)) restyle();
}

void PageView::restyle() {
    setStyleSheet(pageStyleOf(workspace_.theme(), look_, letters_.first, letters_.second));
    if (look_ == PageLook::panel) setMinimumWidth(qRound(workspace_.theme().text * 17));
}

void PageView::refresh() {
    if (!isVisible() || is_updating_) return;
    ui::Block page = isReady() ? describe() : ui::Block{};
    const QWidget* focus = QApplication::focusWidget();
    const QString focused =
        focus != nullptr && isAncestorOf(focus) ? focus->objectName() : QString();
    is_updating_ = true;
    updateParts(*root_, std::move(page.parts));
    root_->block.action = page.action;
    if (std::exchange(root_->block.value, page.value) != page.value)
        scroll_->verticalScrollBar()->setValue(0);
    is_updating_ = false;
    if (!std::exchange(has_new_parts_, false)) return;
    QWidget* previous = nullptr;
    chainTabs(*root_, previous);
    // A widget that was replaced leaves the keyboard to its successor.
    if (QWidget* again = focused.isEmpty() || isAncestorOf(focus) ? nullptr : widgetOf(focused))
        again->setFocus(Qt::TabFocusReason);
}

/// By value, because the refresh replaces the block that holds the action.
void PageView::ask(ui::Action action) {  // NOLINT(performance-unnecessary-value-param)
    // Widgets also signal the changes that an update makes.
    if (is_updating_ || action.verb == ui::Verb::none || !isReady()) return;
    perform(action);
    refresh();
}

BlockNode* PageView::makeNode(const ui::Block& block, QWidget* parent) {
    auto* node = new BlockNode;
    node->block = {.kind = block.kind, .tone = block.tone, .table = {.style = block.table.style}};
    node->ask = [this](const ui::Action& action) { ask(action); };
    node->on_enter = [this] { ask(root_->block.action); };
    if (block.kind == Kind::picture && pictures)
        (node->widget = pictures(block.value))->setParent(parent);
    else
        makeWidget(*node, block, look_, parent);
    QWidget* widget = node->widget;
    node->setParent(widget);
    widget->setObjectName(toQt(block.id));
    widget->setProperty("tone", toQt(name_of(block.tone)));
    if (look_ == PageLook::panel && isFlow(parent)) widget->setProperty("kind", u"small"_s);
    if (fillsPage(*node)) {
        // Its own size hint would make the page scroll.
        widget->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
        widget->setMinimumHeight(8 * grid);
    }
    if (block.kind == Kind::report)
        QTimer::singleShot(0, widget, [this, widget] {
            scroll_->verticalScrollBar()->setValue(widget->y() - (16 * grid));
        });
    return node;
}

void PageView::updateNode(BlockNode& node, ui::Block block) {
    const bool is_new = block.value != node.block.value;
    const bool becomes_current = block.kind == Kind::entry && block.is_on && !node.block.is_on;
    std::vector<ui::Block> parts;
    if (node.box != nullptr) parts = std::exchange(block.parts, {});
    node.block = std::move(block);
    updateWidget(node, is_new, workspace_.theme());
    if (becomes_current && node.widget->isVisible())
        scroll_->ensureWidgetVisible(node.widget, 0, 0);
    if (node.block.kind == Kind::tile) {
        QStringList texts;
        for (const ui::Block& part : parts)
            if (!part.text.empty()) texts << toQt(part.text);
        node.widget->setAccessibleName(texts.value(0));
        node.widget->setAccessibleDescription(texts.mid(1).join(u' '));
    }
    if (node.box != nullptr) updateParts(node, std::move(parts));
}

void PageView::updateParts(BlockNode& node, std::vector<ui::Block> blocks) {
    const std::vector<BlockNode*> before = std::exchange(node.parts, {});
    std::vector<BlockNode*> unused = before;
    for (ui::Block& block : blocks) {
        const auto kept = std::ranges::find_if(
            unused, [&](const BlockNode* one) { return isSameBlock(one->block, block); });
        node.parts.push_back(kept != unused.end() ? *kept : makeNode(block, node.box));
        if (kept != unused.end()) unused.erase(kept);
        updateNode(*node.parts.back(), std::move(block));
    }
    if (node.parts == before) return;
    for (const BlockNode* old : unused) {
        old->widget->hide();
        old->widget->setParent(nullptr);
        old->widget->deleteLater();  // its own signal may have caused this update
    }
    arrange(node);
    has_new_parts_ = true;
}

void PageView::arrange(BlockNode& node) {
    QList<QWidget*> widgets;
    for (const BlockNode* part : node.parts) widgets << part->widget;
    auto* box = qobject_cast<QBoxLayout*>(node.box->layout());
    QLayout* own = node.box->layout();
    if (auto* tiles = qobject_cast<GridBox*>(node.box))
        tiles->setItems(widgets);
    else
        while (const QLayoutItem* item = own->takeAt(0)) delete item;
    const bool is_row = node.block.kind == Kind::row || node.block.kind == Kind::group;
    const int indent = look_ == PageLook::panel && !is_row ? grid : 0;
    bool is_filled = false;
    for (const BlockNode* part : node.parts) {
        QWidget* widget = part->widget;
        const bool fills =
            is_row ? fillsRow(part->block, part == node.parts.front()) : fillsPage(*part);
        is_filled |= fills;
        if (auto* label = qobject_cast<QLabel*>(widget)) {
            // In a grid, a name and its control stay on one line.
            label->setWordWrap((!is_row || fills) && !isFlow(node.box->parentWidget()));
            if (indent > 0) label->setContentsMargins(indent, 0, indent, 0);
        }
        if (box != nullptr) {
            box->addWidget(widget, fills ? 1 : 0);
        } else if (isFlow(node.box)) {
            own->addWidget(widget);
        }
        widget->raise();  // screen readers follow the order of the children
        widget->show();
    }
    if (box != nullptr && !is_filled)
        box->addStretch(&node == root_ || is_row || node.block.kind == Kind::list ? 1 : 0);
}

PageView* showInDialog(Workspace& workspace, QWidget* parent, const QString& name, QSize size,
                       const std::function<ui::Block()>& describe, SimplePage::Perform perform) {
    auto* dialog = new QDialog(parent);
    dialog->setObjectName(name);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    const auto titled = [dialog, describe] {
        ui::Block page = describe();
        dialog->setWindowTitle(toQt(page.label));
        return page;
    };
    auto* view = new SimplePage(workspace, dialog, PageLook::form, titled, std::move(perform));
    (new QVBoxLayout(dialog))->addWidget(view);
    dialog->layout()->setContentsMargins(0, 0, 0, 0);
    const double larger = workspace.theme().text / sim::scene::light_theme().text;
    dialog->resize((size * larger).boundedTo(parent->size() * 0.94));
    dialog->show();
    return view;
}

}  // namespace brokerscope::gui
