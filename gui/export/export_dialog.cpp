#include "gui/export/export_dialog.h"

#include "gui/canvas/painter.h"
#include "gui/engine/text.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/choice_box.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"
#include "sim/picture/export/svg.h"

#include <QDir>
#include <QFileInfo>
#include <QLabel>
#include <QPointer>
#include <QPushButton>
#include <QStandardPaths>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

enum What : int { whole_window, stage, space_time, disk };
enum Form : int { png, fine_png, svg, page };

/// Writes SVG if the file name ends in `.svg`, and otherwise a raster image at `scale`.
SaveResult writePicture(const sim::scene::DrawList& list, const QString& file, double scale,
                        const std::string& title, const std::string& language) {
    if (!file.endsWith(u".svg"_s, Qt::CaseInsensitive))
        return saveImage(file, picture(list, scale), language);
    return saveFile(file, sim::to_svg(list, {.title = title, .language = language}),
                    FileKind::output, language);
}

}  // namespace

ExportDialog::ExportDialog(Workspace& workspace, WorldPanel& world, Sources sources, bool web_page,
                           QWidget* parent)
    : QDialog(parent),
      workspace_(workspace),
      world_(world),
      sources_(std::move(sources)),
      what_(new ChoiceBox(this)),
      form_(new ChoiceBox(this)),
      complaint_(plainLabel(this)) {
    QFormLayout* rows =
        makeForm(*this, u"exportDialog"_s,
                 web_page ? workspace.say("Export web page") : workspace.say("Export image"));
    what_->setObjectName(u"exportWhat"_s);
    what_->addItems({workspace.say("Whole window"), workspace.say("Stage"),
                     workspace.say("Space-time diagram")});
    what_->setCurrentIndex(stage);
    if (sources_.sandbox) what_->setMaxCount(space_time);
    // Only of a disk that is looked at is anything known.
    if (!sources_.sandbox && world.shows() == sim::View::disk) {
        what_->addItem(workspace.say("Disk"));
        what_->setCurrentIndex(disk);
    }
    form_->setObjectName(u"exportForm"_s);
    form_->addItems({u"PNG"_s, workspace.say("PNG (2× resolution)"), u"SVG"_s,
                     workspace.say("HTML (playable web page)")});
    complaint_->setObjectName(u"fail"_s);
    complaint_->setWordWrap(true);
    complaint_->hide();
    auto* button = new QPushButton(workspace.say("Export"), this);
    button->setObjectName(u"exportSave"_s);
    button->setDefault(true);

    what_->setVisible(!web_page);
    form_->setVisible(!web_page);
    if (web_page) {
        form_->setCurrentIndex(page);
        rows->addRow(wrapped(workspace.say(
            "The page plays offline in any browser. You can host it or send it as a file.")));
    } else {
        rows->addRow(workspace.say("View"), what_);
        rows->addRow(workspace.say("Format"), form_);
    }
    file_ = addFileRow(*rows, workspace, u"exportFile"_s);
    rows->addRow(complaint_);
    rows->addRow(button);
    resize(64 * grid, sizeHint().height());
    connect(what_, &QComboBox::currentIndexChanged, this, &ExportDialog::propose);
    connect(form_, &QComboBox::currentIndexChanged, this, &ExportDialog::propose);
    connect(button, &QPushButton::clicked, this, &ExportDialog::save);
    propose();
}

void ExportDialog::propose() {
    // The window's frame is no picture of ours: it has no SVG.
    if (what_->currentIndex() == whole_window && form_->currentIndex() == svg)
        form_->setCurrentIndex(png);
    // A page has the pictures of all moments.
    what_->setEnabled(form_->currentIndex() != page);
    const QString folder = QStandardPaths::writableLocation(QStandardPaths::PicturesLocation);
    const QString names[] = {u"window"_s, u"stage"_s, u"space-time"_s, u"disk"_s};
    const QString opened =
        sources_.sandbox ? u"sandbox"_s : toQt(workspace_.branches().front().name);
    const QString time =
        sources_.sandbox
            ? QString()
            : u"-%1s"_s.arg(static_cast<double>(workspace_.playback()->time().ns) / 1e9, 0, 'f', 3);
    QString name = u"%1-%2%3.%4"_s.arg(opened, names[what_->currentIndex()], time,
                                       form_->currentIndex() == svg ? u"svg"_s : u"png"_s);
    if (form_->currentIndex() == page) name = opened + u".html"_s;
    file_->setText(QDir(folder.isEmpty() ? QDir::homePath() : folder).filePath(name));
}

void ExportDialog::save() {
    const QString file = file_->text().trimmed();
    // The folder that is offered need not be there yet.
    QDir().mkpath(QFileInfo(file).absolutePath());
    if (form_->currentIndex() == page) return writePage(file);
    if (const SaveResult saved = write(file); !saved) return tell(saved.error());
    workspace_.tellSaved(file, {});
    close();
}

void ExportDialog::tell(const QString& complaint) {
    complaint_->setText(complaint);
    complaint_->show();
}

void ExportDialog::writePage(const QString& file) {
    tell(workspace_.say("Creating the page…"));
    const QPointer<ExportDialog> alive(this);
    workspace_.engine().post(
        [make = sources_.page, file, language = workspace_.language()](const JobControl&) {
            return saveFile(file, make(), FileKind::output, language);
        },
        [alive, workspace = &workspace_, file](const SaveResult& saved) {
            if (alive && !saved) return alive->tell(saved.error());
            workspace->tellSaved(file, saved);
            if (alive) alive->close();
        });
}

SaveResult ExportDialog::write(const QString& file) {
    const double scale = form_->currentIndex() == fine_png ? 2 : 1;
    if (what_->currentIndex() == whole_window)
        return saveImage(file, sources_.whole(scale), workspace_.language());
    if (sources_.sandbox)
        return writePicture(*sources_.sandbox, file, scale, fromQt(sources_.title),
                            workspace_.language());
    // The charts and the other forms of the stage count as the stage.
    const sim::View shown = world_.shows();
    const bool is_other = shown == sim::View::space_time || shown == sim::View::disk;
    const sim::scene::DrawList list =
        world_.exported(what_->currentIndex() == space_time ? sim::View::space_time
                        : what_->currentIndex() == disk     ? sim::View::disk
                        : is_other                          ? sim::View::stage
                                                            : shown);
    return writePicture(list, file, scale, fromQt(sources_.title), workspace_.language());
}

}  // namespace brokerscope::gui
