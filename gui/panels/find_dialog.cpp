#include "gui/panels/find_dialog.h"

#include "gui/engine/text.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/style.h"

#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QVBoxLayout>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

FindDialog::FindDialog(Workspace& workspace, QWidget* parent)
    : QDialog(parent),
      workspace_(workspace),
      text_(new QLineEdit(this)),
      summary_(wrapped({}, u"quiet"_s, this)),
      list_(new QListWidget(this)) {
    setObjectName(u"findRecord"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(workspace.say("Find a record"));
    text_->setObjectName(u"findText"_s);
    text_->setPlaceholderText(workspace.say("Key, value or name of a record"));
    text_->setAccessibleName(text_->placeholderText());
    list_->setObjectName(u"foundRecords"_s);
    list_->setAccessibleName(workspace.say("Records"));
    list_->setFocusPolicy(Qt::NoFocus);
    list_->setWordWrap(true);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* rows = new QVBoxLayout(this);
    rows->addWidget(text_);
    rows->addWidget(summary_);
    rows->addWidget(list_, 1);
    resize(84 * grid, 44 * grid);
    connect(text_, &QLineEdit::textChanged, this, &FindDialog::find);
    connect(text_, &QLineEdit::returnPressed, this, &FindDialog::choose);
    connect(list_, &QListWidget::itemClicked, this, &FindDialog::choose);
    connect(&workspace_, &Workspace::branchesChanged, this, &QDialog::reject);
}

void FindDialog::done(int result) {
    workspace_.engine().cancel(std::exchange(job_, 0));
    QDialog::done(result);
}

void FindDialog::keyPressEvent(QKeyEvent* event) {
    const int step = event->key() == Qt::Key_Down ? 1 : event->key() == Qt::Key_Up ? -1 : 0;
    if (step == 0 || found_.empty()) return QDialog::keyPressEvent(event);
    list_->setCurrentRow(std::clamp(list_->currentRow() + step, 0, list_->count() - 1));
}

void FindDialog::find() {
    workspace_.engine().cancel(std::exchange(job_, 0));
    found_.clear();
    list_->clear();
    chooses_first_ = false;
    const std::string text = fromQt(text_->text().trimmed());
    summary_->setText(text.empty() ? QString() : workspace_.say("Finding…"));
    if (text.empty()) return;
    job_ = workspace_.engine().post(
        [run = workspace_.sharedRecording(), text,
         language = workspace_.language()](const JobControl& control) {
            return sim::find_records(*run, text, language, control.asker());
        },
        [this](sim::FoundRecords found) {
            job_ = 0;
            found_ = std::move(found.list);
            summary_->setText(toQt(found.summary));
            for (const sim::FoundRecord& one : found_)
                list_->addItem(toQt(one.name + " · " + one.text));
            list_->setCurrentRow(0);
            if (chooses_first_) choose();
        });
}

void FindDialog::choose() {
    chooses_first_ = job_ != 0;
    if (list_->currentRow() < 0) return;
    accept();
    Q_EMIT chosen(found_.at(static_cast<std::size_t>(list_->currentRow())));
}

}  // namespace brokerscope::gui
