#pragma once
// Asks for the stretch of a film and where it goes, and says how far it is.

#include "gui/engine/workspace.h"
#include "gui/export/film.h"

#include <QDialog>

#include <optional>

class QLabel;
class QLineEdit;
class QPushButton;

namespace brokerscope::gui {

class FilmDialog : public QDialog {
    Q_OBJECT
public:
    /// `picture`: what is filmed, with the clock in its corner.
    FilmDialog(Workspace& workspace, QWidget& picture, const QString& title, QWidget* parent);

private:
    void followFilm();
    void begin();
    void setDrawing(bool drawing);
    QImage frame() const;

    Workspace& workspace_;
    QWidget& picture_;
    QLineEdit* from_;
    QLineEdit* to_;
    QLineEdit* file_ = nullptr;
    QLabel* state_;
    QPushButton* make_;
    bool drawing_ = false;
    Film film_;
};

}  // namespace brokerscope::gui
