#include "gui/audit/audit_page.h"

#include "gui/engine/save_file.h"
#include "gui/widgets/prompts.h"
#include "sim/platform/crew.h"
#include "sim/scenario/config_files/document.h"
#include "sim/scenario/input/encoding.h"

#include <QFile>
#include <QFileInfo>

#include <QMessageBox>
#include <QPushButton>
#include <QTimer>
#include <utility>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

AuditPage::AuditPage(Workspace& workspace, QWidget* parent)
    : PageView(workspace, parent, PageLook::sheet) {
    setObjectName(u"audit"_s);
    connect(&workspace_, &Workspace::progressed, this, [this](quint64 job, double part) {
        if (job != job_) return;
        done_ = part;
        refresh();
    });
}

ui::Block AuditPage::describe() {
    return page_.describe(job_ != 0 ? std::optional(done_) : std::nullopt, workspace_.speech());
}

bool AuditPage::mayClose() {
    const auto is_pasted = [](const auto& file) {
        return !file.bytes.empty() && !QFile::exists(toQt(file.path));
    };
    if (std::ranges::none_of(page_.files(), is_pasted)) return true;
    QMessageBox box(QMessageBox::NoIcon, u"Brokerscope"_s,
                    workspace_.say("The files that you pasted into Audit are not stored, because "
                                   "they may contain passwords."),
                    {}, this);
    const QPushButton* quit = box.addButton(workspace_.say("Quit"), QMessageBox::AcceptRole);
    box.setDefaultButton(box.addButton(workspace_.say("Cancel"), QMessageBox::RejectRole));
    box.exec();
    return box.clickedButton() == quit;
}

void AuditPage::perform(const ui::Action& action) {
    if (action.verb == ui::Verb::paste_file)
        QTimer::singleShot(0, this,
                           [this] { findChildren<QWidget*>(u"auditText"_s).back()->setFocus(); });
    if (page_.perform(action, workspace_.speech()))
        return workspace_.engine().cancel(std::exchange(job_, 0));
    if (action.verb == ui::Verb::choose_files)
        return askForFiles(this, workspace_.say("Add files…"), QFileDialog::ExistingFiles, {},
                           [this](const QString& path) { addFiles({path}); });
    if (action.verb == ui::Verb::start_search) return run();
    const ui::AuditPage::Report* report = page_.report();
    if (report == nullptr) return;
    if (action.verb == ui::Verb::save_report)
        return askWhereToSave(this, workspace_.say("Save the report"), u"audit.html"_s, u"html"_s,
                              [this, html = report->html](const QString& path) {
                                  workspace_.tellSaved(path, saveFile(path, html, FileKind::output,
                                                                      workspace_.language()));
                              });
    const sim::audit::Replay& replay = report->replays.at(action.number());
    Q_EMIT watchWanted(replay.text, replay.check);
}

void AuditPage::addFiles(const QStringList& paths) {
    for (const QString& path : paths) {
        QFile file(path);
        if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly) ||
            std::cmp_greater(file.size(), sim::config_files::config_size_max)) {
            Q_EMIT workspace_.told(
                workspace_.say("{} is no readable configuration file, or too large. For a folder, "
                               "use brokerscope audit.",
                               path));
            continue;
        }
        workspace_.engine().cancel(std::exchange(job_, 0));
        page_.add_file({fromQt(path), scenario::decode_text(file.readAll().toStdString())},
                       workspace_.speech());
    }
    refresh();
}

void AuditPage::run() {
    done_ = 0;
    job_ = workspace_.engine().postAside(
        [audit = page_.start(sim::workers_of_this_machine(), workspace_.speech())](
            const JobControl& control) {
            return audit([&](double done, std::uint64_t) {
                control.report(done);
                return control.goOn();
            });
        },
        [this](ui::AuditPage::Outcome outcome) {
            job_ = 0;
            page_.finish(std::move(outcome));
            refresh();
        });
}

}  // namespace brokerscope::gui
