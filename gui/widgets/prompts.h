#pragma once
// Small dialogs and menus. None blocks, and each deletes itself when it is closed.

#include "gui/engine/workspace.h"

#include <QFileDialog>
#include <QFormLayout>
#include <QLineEdit>
#include <QMenu>

namespace brokerscope::gui {

using TakesText = std::function<void(const QString&)>;

/// Calls `then` with each of the chosen paths.
void askForFiles(QWidget* parent, const QString& title, QFileDialog::FileMode mode,
                 const QString& filter, const TakesText& then);
/// A name without an extension gets `suffix`.
void askWhereToSave(QWidget* parent, const QString& title, const QString& name,
                    const QString& suffix, const TakesText& then);
void askForText(const Workspace& workspace, QWidget* parent, const QString& title,
                const QString& label, const QString& text, const TakesText& then);
QMenu* makePopup(QWidget* parent, const QString& name = {});

/// Names `dialog`, and gives it rows.
QFormLayout* makeForm(QDialog& dialog, const QString& name, const QString& title);
/// Adds a row with the path of a file to write, and a button that asks for another.
QLineEdit* addFileRow(QFormLayout& form, const Workspace& workspace, const QString& name);

}  // namespace brokerscope::gui
