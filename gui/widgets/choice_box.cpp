#include "gui/widgets/choice_box.h"

#include <QKeyEvent>
#include <QPainter>
#include <QStyleOptionComboBox>

namespace brokerscope::gui {

void ChoiceBox::initStyleOption(QStyleOptionComboBox* option) const {
    constexpr int arrow_width = 40;
    QComboBox::initStyleOption(option);
    option->currentText =
        fontMetrics().elidedText(option->currentText, Qt::ElideRight, width() - arrow_width);
}

void ChoiceBox::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    const bool is_enter = key == Qt::Key_Return || key == Qt::Key_Enter;
    if (key == Qt::Key_Up || key == Qt::Key_Down || (is_enter && !isEditable())) return showPopup();
    QComboBox::keyPressEvent(event);
}

void ChoiceBox::paintEvent(QPaintEvent* event) {
    QComboBox::paintEvent(event);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(
        QPen(palette().color(QPalette::Text), 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    const QPointF middle(width() - 14, height() / 2.0 + 1);
    const QPointF arrow[] = {middle + QPointF(-4, -3), middle + QPointF(0, 2),
                             middle + QPointF(4, -3)};
    painter.drawPolyline(arrow, 3);
}

}  // namespace brokerscope::gui
