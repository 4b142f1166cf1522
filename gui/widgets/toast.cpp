#include "gui/widgets/toast.h"

#include "gui/widgets/plain_label.h"
#include "gui/widgets/style.h"

#include <QAccessible>
#include <QEvent>
#include <QLabel>
#include <QVBoxLayout>

#include <algorithm>

namespace brokerscope::gui {

namespace {
constexpr double seconds_shown = 3;
}

Toast::Toast(QWidget& over) : QFrame(&over), what_(plainLabel(this)), undo_(plainLabel(this)) {
    setObjectName(QStringLiteral("toast"));
    setAttribute(Qt::WA_TransparentForMouseEvents);
    setFocusPolicy(Qt::NoFocus);
    what_->setObjectName(QStringLiteral("toastText"));
    undo_->setObjectName(QStringLiteral("toastUndo"));
    for (QLabel* label : {what_, undo_}) {
        label->setAlignment(Qt::AlignCenter);
        label->setWordWrap(true);
    }
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(2 * grid, 0, 2 * grid, 0);
    rows->setSpacing(0);
    rows->addWidget(what_);
    rows->addWidget(undo_);
    over.installEventFilter(this);
    hide();
}

void Toast::keepClear(const QWidget* stage) {
    stage_ = stage;
    if (saying()) place();
}

void Toast::say(const QString& what, const QString& undo) {
    what_->setText(what);
    undo_->setText(undo);
    undo_->setVisible(!undo.isEmpty());
    left_ = seconds_shown;
    place();
    show();
    raise();
    setAccessibleName(undo.isEmpty() ? what : what + QStringLiteral(". ") + undo);
    QAccessibleEvent spoken(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&spoken);
}

void Toast::advance(double seconds) {
    if (left_ <= 0) return;
    left_ -= seconds;
    if (saying()) return place();  // the stage may have moved
    hide();
    reserve(0);
}

bool Toast::eventFilter(QObject* watched, QEvent* event) {
    if (watched == parent() && event->type() == QEvent::Resize && saying()) place();
    return QFrame::eventFilter(watched, event);
}

void Toast::fitText() {
    const QWidget* over = parentWidget();
    const int room = std::max(160, over->width() - 8 * grid);
    ensurePolished();
    for (QLabel* label : {what_, undo_}) label->setMinimumWidth(0);
    const int wanted = std::max(what_->fontMetrics().horizontalAdvance(what_->text()),
                                undo_->fontMetrics().horizontalAdvance(undo_->text())) +
                       5 * grid;
    setFixedWidth(std::min(room, wanted));
    const int high =
        layout()->hasHeightForWidth() ? layout()->heightForWidth(width()) : sizeHint().height();
    resize(width(), std::min(high, over->height() / 2));
}

void Toast::reserve(int height) {
    QLayout* rows = parentWidget()->layout();
    if (rows == nullptr || height == reserved_) return;
    rows->setContentsMargins(rows->contentsMargins() + QMargins(0, 0, 0, height - reserved_));
    reserved_ = height;
    rows->activate();
}

void Toast::place() {
    fitText();
    const QWidget* over = parentWidget();
    const int left = (over->width() - width()) / 2;
    const int above = stage_ ? stage_->mapTo(over, QPoint()).y() : over->height();
    if (height() <= above) {
        reserve(0);
        return move(left, std::min(grid / 2, (above - height()) / 2));
    }
    const int below = over->height() - reserved_ - above - stage_->height();
    reserve(std::max(0, height() - below));
    move(left, over->height() - height());
}

}  // namespace brokerscope::gui
