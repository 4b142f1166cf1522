#include "gui/editor/scenario_editor.h"

#include "gui/engine/literal_text.h"
#include "gui/widgets/style.h"
#include "sim/screen/document/completion.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QPainter>
#include <QRegularExpression>
#include <QStandardItemModel>
#include <QSyntaxHighlighter>

#include <algorithm>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

constexpr int numbers_width = 5 * grid;

class YamlColors final : public QSyntaxHighlighter {
public:
    YamlColors(QTextDocument* text, const Workspace& workspace)
        : QSyntaxHighlighter(text), workspace_(workspace) {}

private:
    void highlightBlock(const QString& line) override {
        // A quoted text comes first, so that nothing in it counts as a key or a comment.
        static const QRegularExpression parts(
            uR"("(?:[^"\\]|\\.)*"|(?<comment>(?<!\S)#.*)|)"
            uR"((?<key>(?<![\w.-])[\w.-]+(?=:(?:\s|$))))"_s);
        for (const QRegularExpressionMatch& match : parts.globalMatch(line)) {
            const auto paint = [&](const QColor& color) {
                setFormat(static_cast<int>(match.capturedStart()),
                          static_cast<int>(match.capturedLength()), color);
            };
            if (match.hasCaptured(u"key")) paint(accentOf(workspace_.theme()));
            if (match.hasCaptured(u"comment")) paint(colourOf(workspace_.theme().quiet));
        }
    }

    const Workspace& workspace_;
};

}  // namespace

ScenarioEditor::ScenarioEditor(Workspace& workspace, QWidget* parent)
    : QPlainTextEdit(parent),
      workspace_(workspace),
      numbers_(new QWidget(this)),
      colors_(new YamlColors(document(), workspace)),
      choices_(new QStandardItemModel(this)),
      completer_(new QCompleter(choices_, this)) {
    setObjectName(u"scenarioText"_s);
    setLineWrapMode(NoWrap);  // a wrapped line would seem to be a key at the top level
    setViewportMargins(numbers_width, 0, 0, 0);
    setAcceptDrops(false);     // the window opens a dropped file
    setTabChangesFocus(true);  // YAML has no tabs
    numbers_->installEventFilter(this);
    completer_->setWidget(this);
    completer_->setCompletionMode(QCompleter::UnfilteredPopupCompletion);
    completer_->popup()->setObjectName(u"completions"_s);
    completer_->popup()->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(completer_, qOverload<const QModelIndex&>(&QCompleter::activated), this,
            &ScenarioEditor::complete);
    connect(this, &QPlainTextEdit::updateRequest, numbers_, qOverload<>(&QWidget::update));
    connect(&workspace_, &Workspace::themeChanged, this, &ScenarioEditor::retheme);
    retheme();
}

void ScenarioEditor::retheme() {
    setStyleSheet(
        uR"(QPlainTextEdit { font-family: "Brokerscope Mono", "Brokerscope Sans";
    font-size: %1px; background: %2; border: 0; padding: 0; })"_s
            .arg(qRound(workspace_.theme().small))
            .arg(colourOf(workspace_.theme().panel).name()));
    const QSignalBlocker quiet(this);  // new colors are no edit
    colors_->rehighlight();
}

QString ScenarioEditor::text() const {
    return document()->toRawText().replace(QChar::ParagraphSeparator, u'\n');
}

void ScenarioEditor::showText(const QString& text) {
    const QString old = this->text();
    if (text == old) return;
    const qsizetype head = std::ranges::mismatch(old, text).in1 - old.begin();
    qsizetype tail = 0;
    while (head + tail < std::min(old.size(), text.size()) &&
           old[old.size() - 1 - tail] == text[text.size() - 1 - tail])
        ++tail;
    QTextCursor change(document());
    change.setPosition(static_cast<int>(head));
    change.setPosition(static_cast<int>(old.size() - tail), QTextCursor::KeepAnchor);
    change.insertText(text.mid(head, text.size() - head - tail));
    change.setPosition(static_cast<int>(head));
    setTextCursor(change);
}

void ScenarioEditor::showErrors(const std::vector<sim::DocumentError>& errors) {
    QList<QTextEdit::ExtraSelection> marks;
    for (const sim::DocumentError& error : errors) {
        if (error.line == 0) continue;
        QTextEdit::ExtraSelection& mark = marks.emplace_back();
        mark.cursor = QTextCursor(document()->findBlockByNumber(error.line - 1));
        mark.format.setBackground(colourOf(workspace_.theme().harm_tint));
        mark.format.setProperty(QTextFormat::FullWidthSelection, true);
    }
    setExtraSelections(marks);
}

void ScenarioEditor::goTo(int line, int column) {
    const QTextBlock block = document()->findBlockByNumber(line - 1);
    if (!block.isValid()) return;
    QTextCursor there(block);
    there.setPosition(block.position() + std::clamp(column, 1, block.length()) - 1);
    setTextCursor(there);
    setFocus();
}

void ScenarioEditor::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    const bool is_enter = key == Qt::Key_Return || key == Qt::Key_Enter;
    // The completer takes these after the editor has ignored them.
    if (completer_->popup()->isVisible() &&
        (is_enter || key == Qt::Key_Tab || key == Qt::Key_Escape))
        return event->ignore();
    if (key == Qt::Key_Space && event->modifiers() == Qt::ControlModifier)
        return offerCompletions(true);
    if (is_enter) {
        const QString line = textCursor().block().text().left(textCursor().positionInBlock());
        qsizetype spaces = 0;
        while (spaces < line.size() && line[spaces].isSpace()) ++spaces;
        return insertPlainText(u'\n' + QString(spaces + (line.endsWith(u':') ? 2 : 0), u' '));
    }
    QPlainTextEdit::keyPressEvent(event);
    if (!event->text().isEmpty() &&
        (event->text()[0].isPrint() || completer_->popup()->isVisible()))
        offerCompletions(false);
    else if (key != Qt::Key_Shift)
        completer_->popup()->hide();
}

void ScenarioEditor::offerCompletions(bool is_asked) {
    const std::string before = fromQt(text().left(textCursor().position()));
    const sim::Completions found = sim::completions_after(before, workspace_.language());
    if (found.choices.empty() || (found.typed == 0 && !is_asked))
        return completer_->popup()->hide();
    typed_ = static_cast<int>(toQt(before.substr(before.size() - found.typed)).size());
    choices_->clear();
    for (const sim::Completions::Choice& choice : found.choices) {
        QStringList notes{toQt(choice.help)};
        if (notes.front().endsWith(u'.')) notes.front().chop(1);
        if (!choice.fallback.empty()) notes << workspace_.say("default {}", toQt(choice.fallback));
        auto* item = new QStandardItem(toQt(choice.text) + u' ' + notes.join(u", "_s));
        item->setData(toQt(choice.text));
        item->setToolTip(literalToolTip(item->text()));
        choices_->appendRow(item);
    }
    QRect place = cursorRect();
    place.moveLeft(numbers_width);
    place.setWidth(std::max(viewport()->width(), 64 * grid));
    completer_->complete(place);
    completer_->popup()->setCurrentIndex(completer_->completionModel()->index(0, 0));
}

void ScenarioEditor::complete(const QModelIndex& choice) {
    QTextCursor word = textCursor();
    word.setPosition(word.position() - typed_, QTextCursor::KeepAnchor);
    word.insertText(choice.data(Qt::UserRole + 1).toString());
    setTextCursor(word);
}

void ScenarioEditor::resizeEvent(QResizeEvent* event) {
    QPlainTextEdit::resizeEvent(event);
    numbers_->setGeometry(0, contentsRect().top(), numbers_width, contentsRect().height());
}

bool ScenarioEditor::eventFilter(QObject* watched, QEvent* event) {
    if (watched != numbers_ || event->type() != QEvent::Paint)
        return QPlainTextEdit::eventFilter(watched, event);
    paintNumbers();
    return true;
}

void ScenarioEditor::paintNumbers() {
    QPainter painter(numbers_);
    painter.setFont(font());
    painter.setPen(colourOf(workspace_.theme().quiet));
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const double top = blockBoundingGeometry(block).translated(contentOffset()).top();
        if (top > numbers_->height()) break;
        painter.drawText(QRectF(0, top, numbers_width - (grid / 2.0), fontMetrics().height()),
                         Qt::AlignRight, QString::number(block.blockNumber() + 1));
    }
}

}  // namespace brokerscope::gui
