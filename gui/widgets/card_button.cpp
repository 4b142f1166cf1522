#include "gui/widgets/card_button.h"

#include "gui/widgets/plain_label.h"

#include <QEvent>
#include <QLabel>
#include <QLayout>

namespace brokerscope::gui {

QLabel* wrapped(const QString& text, const QString& style, QWidget* parent) {
    auto* label = plainLabel(parent, text);
    label->setWordWrap(true);
    if (!style.isEmpty()) label->setObjectName(style);
    label->setAttribute(Qt::WA_TransparentForMouseEvents);
    return label;
}

CardButton::CardButton(const QString& name, const QString& kind, QWidget* parent)
    : QPushButton(parent) {
    setObjectName(name);
    setProperty("kind", kind);
    setAutoDefault(true);
    setCursor(Qt::PointingHandCursor);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Minimum);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

QSize CardButton::sizeHint() const {
    return layout() != nullptr ? layout()->sizeHint() : QPushButton::sizeHint();
}

QSize CardButton::minimumSizeHint() const {
    return layout() != nullptr ? layout()->minimumSize() : QPushButton::minimumSizeHint();
}

int CardButton::heightForWidth(int width) const {
    return layout() != nullptr ? layout()->totalHeightForWidth(width) : -1;
}

bool CardButton::event(QEvent* event) {
    if (event->type() == QEvent::LayoutRequest) updateGeometry();
    return QPushButton::event(event);
}

}  // namespace brokerscope::gui
