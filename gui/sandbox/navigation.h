#pragma once
// The ways from the sandbox to everything else, in the top bar: the course, the library and search.

#include "gui/engine/workspace.h"

#include <QWidget>

class QLineEdit;
class QPushButton;

namespace brokerscope::gui {

class Navigation : public QWidget {
    Q_OBJECT

public:
    explicit Navigation(const Workspace& workspace, QWidget* parent = nullptr);
    void focusSearch();

Q_SIGNALS:
    void courseWanted();
    void libraryWanted();
    void nextLessonWanted();
    /// The first letters of a question. The rest is typed on the page that shows the results.
    void searchWanted(const QString& text);

private:
    QPushButton* button(const QString& name, const char* kind);
    void refresh();

    const Workspace& workspace_;
    QPushButton* course_;
    QPushButton* library_;
    QLineEdit* search_;
    QPushButton* start_;
};

}  // namespace brokerscope::gui
