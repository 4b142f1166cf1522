#include "gui/widgets/file_row.h"

#include <QDialog>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

QHBoxLayout* fileRow(QLineEdit& file, const Workspace& workspace, QDialog& dialog) {
    auto* elsewhere = new QPushButton(workspace.say("Browse…"), &dialog);
    elsewhere->setObjectName(u"browse"_s);
    elsewhere->setAutoDefault(false);
    QObject::connect(elsewhere, &QPushButton::clicked, &dialog, [&file, &dialog] {
        auto* asking = new QFileDialog(&dialog, dialog.windowTitle(), file.text());
        asking->setAttribute(Qt::WA_DeleteOnClose);
        asking->setAcceptMode(QFileDialog::AcceptSave);
        asking->selectFile(file.text());
        QObject::connect(asking, &QFileDialog::fileSelected, &file, &QLineEdit::setText);
        asking->open();
    });
    auto* row = new QHBoxLayout;
    row->addWidget(&file, 1);
    row->addWidget(elsewhere);
    return row;
}

}  // namespace brokerscope::gui
