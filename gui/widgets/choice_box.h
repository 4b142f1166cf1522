#pragma once
// A box to choose from that shows that it opens: the arrow is painted, in the colour of its text. A
// text that is too long for it ends in dots; the list shows it whole.

#include <QComboBox>
#include <QWheelEvent>

namespace brokerscope::gui {

class ChoiceBox : public QComboBox {
    Q_OBJECT
public:
    using QComboBox::QComboBox;

protected:
    /// Opens the list: an arrow alone chooses nothing.
    void keyPressEvent(QKeyEvent* event) override;
    /// Whoever scrolls a page must not change a setting on the way.
    void wheelEvent(QWheelEvent* event) override { event->ignore(); }
    void paintEvent(QPaintEvent* event) override;
    void initStyleOption(QStyleOptionComboBox* option) const override;
};

}  // namespace brokerscope::gui
