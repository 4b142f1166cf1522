#include "gui/widgets/prompts.h"

#include "gui/widgets/style.h"

#include <QInputDialog>
#include <QPushButton>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

void askForFiles(QWidget* parent, const QString& title, QFileDialog::FileMode mode,
                 const QString& filter, const TakesText& then) {
    auto* dialog = new QFileDialog(parent, title, {}, filter);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(mode);
    QObject::connect(dialog, &QFileDialog::filesSelected, parent,
                     [then](const QStringList& paths) { std::ranges::for_each(paths, then); });
    dialog->open();
}

void askWhereToSave(QWidget* parent, const QString& title, const QString& name,
                    const QString& suffix, const TakesText& then) {
    auto* dialog = new QFileDialog(parent, title, {}, suffix.isEmpty() ? suffix : u"*."_s + suffix);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(suffix);
    dialog->selectFile(name);
    QObject::connect(dialog, &QFileDialog::fileSelected, parent, then);
    dialog->open();
}

void askForText(const Workspace& workspace, QWidget* parent, const QString& title,
                const QString& label, const QString& text, const TakesText& then) {
    auto* dialog = new QInputDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(title);
    dialog->setLabelText(label);
    dialog->setOkButtonText(workspace.say("OK"));
    dialog->setCancelButtonText(workspace.say("Cancel"));
    dialog->setTextValue(text);
    QObject::connect(dialog, &QInputDialog::textValueSelected, parent, then);
    dialog->open();
}

QMenu* makePopup(QWidget* parent, const QString& name) {
    auto* menu = new QMenu(parent);
    menu->setObjectName(name);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    return menu;
}

QFormLayout* makeForm(QDialog& dialog, const QString& name, const QString& title) {
    dialog.setObjectName(name);
    dialog.setAttribute(Qt::WA_DeleteOnClose);
    dialog.setWindowTitle(title);
    auto* form = new QFormLayout(&dialog);
    form->setContentsMargins(2 * grid, 2 * grid, 2 * grid, 2 * grid);
    form->setSpacing(grid);
    return form;
}

QLineEdit* addFileRow(QFormLayout& form, const Workspace& workspace, const QString& name) {
    QWidget* dialog = form.parentWidget();
    auto* file = new QLineEdit(dialog);
    file->setObjectName(name);
    auto* browse = new QPushButton(workspace.say("Browse…"), dialog);
    browse->setObjectName(u"browse"_s);
    browse->setAutoDefault(false);
    QObject::connect(browse, &QPushButton::clicked, dialog, [file, dialog] {
        askWhereToSave(dialog, dialog->windowTitle(), file->text(), {},
                       [file](const QString& path) { file->setText(path); });
    });
    auto* row = new QHBoxLayout;
    row->addWidget(file, 1);
    row->addWidget(browse);
    form.addRow(workspace.say("File"), row);
    return file;
}

}  // namespace brokerscope::gui
