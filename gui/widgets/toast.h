#pragma once
// A message for three seconds, outside the stage: what just happened, and how it is undone.

#include <QFrame>
#include <QPointer>

class QLabel;

namespace brokerscope::gui {

class Toast : public QFrame {
    Q_OBJECT
public:
    /// It appears at the top or the bottom of `over`, and takes no clicks and no focus.
    explicit Toast(QWidget& over);

    /// It never covers `stage`, a descendant of `over`. If it fits neither above nor below, the
    /// layout of `over` makes space for it.
    void keepClear(const QWidget* stage);
    void say(const QString& what, const QString& undo = {});
    /// `seconds` of the screen have passed.
    void advance(double seconds);
    bool saying() const { return left_ > 0; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void place();
    void fitText();
    void reserve(int height);

    QPointer<const QWidget> stage_;
    int reserved_ = 0;  ///< at the bottom of the parent
    QLabel* what_;
    QLabel* undo_;
    double left_ = 0;
};

}  // namespace brokerscope::gui
