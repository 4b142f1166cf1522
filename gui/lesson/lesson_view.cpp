#include "gui/lesson/lesson_view.h"

#include "gui/widgets/style.h"
#include "sim/screen/lesson/step_page.h"

#include <QApplication>
#include <QLayout>
#include <QScrollArea>
#include <QScrollBar>

#include <algorithm>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

LessonView::LessonView(Workspace& workspace, QWidget* parent)
    : PageView(workspace, parent, PageLook::strip), page_(ui::step_page({})) {
    setObjectName(u"lessonView"_s);
}

/// Its buttons are never scrolled away.
ui::Block LessonView::describe() {
    using Kind = ui::Block::Kind;
    std::vector<ui::Block> columns = page_.parts;
    std::vector<ui::Block>& texts = columns[0].parts;
    if (const auto outcome = std::ranges::find(texts, "lessonOutcome", &ui::Block::id);
        has_outcome_aside_ && outcome != texts.end()) {
        columns[1].parts.push_back(*outcome);
        texts.erase(outcome);
    }
    ui::Block page{.action = page_.action};
    ui::Block& row = page.add(Kind::row);
    ui::Block& list = row.add(Kind::list, "lessonScroll");
    list.value = page_.value;
    list.add(Kind::row, "lessonColumns").parts = {columns[0], columns[1]};
    row.parts.emplace_back(columns[2]).tone = ui::Tone::quiet;
    return page;
}

/// They grow with the window as the pictures above do, so that as much text has room in any.
int LessonView::fullLetters() const {
    if (workspace_.presenter())
        return static_cast<int>(26 *
                                std::clamp(std::min(width() / 1920.0, height() / 291.0), 0.7, 2.0));
    return static_cast<int>(15 *
                            std::clamp(std::min(width() / 1440.0, height() / 189.0), 1.0, 2.0));
}

bool LessonView::fitsWith(int letters, bool has_outcome_aside, bool is_roomy) {
    has_outcome_aside_ = has_outcome_aside;
    setLetters(letters, is_roomy);
    refresh();
    const auto* scroll = qobject_cast<QScrollArea*>(widgetOf(u"lessonScroll"_s));
    if (scroll == nullptr) return true;  // it has not been shown yet
    widgetOf(u"lessonButtons"_s)->setFixedWidth((fullLetters() * 7) + (4 * grid));
    widgetOf(u"lessonColumns"_s)->layout()->setSpacing(3 * grid);
    // The columns, and then a grid in them, must have their widths before they are measured.
    for (int round = 0; round < 3; ++round)
        QApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    // Large letters also raise the least height, which the scroll area insists on.
    if (is_roomy && (scroll->widget()->minimumSizeHint().height() > scroll->height() ||
                     scroll->verticalScrollBar()->maximum() > 0))
        return false;
    return scroll->widget()->layout()->totalHeightForWidth(scroll->width()) <= scroll->height();
}

void LessonView::display(ui::Block page) {
    page_ = std::move(page);
    const int full = fullLetters();
    if (fitsWith(full, false, true)) return;
    const int least = workspace_.presenter() ? full * 2 / 3 : 12;
    for (int letters = full; letters >= least; letters -= workspace_.presenter() ? 2 : 1)
        if (fitsWith(letters, false) || fitsWith(letters, true)) return;
    // Then figures are scrolled to, and not the sentence that says what has happened.
    fitsWith(least, false);
}

void LessonView::resizeEvent(QResizeEvent* event) {
    PageView::resizeEvent(event);
    QMetaObject::invokeMethod(this, [this] { display(page_); }, Qt::QueuedConnection);
}

void LessonView::showEvent(QShowEvent* event) {
    PageView::showEvent(event);
    QMetaObject::invokeMethod(this, [this] { display(page_); }, Qt::QueuedConnection);
}

QList<QWidget*> LessonView::answers() const {
    QList<QWidget*> all;
    while (QWidget* answer = widgetOf(u"answer%1"_s.arg(all.size() + 1))) all << answer;
    return all;
}

std::optional<std::size_t> LessonView::focusedAnswer() const {
    const qsizetype at = answers().indexOf(QApplication::focusWidget());
    return at < 0 ? std::nullopt : std::optional(static_cast<std::size_t>(at));
}

bool LessonView::walkAnswers(bool down) {
    const QList<QWidget*> all = answers();
    if (all.isEmpty() || !all.front()->isEnabled()) return false;
    const qsizetype at = all.indexOf(QApplication::focusWidget());
    const qsizetype to = down ? at + 1 : at < 0 ? all.size() : at - 1;
    all[std::clamp<qsizetype>(to, 0, all.size() - 1)]->setFocus(Qt::TabFocusReason);
    return true;
}

}  // namespace brokerscope::gui
