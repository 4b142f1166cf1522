#pragma once
// A stretch of the run as a film, drawn frame by frame as the window plays it.
//
// ffmpeg encodes an animated GIF or a video, depending on the file's extension. It works inside the
// folder of frames, so it never sees the user's file name and never touches an existing file. If
// ffmpeg is missing or fails, the frames are kept.

#include "gui/engine/workspace.h"

#include <QDir>
#include <QImage>
#include <QObject>
#include <QTimer>

#include <functional>

class QProcess;

namespace brokerscope::gui {

class Film : public QObject {
    Q_OBJECT
public:
    static constexpr int frames_a_second = 20;
    static constexpr int seconds_max = 120;  ///< of the film; a longer one ends there

    struct Stretch {
        core::Instant from;
        core::Instant to;
    };

    /// `frame` draws the present one. An object that is deleted leaves nothing half done.
    Film(Workspace& workspace, std::function<QImage()> frame, QObject* parent);
    ~Film() override;

    /// Moves the cursor through the stretch, and back to where it stood. One of the signals
    /// `written`, `framesLeft`, `failed` follows.
    void make(const QString& file, Stretch stretch);

Q_SIGNALS:
    void drawn(int frames);
    void written(const QString& file);
    /// There is no ffmpeg: the frames lie in `folder`, and `command` makes the film.
    void framesLeft(const QString& folder, const QString& command);
    void failed(const QString& why);

private:
    void drawOne();
    void join();
    void finish(bool encoded);
    void rest();
    QString encodedName() const;
    QStringList arguments() const;

    Workspace& workspace_;
    std::function<QImage()> frame_;
    QString file_;
    Stretch stretch_;
    QDir folder_;
    Position before_;
    int frames_ = 0;
    QTimer next_;
    QProcess* ffmpeg_ = nullptr;
};

}  // namespace brokerscope::gui
