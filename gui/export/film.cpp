#include "gui/export/film.h"

#include "gui/engine/save_file.h"

#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

QString shellWord(QString word) {
    static const QRegularExpression special(u"[^A-Za-z0-9_./%=-]"_s);
    if (!word.contains(special)) return word;
    return u"'%1'"_s.arg(word.replace(u'\'', uR"('\'')"_s));
}

}  // namespace

Film::Film(Workspace& workspace, std::function<QImage()> frame, QObject* parent)
    : QObject(parent), workspace_(workspace), frame_(std::move(frame)) {
    next_.setInterval(0);
    connect(&next_, &QTimer::timeout, this, &Film::drawOne);
}

Film::~Film() {
    const bool is_drawing = next_.isActive();
    next_.stop();
    if (ffmpeg_ != nullptr) {
        ffmpeg_->disconnect(this);
        ffmpeg_->kill();
        ffmpeg_->waitForFinished();
    }
    if (is_drawing || ffmpeg_ != nullptr) folder_.removeRecursively();
    if (is_drawing) rest();
}

void Film::make(const QString& file, Stretch stretch) {
    const QFileInfo info(file);
    file_ = info.absoluteFilePath();
    stretch_ = stretch;
    if (const SaveResult allowed = checkReplaceable(file_, FileKind::output, workspace_.language());
        !allowed) {
        Q_EMIT failed(allowed.error());
        return;
    }
    // The folder is deleted afterwards, so it must be a new one.
    const QString stem = info.absoluteDir().filePath(info.completeBaseName() + u"-frames"_s);
    QString folder = stem;
    for (int number = 2; QFileInfo::exists(folder); ++number) folder = stem + u"-%1"_s.arg(number);
    if (!QDir().mkdir(folder)) {
        Q_EMIT failed(workspace_.say(
            "Could not create the folder {} for the frames. Choose another location.", folder));
        return;
    }
    folder_ = QDir(folder);
    Playback& playback = *workspace_.playback();
    before_ = playback.position();
    frames_ = 0;
    playback.seek(stretch.from);
    next_.start();
}

void Film::drawOne() {
    Playback& playback = *workspace_.playback();
    ++frames_;
    if (!frame_().save(folder_.filePath(u"%1.png"_s.arg(frames_, 5, 10, QLatin1Char('0'))))) {
        next_.stop();
        folder_.removeRecursively();
        rest();
        Q_EMIT failed(workspace_.say("Could not write the frames to {}. Check the free disk space.",
                                     folder_.path()));
        return;
    }
    Q_EMIT drawn(frames_);
    if (playback.time() >= stretch_.to || playback.at_end() ||
        frames_ == frames_a_second * seconds_max) {
        next_.stop();
        rest();
        return join();
    }
    playback.playFor(1.0 / frames_a_second);
}

void Film::rest() {
    if (Playback* playback = workspace_.playback()) playback->seek(before_);
}

QString Film::encodedName() const { return u"./video."_s + QFileInfo(file_).suffix(); }

/// Paths are relative to the folder of frames: ffmpeg gives `%`, `:` and a leading `-` a meaning.
QStringList Film::arguments() const {
    QStringList all{
        u"-y"_s, u"-loglevel"_s, u"error"_s, u"-framerate"_s, QString::number(frames_a_second),
        u"-i"_s, u"%05d.png"_s};
    // A palette of its own keeps letters sharp in a GIF; a video wants even sides.
    if (file_.endsWith(u".gif"_s, Qt::CaseInsensitive))
        all << u"-vf"_s << u"split[a][b];[a]palettegen[p];[b][p]paletteuse=dither=none"_s;
    else
        all << u"-vf"_s << u"pad=ceil(iw/2)*2:ceil(ih/2)*2"_s << u"-pix_fmt"_s << u"yuv420p"_s;
    return all << encodedName();
}

void Film::join() {
    const QString program = QStandardPaths::findExecutable(u"ffmpeg"_s);
    if (program.isEmpty()) {
        QStringList words;
        for (const QString& word : arguments()) words << shellWord(word);
        Q_EMIT framesLeft(folder_.path(), u"cd %1 && ffmpeg %2 && mv %3 %4"_s.arg(
                                              shellWord(folder_.path()), words.join(u' '),
                                              shellWord(encodedName()), shellWord(file_)));
        return;
    }
    ffmpeg_ = new QProcess(this);
    ffmpeg_->setWorkingDirectory(folder_.path());
    connect(ffmpeg_, &QProcess::finished, this, [this](int code, QProcess::ExitStatus status) {
        finish(code == 0 && status == QProcess::NormalExit);
    });
    connect(ffmpeg_, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart) finish(false);
    });
    ffmpeg_->start(program, arguments());
}

void Film::finish(bool encoded) {
    if (ffmpeg_ == nullptr) return;
    QString reason =
        QString::fromLocal8Bit(ffmpeg_->readAllStandardError()).trimmed().section(u'\n', -1);
    if (reason.isEmpty()) reason = ffmpeg_->errorString();
    ffmpeg_->deleteLater();
    ffmpeg_ = nullptr;

    QFile video(folder_.filePath(encodedName()));
    const QByteArray bytes =
        encoded && video.open(QIODevice::ReadOnly) ? video.readAll() : QByteArray();
    SaveResult saved = std::unexpected(workspace_.say("ffmpeg failed: {}", reason));
    if (!bytes.isEmpty() && bytes.size() == video.size())
        saved = saveFile(file_, bytes, FileKind::output, workspace_.language());
    if (!saved) {
        Q_EMIT failed(
            workspace_.say("{}\nThe frames were kept in {}.", saved.error(), folder_.path()));
        return;
    }
    folder_.removeRecursively();
    Q_EMIT written(file_);
}

}  // namespace brokerscope::gui
