#include "gui/page/page_view.h"

#include "gui/engine/literal_text.h"
#include "gui/page/article_view.h"
#include "gui/page/table_view.h"
#include "gui/page/tree_view.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/choice_box.h"
#include "gui/widgets/style.h"

#include <QApplication>
#include <QBoxLayout>
#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QScrollArea>
#include <QScrollBar>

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

/// A button whose text wraps. An entry has a second label in its margin.
QPushButton* makeLine(const ui::Block& block, QWidget* parent) {
    auto* button = new CardButton({}, u"row"_s, parent);
    auto* line = new QHBoxLayout(button);
    line->setContentsMargins(grid, grid / 2, grid, grid / 2);
    if (block.kind == BlockKind::entry) {
        button->setCheckable(true);
        QLabel* margin = wrapped({}, u"quiet"_s, button);
        margin->setWordWrap(false);
        margin->setAlignment(Qt::AlignRight | Qt::AlignTop);
        line->addWidget(margin);
    }
    QLabel* words = wrapped({}, {}, button);
    words->setProperty("tone", toQt(name_of(block.tone)));
    line->addWidget(words, 1);
    return button;
}

void updateLine(CardButton& button, const ui::Block& block) {
    const QList<QLabel*> labels = button.findChildren<QLabel*>();
    const bool is_closed = block.kind == BlockKind::fold && !block.is_on;
    labels.back()->setText((is_closed ? u"› "_s : QString()) + toQt(block.text));
    button.setChecked(block.is_on);
    if (block.kind != BlockKind::entry) return;
    QLabel* margin = labels.front();
    margin->setText(toQt(block.label));
    margin->setMinimumWidth(0);
    margin->setMinimumWidth(std::max(7 * grid, margin->sizeHint().width()));
}

void updateChoice(QComboBox& box, const std::vector<ui::Block>& options, int chosen) {
    while (box.count() > std::ssize(options)) box.removeItem(box.count() - 1);
    for (int i = 0; const ui::Block& option : options) {
        if (i == box.count()) box.addItem(toQt(option.text));
        if (box.itemText(i) != toQt(option.text)) box.setItemText(i, toQt(option.text));
        ++i;
    }
    if (box.currentIndex() != chosen) box.setCurrentIndex(chosen);
}

QString spokenName(const ui::Block& block) {
    if (block.kind == BlockKind::entry) return toQt(block.label + " " + block.text);
    return toQt(block.kind == BlockKind::fold ? block.text : block.label);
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
    root_->widget->layout()->setContentsMargins(grid, grid, grid, grid / 2);
    root_->widget->layout()->setSpacing(grid * 3 / 4);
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

void PageView::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    // In a low window, the other blocks need the space.
    const bool is_tall = height() >= 64 * grid;
    if (std::exchange(pins_cards_, is_tall) != is_tall) arrange(*root_);
}

void PageView::restyle() {
    const sim::scene::Theme& theme = workspace_.theme();
    const auto color = [](sim::scene::Colour colour) { return colourOf(colour).name(); };
    const auto pixels = [](double size) { return QString::number(qRound(size)); };
    setStyleSheet(cardStyleOf(theme) +
                  uR"(
QScrollArea, QFrame#blocks { background: %1; }
QTextBrowser { padding: 4px; }
QLabel[tone="title"] { font-weight: bold; }
QLabel[tone="quiet"] { color: %2; font-size: %3px; }
QLabel[tone="good"] { color: %4; font-weight: bold; }
QLabel[tone="harm"] { color: %5; font-weight: bold; font-size: %6px; }
QPushButton[tone="flat"]:!focus { border-color: transparent; }
QPushButton[tone="primary"] { background: %7; color: %1; font-weight: bold; }
QPushButton[tone="link"] { color: %8; padding: 2px 8px; text-align: left; }
QPushButton[tone="link"]:!focus { border-color: transparent; }
QPushButton[kind="row"]:checked { background: %9; }
QPushButton[kind="small"] { padding: 2px 6px; }
QFrame[kind="pageCard"] { background: %10; border: 1px solid %11; border-radius: 8px; margin: 4px; }
QTableView QPushButton { color: %5; background: %12; font-weight: bold; padding: 0; }
QTableView QPushButton:!focus { border-color: %5; }
)"_s.arg(color(theme.panel), color(theme.quiet), pixels(std::max(12.0, theme.small)),
                  color(theme.good), color(theme.violation), pixels(theme.text), color(theme.ink),
                  accentOf(theme).name(), color(theme.attention_tint), color(theme.ground),
                  hairlineOf(theme).name(), color(theme.harm_tint)));
}

void PageView::refresh() {
    if (!isVisible() || is_updating_) return;
    ui::Block page = workspace_.isOpen() ? describe() : ui::Block{};
    const QWidget* focus = QApplication::focusWidget();
    const QString focused =
        focus != nullptr && isAncestorOf(focus) ? focus->objectName() : QString();
    is_updating_ = true;
    updateParts(*root_, std::move(page.parts));
    if (std::exchange(root_->block.value, page.value) != page.value)
        scroll_->verticalScrollBar()->setValue(0);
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
    node->block = {.kind = block.kind, .tone = block.tone, .table = {.style = block.table.style}};
    node->widget = makeWidget(*node, parent);
    node->setParent(node->widget);
    node->widget->setObjectName(toQt(block.id));
    node->widget->setProperty("tone", toQt(name_of(block.tone)));
    if (qobject_cast<QGridLayout*>(parent->layout()) != nullptr)
        node->widget->setProperty("kind", u"small"_s);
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
        case BlockKind::column: return makeBox(QBoxLayout::TopToBottom, {}, 0, parent);
        case BlockKind::row:
            return makeBox(QBoxLayout::LeftToRight, {grid, 0, grid, 0}, grid, parent);
        case BlockKind::grid: {
            auto* box = new QFrame(parent);
            (new QGridLayout(box))->setContentsMargins(grid, 0, grid, 0);
            return box;
        }
        case BlockKind::card: {
            QWidget* card = makeBox(QBoxLayout::TopToBottom, {grid / 2, grid, grid / 2, grid},
                                    grid / 2, parent);
            card->setProperty("kind", u"pageCard"_s);
            return card;
        }
        case BlockKind::progress: {
            auto* bar = new QProgressBar(parent);
            bar->setTextVisible(false);
            return bar;
        }
        case BlockKind::choice: {
            auto* box = new ChoiceBox(parent);
            box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
            connect(box, &QComboBox::currentIndexChanged, &node,
                    [=](int index) { send(QString::number(index)); });
            return box;
        }
        case BlockKind::text: return makeParagraph(parent);
        case BlockKind::fold:
        case BlockKind::entry:
        case BlockKind::button: {
            auto* button = node.block.kind == BlockKind::button ? new QPushButton(parent)
                                                                : makeLine(node.block, parent);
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
    if (widget->accessibleName() != spokenName(now)) widget->setAccessibleName(spokenName(now));
    if (auto* label = qobject_cast<QLabel*>(widget)) {
        label->setText(text);
    } else if (auto* line = qobject_cast<CardButton*>(widget)) {
        if (now.kind == BlockKind::entry && now.is_on && !line->isChecked() && line->isVisible())
            scroll_->ensureWidgetVisible(line, 0, 0);
        updateLine(*line, now);
    } else if (auto* box = qobject_cast<QComboBox*>(widget)) {
        updateChoice(*box, parts, toQt(now.value).toInt());
    } else if (auto* bar = qobject_cast<QProgressBar*>(widget)) {
        bar->setRange(0, now.value.empty() ? 0 : 1000);
        bar->setValue(toQt(now.value).toInt());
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
    arrange(node);
    has_new_parts_ = true;
}

void PageView::arrange(Node& node) {
    constexpr int grid_columns = 2;
    QLayout* layout = node.widget->layout();
    auto* box = qobject_cast<QBoxLayout*>(layout);
    const bool is_row = node.block.kind == BlockKind::row;
    while (const QLayoutItem* item = layout->takeAt(0)) delete item;
    bool is_filled = false;
    for (const Node* part : node.parts) {
        QWidget* widget = part->widget;
        const bool fills =
            is_row ? part == node.parts.front() && fillsRow(part->block) : fillsPage(part->block);
        is_filled |= fills;
        if (auto* label = qobject_cast<QLabel*>(widget)) {
            label->setWordWrap(fills || !is_row);
            label->setContentsMargins(is_row ? 0 : grid, 0, is_row ? 0 : grid, 0);
        }
        if (box == nullptr) {
            const int index = layout->count();
            widget->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
            static_cast<QGridLayout*>(layout)->addWidget(widget, index / grid_columns,
                                                         index % grid_columns);
        } else if (part->block.kind == BlockKind::card && pins_cards_) {
            this->layout()->removeWidget(widget);
            this->layout()->addWidget(widget);
        } else {
            box->addWidget(widget, fills ? 1 : 0);
        }
        widget->raise();  // screen readers follow the order of the children
        widget->show();
    }
    if (!is_filled && (is_row || &node == root_)) box->addStretch();
}

}  // namespace brokerscope::gui
