#pragma once
// A button with labels inside: a door, a lesson of the course, a card of the library. As wide as it
// may be, as high as its words need; whoever cannot see it hears all its words.

#include <QPushButton>
#include <QWidget>

#include <cstdint>

class QLabel;

namespace brokerscope::gui {

/// A label whose text wraps, in the looks that `style` names in the style sheet (`heading`,
/// `quiet`; empty: ordinary).
QLabel* wrapped(const QString& text, const QString& style = {}, QWidget* parent = nullptr);

class CardButton : public QPushButton {
    Q_OBJECT

public:
    /// `name`: its object name; `kind`: its looks (`card`, `row`).
    CardButton(const QString& name, const QString& kind, QWidget* parent = nullptr);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;

protected:
    bool event(QEvent* event) override;
};

}  // namespace brokerscope::gui
