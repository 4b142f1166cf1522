#include "gui/lesson/teacher_window.h"

#include "gui/lesson/lesson_panel.h"

#include <QGuiApplication>
#include <QScreen>
#include <QShortcut>

#include <algorithm>

namespace brokerscope::gui {

TeacherWindow::TeacherWindow(Workspace& workspace, LessonPanel& lesson)
    : PageView(workspace, nullptr, PageLook::form), lesson_(lesson) {
    setObjectName(QStringLiteral("teacher"));
    resize(560, 680);
    // The key that opened it closes it, whichever window has the keys.
    for (const QKeySequence& key :
         {QKeySequence(Qt::CTRL | Qt::Key_N), QKeySequence(Qt::Key_Escape)})
        connect(new QShortcut(key, this), &QShortcut::activated, this, &QWidget::hide);
    connect(&lesson_, &LessonPanel::stepChanged, this, &TeacherWindow::refresh);
    connect(&lesson_, &LessonPanel::closed, this, &TeacherWindow::refresh);
}

void TeacherWindow::showBeside(const QWidget& window) {
    for (const QScreen* other : QGuiApplication::screens())
        if (other != window.screen()) move(other->availableGeometry().topLeft() + QPoint(40, 40));
    show();
    raise();
}

void TeacherWindow::showEvent(QShowEvent* event) {
    PageView::showEvent(event);
    Q_EMIT shownChanged();
}

void TeacherWindow::hideEvent(QHideEvent* event) {
    PageView::hideEvent(event);
    Q_EMIT shownChanged();
}

ui::Block TeacherWindow::describe() {
    setWindowTitle(workspace_.say("Teacher window"));
    const sim::lesson::LessonPlayer* player = lesson_.player();
    if (player == nullptr) {
        ui::Block page;
        page.add_text(workspace_.speech()("Start a lesson to see its notes."));
        return page;
    }
    const decltype(made_for_) wanted(player->shared().get(), workspace_.language());
    if (std::exchange(made_for_, wanted) != wanted || !page_)
        page_ = page_of(player->prepared(), lesson_.library().glossary, wanted.second);
    return ui::teacher_page(*page_, player->step(), lesson_.votes(), workspace_.speech());
}

void TeacherWindow::perform(const ui::Action& action) {
    constexpr std::uint64_t votes_max = 9999;
    lesson_.countVotes(action.place(), static_cast<int>(std::min(action.number(), votes_max)));
}

}  // namespace brokerscope::gui
