#include "gui/export/film.h"

#include <QFileInfo>
#include <QProcess>
#include <QStandardPaths>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

Film::Film(Workspace& workspace, std::function<QImage()> frame, QObject* parent)
    : QObject(parent), workspace_(workspace), frame_(std::move(frame)) {
    next_.setInterval(0);
    connect(&next_, &QTimer::timeout, this, &Film::drawOne);
    connect(&workspace_, &Workspace::closed, this, [this] { next_.stop(); });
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
    file_ = file;
    stretch_ = stretch;
    const QFileInfo info(file);
    folder_ = QDir(info.absoluteDir().filePath(info.completeBaseName() + u"-frames"_s));
    if (folder_.exists() || !folder_.mkpath(u"."_s)) {
        Q_EMIT failed(workspace_
                          .say({"The folder %1 is there already, or cannot be made.",
                                "文件夹 %1 已存在，或无法创建。"})
                          .arg(folder_.path()));
        return;
    }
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
        Q_EMIT failed(
            workspace_.say({"%1 cannot be written.", "无法写入 %1。"}).arg(folder_.path()));
        return;
    }
    Q_EMIT drawn(frames_);
    if (playback.time() >= stretch_.to || playback.atEnd() ||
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

QStringList Film::arguments() const {
    QStringList all{u"-y"_s, u"-framerate"_s, QString::number(frames_a_second), u"-i"_s,
                    folder_.filePath(u"%05d.png"_s)};
    // A palette of its own keeps letters sharp in a GIF; a video wants even sides.
    if (file_.endsWith(u".gif"_s, Qt::CaseInsensitive))
        all << u"-vf"_s << u"split[a][b];[a]palettegen[p];[b][p]paletteuse=dither=none"_s;
    else
        all << u"-vf"_s << u"pad=ceil(iw/2)*2:ceil(ih/2)*2"_s << u"-pix_fmt"_s << u"yuv420p"_s;
    return all << file_;
}

void Film::join() {
    const QString program = QStandardPaths::findExecutable(u"ffmpeg"_s);
    if (program.isEmpty()) {
        QString command = u"ffmpeg"_s;
        for (const QString& word : arguments()) {
            const bool plain = !word.contains(u' ') && !word.contains(u'[') && !word.contains(u'(');
            command += plain ? u' ' + word : u" '"_s + word + u'\'';
        }
        Q_EMIT framesLeft(folder_.path(), command);
        return;
    }
    ffmpeg_ = new QProcess(this);
    const auto end = [this](bool good) {
        if (ffmpeg_ == nullptr) return;
        const QString said =
            QString::fromLocal8Bit(ffmpeg_->readAllStandardError()).trimmed().section(u'\n', -1);
        ffmpeg_->deleteLater();
        ffmpeg_ = nullptr;
        folder_.removeRecursively();
        if (good)
            Q_EMIT written(file_);
        else
            Q_EMIT failed(
                workspace_.say({"ffmpeg made no film: %1", "ffmpeg 未能生成影片：%1"}).arg(said));
    };
    connect(ffmpeg_, &QProcess::finished, this, [end](int code, QProcess::ExitStatus status) {
        end(code == 0 && status == QProcess::NormalExit);
    });
    connect(ffmpeg_, &QProcess::errorOccurred, this, [end](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart) end(false);
    });
    ffmpeg_->start(program, arguments());
}

}  // namespace brokerscope::gui
