#include "gui/page/block_widgets.h"

#include "gui/engine/literal_text.h"
#include "gui/page/article_view.h"
#include "gui/page/flow_layout.h"
#include "gui/page/table_view.h"
#include "gui/page/tree_view.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/choice_box.h"
#include "gui/widgets/style.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QRegularExpression>
#include <QRegularExpressionValidator>
#include <QScrollArea>
#include <QScrollBar>
#include <QStyle>
#include <QToolTip>

#include <algorithm>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;
using BlockKind = ui::Block::Kind;

namespace {

void sendValue(const BlockNode& node, const QString& value) {
    node.ask({node.block.action.verb, fromQt(value), node.block.action.target});
}

QWidget* withLayout(QWidget* box, QBoxLayout::Direction direction, QMargins margins, int spacing) {
    auto* layout = new QBoxLayout(direction, box);
    layout->setContentsMargins(margins);
    layout->setSpacing(spacing);
    return box;
}

/// Null if it is not a block that holds others.
QWidget* makeBox(const ui::Block& block, PageLook look, QWidget* parent) {
    constexpr auto down = QBoxLayout::TopToBottom;
    const int indent = look == PageLook::panel ? grid : 0;
    switch (block.kind) {
        case BlockKind::column:
            return withLayout(new QFrame(parent), down, {},
                              look == PageLook::sheet   ? grid
                              : look == PageLook::strip ? grid / 2
                                                        : 0);
        case BlockKind::list: return withLayout(new QFrame(parent), down, {0, 0, grid, 0}, grid);
        case BlockKind::row:
            return withLayout(new QFrame(parent), QBoxLayout::LeftToRight, {indent, 0, indent, 0},
                              grid);
        case BlockKind::card: {
            if (look == PageLook::callout)
                return withLayout(new QFrame(parent), down, {2 * grid, 2, grid, 2}, 0);
            const int side = look == PageLook::sheet ? grid : grid / 2;
            return withLayout(new QFrame(parent), down, {side, grid, side, grid}, grid / 2);
        }
        case BlockKind::tile: {
            const int edge = block.tone == ui::Tone::flat ? grid / 2 : grid * 3 / 2;
            return withLayout(new CardButton({}, u"tile"_s, parent), down,
                              {edge + (grid / 2), edge, edge + (grid / 2), edge}, grid / 2);
        }
        case BlockKind::group:
            return withLayout(new QFrame(parent), QBoxLayout::LeftToRight, {}, 0);
        case BlockKind::grid: {
            auto* box = new QFrame(parent);
            box->setLayout(new FlowLayout({look == PageLook::panel ? grid : 3 * grid, grid / 2}));
            box->layout()->setContentsMargins(indent, 0, indent, 0);
            return box;
        }
        case BlockKind::tiles:
            return new GridBox(grid * (block.tone == ui::Tone::quiet  ? 22
                                       : block.tone == ui::Tone::code ? 52
                                                                      : 40),
                               block.tone != ui::Tone::plain, parent);
        default: return nullptr;
    }
}

QLabel* makeParagraph(BlockNode& node, QWidget* parent) {
    QLabel* label = wrapped({}, {}, parent);
    if (qobject_cast<CardButton*>(parent) != nullptr) return label;
    label->setAttribute(Qt::WA_TransparentForMouseEvents, false);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setFocusPolicy(Qt::NoFocus);
    QObject::connect(label, &QLabel::linkActivated, &node, [&node](const QString& link) {
        node.ask(node.block.parts.at(link.toUInt()).action);
    });
    QObject::connect(label, &QLabel::linkHovered, &node, [&node, label](const QString& link) {
        if (link.isEmpty()) return QToolTip::hideText();
        const QString meaning = toQt(node.block.parts.at(link.toUInt()).label);
        QToolTip::showText(QCursor::pos(), Qt::convertFromPlainText(meaning, Qt::WhiteSpaceNormal),
                           label);
    });
    return label;
}

QString figuresHtml(const ui::Table& table, const sim::scene::Theme& theme) {
    QString html = u"<table cellpadding='0'><tr>"_s;
    const auto add = [&](bool is_first, std::string_view text, ui::Tone tone) {
        html += (is_first ? u"<td>"_s : u"<td align='right'>&nbsp;&nbsp;"_s) +
                styledText(text, tone, theme) + u"</td>"_s;
    };
    for (const ui::Table::Column& column : table.columns)
        add(&column == table.columns.data(), column.title, ui::Tone::plain);
    for (std::size_t i = 0; i < table.size; ++i) {
        html += u"</tr><tr>"_s;
        const ui::Row row = table.row(i);
        for (const ui::Cell& cell : row.cells) add(&cell == row.cells.data(), cell.text, cell.tone);
    }
    return html + u"</tr></table>"_s;
}

void updateParagraph(QLabel& label, const ui::Block& block, const sim::scene::Theme& theme) {
    constexpr qsizetype unbroken_max = 24;
    const bool is_rich = block.kind == BlockKind::table || !block.parts.empty();
    QString text =
        block.kind == BlockKind::table ? figuresHtml(block.table, theme) : toQt(block.text);
    // The long name of a setting may break after any dot.
    if (text.size() > unbroken_max && !text.contains(u' ')) text.replace(u"."_s, u".\u200B"_s);
    // A label would cut a setting that is longer than its line. Only ASCII counts, because
    // Chinese has no spaces and breaks anywhere.
    static const QRegularExpression long_setting(u"(?=[!-~]{33})([\\w.]+=)"_s);
    if (block.tone == ui::Tone::title) text.replace(long_setting, u"\\1\n"_s);
    for (int i = 0; const ui::Block& phrase : block.parts) {
        const QString words = styledText(phrase.text, phrase.tone, theme);
        text += phrase.action.verb == ui::Verb::none
                    ? words
                    : u"<a href='%1' style='color:%2'>%3</a>"_s.arg(QString::number(i),
                                                                    accentOf(theme).name(), words);
        ++i;
    }
    label.setTextFormat(is_rich ? Qt::RichText : Qt::PlainText);
    if (is_rich) label.setTextInteractionFlags(Qt::LinksAccessibleByMouse);
    label.setText(text);
}

/// A button whose text wraps. All but a fold have a second label in their margin.
QPushButton* makeLine(const ui::Block& block, QWidget* parent) {
    const bool is_answer = block.kind == BlockKind::answer;
    auto* button = new CardButton({}, is_answer ? u"answer"_s : u"row"_s, parent);
    auto* line = new QHBoxLayout(button);
    line->setContentsMargins(grid, grid / 2, grid, grid / 2);
    if (block.kind != BlockKind::fold && !block.label.empty()) {
        QLabel* margin = wrapped({}, {}, button);
        margin->setWordWrap(false);
        margin->setAlignment(is_answer ? Qt::AlignCenter : Qt::AlignRight | Qt::AlignTop);
        margin->setProperty("tone",
                            block.tone == ui::Tone::plain ? u"quiet"_s : toQt(name_of(block.tone)));
        line->addWidget(margin);
    }
    QLabel* words = wrapped({}, {}, button);
    words->setProperty("tone", is_answer ? u"answer"_s : toQt(name_of(block.tone)));
    line->addWidget(words, 1);
    return button;
}

void updateLine(CardButton& button, const ui::Block& block) {
    const QList<QLabel*> labels = button.findChildren<QLabel*>();
    const QString sign = block.kind != BlockKind::fold || block.is_on ? QString() : u"› "_s;
    // A word joiner keeps `orders/0` on one line.
    labels.back()->setText(sign + toQt(block.text).replace(u"/"_s, u"/\u2060"_s));
    button.setAccessibleName(toQt(block.label + " " + block.text).trimmed());
    if (labels.size() == 1) return;
    QLabel* margin = labels.front();
    margin->setText(toQt(block.label));
    margin->ensurePolished();
    if (const int size = (margin->font().pixelSize() * 3 / 2) + 2; block.kind == BlockKind::answer)
        return margin->setFixedSize(size, size);
    margin->setMinimumWidth(0);
    margin->setMinimumWidth(std::max(5 * grid, margin->sizeHint().width()));
}

void updateCard(CardButton& button, const ui::Block& block) {
    const bool is_on = block.is_on && block.kind != BlockKind::fold;
    // What can be ticked or is current tells a screen reader.
    button.setCheckable(block.kind == BlockKind::answer ? block.is_enabled : is_on);
    button.setChecked(is_on);
    if (button.property("on").toBool() != is_on) {
        button.setProperty("on", is_on);
        button.style()->polish(&button);
    }
    if (block.kind != BlockKind::tile) updateLine(button, block);
}

QWidget* makeSetting(BlockNode& node, bool has_choices, QWidget* parent) {
    ChoiceBox* box = has_choices ? new ChoiceBox(parent) : nullptr;
    if (has_choices) {
        box->setEditable(true);
        box->setInsertPolicy(QComboBox::NoInsert);
        box->setCompleter(nullptr);
    }
    QLineEdit* line = has_choices ? box->lineEdit() : new QLineEdit(parent);
    const auto commit = [&node, line] {
        const QString before = node.sent.value_or(toQt(node.block.value));
        if (line->isVisible() && line->text() != before)
            sendValue(node, node.sent.emplace(line->text()));
    };
    QObject::connect(line, &QLineEdit::editingFinished, &node, commit);
    if (has_choices) QObject::connect(box, &QComboBox::activated, &node, commit);
    QWidget* setting = has_choices ? static_cast<QWidget*>(box) : line;
    setting->setFixedWidth(21 * grid);
    return setting;
}

QLineEdit* makeField(BlockNode& node, QWidget* parent) {
    auto* field = new QLineEdit(parent);
    if (node.block.kind == BlockKind::field) {
        QObject::connect(field, &QLineEdit::returnPressed, &node,
                         [&node, field] { sendValue(node, field->text()); });
        return field;
    }
    QObject::connect(field, &QLineEdit::textChanged, &node,
                     [&node](const QString& text) { sendValue(node, text); });
    QObject::connect(field, &QLineEdit::returnPressed, &node, node.on_enter);
    if (node.block.kind != BlockKind::number) return field;
    field->setValidator(
        new QRegularExpressionValidator(QRegularExpression(u"-?[0-9]{0,15}"_s), field));
    field->setMaximumWidth(20 * grid);
    return field;
}

void updateField(QLineEdit& field, const ui::Block& block, bool is_new) {
    field.setPlaceholderText(toQt(block.text));
    // Otherwise, what is being typed stays.
    if (!is_new || field.text() == toQt(block.value)) return;
    field.setText(toQt(block.value));
    if (block.kind == BlockKind::setting) field.setCursorPosition(0);
}

void updateChoice(QComboBox& box, const ui::Block& block, bool is_new) {
    const QString typed = box.currentText();
    while (box.count() > std::ssize(block.parts)) box.removeItem(box.count() - 1);
    for (int i = 0; const ui::Block& option : block.parts) {
        if (i == box.count()) box.addItem(toQt(option.text));
        if (box.itemText(i) != toQt(option.text)) box.setItemText(i, toQt(option.text));
        ++i;
    }
    if (!box.isEditable()) return box.setCurrentIndex(toQt(block.value).toInt());
    if (box.currentText() != typed) box.setEditText(typed);  // the first item has replaced it
    updateField(*box.lineEdit(), block, is_new);
}

QWidget* makeControl(BlockNode& node, const ui::Block& block, QWidget* parent) {
    switch (block.kind) {
        case BlockKind::button: {
            auto* button = new QPushButton(parent);
            button->setAutoDefault(true);  // Enter presses it, too
            button->setProperty("kind", u""_s);
            return button;
        }
        case BlockKind::fold:
        case BlockKind::entry:
        case BlockKind::answer: return makeLine(block, parent);
        case BlockKind::choice: {
            auto* box = new ChoiceBox(parent);
            box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
            QObject::connect(box, &QComboBox::currentIndexChanged, &node,
                             [&node](int index) { sendValue(node, QString::number(index)); });
            return box;
        }
        case BlockKind::progress: {
            auto* bar = new QProgressBar(parent);
            bar->setTextVisible(false);
            return bar;
        }
        case BlockKind::setting: return makeSetting(node, !block.parts.empty(), parent);
        case BlockKind::field:
        case BlockKind::filter:
        case BlockKind::number: return makeField(node, parent);
        case BlockKind::editor: {
            auto* editor = new QPlainTextEdit(parent);
            editor->setTabChangesFocus(true);
            editor->setAcceptDrops(false);  // the window takes dropped files
            editor->setFixedHeight(26 * grid);
            QObject::connect(editor, &QPlainTextEdit::textChanged, &node,
                             [&node, editor] { sendValue(node, editor->toPlainText()); });
            return editor;
        }
        case BlockKind::toggle: {
            auto* box = new QCheckBox(parent);
            QObject::connect(box, &QCheckBox::toggled, &node,
                             [&node](bool is_on) { sendValue(node, is_on ? u"1"_s : u"0"_s); });
            return box;
        }
        case BlockKind::article: return new ArticleView(node.ask, parent);
        case BlockKind::table:
            if (block.table.style == ui::Table::Style::tree) return new TreeView(node.ask, parent);
            if (block.table.style == ui::Table::Style::figures) break;
            return new TableView(block.table.style, node.ask, parent);
        default: break;
    }
    return makeParagraph(node, parent);
}

}  // namespace

GridBox::GridBox(int cell, bool spreads, QWidget* parent)
    : QFrame(parent), cell_(cell), spreads_(spreads) {
    auto* cells = new QGridLayout(this);
    cells->setContentsMargins(0, 0, 0, 0);
    cells->setSpacing(grid * 3 / 2);
}

void GridBox::setItems(QList<QWidget*> items) {
    items_ = std::move(items);
    columns_ = 0;
    fit();
}

void GridBox::resizeEvent(QResizeEvent* event) {
    QFrame::resizeEvent(event);
    fit();
}

void GridBox::fit() {
    const int most = spreads_ ? std::max(static_cast<int>(items_.size()), 1) : 6;
    const int columns = std::clamp((width() + grid) / cell_, 1, most);
    if (std::exchange(columns_, columns) == columns) return;
    auto* cells = static_cast<QGridLayout*>(layout());
    while (const QLayoutItem* old = cells->takeAt(0)) delete old;
    for (int i = 0; i < std::max(columns, cells->columnCount()); ++i)
        cells->setColumnStretch(i, i < columns ? 1 : 0);
    for (int i = 0; QWidget * item : std::as_const(items_)) {
        QSizePolicy policy = item->sizePolicy();
        policy.setHorizontalPolicy(QSizePolicy::Ignored);  // or the box could never get narrower
        item->setSizePolicy(policy);
        cells->addWidget(item, i / columns, i % columns);
        ++i;
    }
}

void makeWidget(BlockNode& node, const ui::Block& block, PageLook look, QWidget* parent) {
    node.box = makeBox(block, look, parent);
    node.widget = node.box != nullptr ? node.box : makeControl(node, block, parent);
    if (block.kind == BlockKind::card) node.widget->setProperty("kind", u"card"_s);
    if (block.kind == BlockKind::group) node.widget->setProperty("kind", u"group"_s);
    if (block.kind == BlockKind::report) {
        node.widget->setProperty("kind", u"report"_s);
        static_cast<QLabel*>(node.widget)->setMargin(2 * grid);
    }
    if (auto* button = qobject_cast<QPushButton*>(node.widget))
        QObject::connect(button, &QPushButton::clicked, &node,
                         [&node] { node.ask(node.block.action); });
    if (block.kind == BlockKind::list) node.widget = scrolled(node.box, parent);
}

void updateWidget(BlockNode& node, bool is_new, const sim::scene::Theme& theme) {
    QWidget* widget = node.widget;
    const ui::Block& block = node.block;
    if (is_new) node.sent.reset();
    widget->setEnabled(block.is_enabled);
    if (auto* card = qobject_cast<CardButton*>(widget)) return updateCard(*card, block);
    if (widget->accessibleName() != toQt(block.label)) widget->setAccessibleName(toQt(block.label));
    if (auto* label = qobject_cast<QLabel*>(widget)) {
        updateParagraph(*label, block, theme);
    } else if (auto* box = qobject_cast<QComboBox*>(widget)) {
        updateChoice(*box, block, is_new);
    } else if (auto* bar = qobject_cast<QProgressBar*>(widget)) {
        bar->setRange(0, block.value.empty() ? 0 : 1000);
        bar->setValue(toQt(block.value).toInt());
    } else if (auto* button = qobject_cast<QAbstractButton*>(widget)) {
        button->setText(literalMenuText(toQt(block.text)));
        button->setToolTip(literalToolTip(toQt(block.label)));
        if (block.kind == BlockKind::button) button->setCheckable(block.is_on);
        button->setChecked(block.is_on);
    } else if (auto* field = qobject_cast<QLineEdit*>(widget)) {
        updateField(*field, block, is_new);
    } else if (auto* editor = qobject_cast<QPlainTextEdit*>(widget)) {
        editor->setPlaceholderText(toQt(block.text));
        if (is_new && editor->toPlainText() != toQt(block.value))
            editor->setPlainText(toQt(block.value));
    } else if (auto* table = qobject_cast<TableView*>(widget)) {
        table->display(block, is_new, theme);
    } else if (auto* tree = qobject_cast<TreeView*>(widget)) {
        tree->display(block.table, is_new, theme);
    } else if (auto* article = qobject_cast<ArticleView*>(widget)) {
        article->display(block.parts, theme);
    } else if (auto* list = qobject_cast<QScrollArea*>(widget); list != nullptr && is_new) {
        list->verticalScrollBar()->setValue(0);
    }
}

QScrollArea* scrolled(QWidget* inside, QWidget* parent) {
    auto* scroll = new QScrollArea(parent);
    if (inside->objectName().isEmpty()) inside->setObjectName(u"listed"_s);
    inside->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    // Otherwise it is at least as high as its texts would be in narrow columns.
    inside->setMinimumHeight(1);
    scroll->setWidget(inside);
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setFocusPolicy(Qt::NoFocus);
    return scroll;
}

}  // namespace brokerscope::gui
