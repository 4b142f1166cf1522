#include "gui/export/film_dialog.h"

#include "gui/canvas/painter.h"
#include "gui/engine/text.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/format.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"
#include "sim/scenario/format/forms.h"

#include <QDir>
#include <QFileInfo>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QStandardPaths>

#include <algorithm>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

constexpr int steps_proposed = 12;  ///< events that a person steps to: some ten seconds of film

QString seconds(core::Instant time) {
    return QString::number(static_cast<double>(time.ns) / 1e9, 'f', 3) + u's';
}

std::optional<core::Instant> instantIn(const QLineEdit& field) {
    const auto time = scenario::parse_duration(fromQt(field.text().trimmed()));
    return time ? std::optional(core::Instant{time->ns}) : std::nullopt;
}

}  // namespace

FilmDialog::FilmDialog(Workspace& workspace, QWidget& picture, const QString& title,
                       QWidget* parent)
    : QDialog(parent),
      workspace_(workspace),
      picture_(picture),
      from_(new QLineEdit(this)),
      to_(new QLineEdit(this)),
      state_(plainLabel(this)),
      make_(new QPushButton(this)),
      film_(workspace, [this] { return frame(); }, this) {
    QFormLayout* rows = makeForm(*this, u"filmDialog"_s, workspace.say("Export video"));
    rows->addRow(
        wrapped(workspace.say("Records the current view at the current playback speed. The "
                              "file extension selects the format: .gif, .mp4 or .webm.")));
    rows->addRow(workspace.say("From"), from_);
    rows->addRow(workspace.say("To"), to_);
    file_ = addFileRow(*rows, workspace, u"filmFile"_s);
    rows->addRow(state_);
    rows->addRow(make_);
    from_->setObjectName(u"filmFrom"_s);
    to_->setObjectName(u"filmTo"_s);
    make_->setObjectName(u"filmMake"_s);
    make_->setDefault(true);
    state_->setWordWrap(true);
    state_->setTextInteractionFlags(Qt::TextSelectableByMouse);

    const Playback& playback = *workspace.playback();
    // What led up to here; from the beginning what comes first.
    Playback scout(playback.shared());
    scout.seek(playback.position());
    for (int i = 0; i < steps_proposed; ++i)
        if (!(playback.at_start() ? scout.step_forward() : scout.step_back())) break;
    from_->setText(seconds(std::min(scout.time(), playback.time())));
    to_->setText(seconds(std::max(scout.time(), playback.time())));
    const QString folder = QStandardPaths::writableLocation(QStandardPaths::MoviesLocation);
    QString name = title;
    name.replace(u'/', u'-');
    file_->setText(QDir(folder.isEmpty() ? QDir::homePath() : folder).filePath(name + u".gif"_s));
    resize(64 * grid, sizeHint().height());

    followFilm();
    setDrawing(false);
}

void FilmDialog::followFilm() {
    connect(make_, &QPushButton::clicked, this, &FilmDialog::begin);
    connect(&film_, &Film::drawn, this, [this](int frames) {
        state_->setText(workspace_.say("Rendering frame {} ({})…", frames,
                                       timeText(workspace_.playback()->time())));
    });
    connect(&film_, &Film::written, this, [this](const QString& file) {
        workspace_.tellSaved(file, {});
        close();
    });
    connect(&film_, &Film::failed, this, [this](const QString& why) {
        setDrawing(false);
        state_->setText(why);
    });
    connect(&film_, &Film::framesLeft, this, [this](const QString& folder, const QString& command) {
        setDrawing(false);
        state_->setText(workspace_.say(
            "ffmpeg is not installed. The frames are in {}. Install ffmpeg, then run:\n{}", folder,
            command));
    });
}

void FilmDialog::setDrawing(bool drawing) {
    for (QWidget* field : {from_, to_, file_}) field->setEnabled(!drawing);
    make_->setText(drawing ? workspace_.say("Cancel") : workspace_.say("Export"));
    drawing_ = drawing;
}

void FilmDialog::begin() {
    if (drawing_) {
        close();  // what was drawn goes with it
        return;
    }
    const auto from = instantIn(*from_);
    const auto to = instantIn(*to_);
    if (!from || !to || *from >= *to)
        return state_->setText(
            workspace_.say("Enter times such as 0.5s and 3s. From must be earlier than To."));
    const QString file = file_->text().trimmed();
    if (QFileInfo(file).suffix().isEmpty())
        return state_->setText(
            workspace_.say("The file name needs an extension: .gif, .mp4 or .webm."));
    QDir().mkpath(QFileInfo(file).absolutePath());
    setDrawing(true);
    film_.make(file, {*from, *to});
}

QImage FilmDialog::frame() const {
    QImage image(picture_.size(), QImage::Format_RGB32);
    const sim::scene::Theme& theme = workspace_.theme();
    image.fill(colourOf(theme.ground));
    picture_.render(&image);
    QPainter painter(&image);
    painter.setFont(fontOf({.size = theme.text, .face = sim::scene::Face::mono}));
    painter.setPen(colourOf(theme.ink));
    painter.drawText(image.rect().adjusted(grid, 0, -grid, -grid / 2),
                     Qt::AlignBottom | Qt::AlignRight, timeText(workspace_.playback()->time()));
    return image;
}

}  // namespace brokerscope::gui
