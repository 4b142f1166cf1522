#pragma once
// What differs between the two runs of a comparison: the moment at which they part, and the records
// whose fate is not the same.

#include "gui/panels/comparison.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QTableWidget;
class QToolButton;

namespace brokerscope::gui {

class DifferencesPanel : public QWidget {
    Q_OBJECT
public:
    DifferencesPanel(Workspace& workspace, Comparison& comparison, QWidget* parent = nullptr);

    /// The height that shows its rows, or the first few of many.
    int neededHeight() const;

Q_SIGNALS:
    void refreshed();

protected:
    /// What is not in sight is not kept up to date.
    void showEvent(QShowEvent* event) override;

private:
    void refresh();

    Workspace& workspace_;
    Comparison& comparison_;
    QBoxLayout* head_;
    QLabel* sentence_;
    QToolButton* first_;
    QTableWidget* table_;
};

}  // namespace brokerscope::gui
