#include "gui/app/file_watch.h"

#include <QFile>
#include <QFileInfo>

namespace brokerscope::gui {

namespace {

QByteArray contentOf(const QString& path) {
    if (path.isEmpty()) return {};
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

}  // namespace

FileWatch::FileWatch(QObject* parent) : QObject(parent) {
    calm_.setSingleShot(true);
    calm_.setInterval(150);
    connect(&calm_, &QTimer::timeout, this, &FileWatch::look);
    const auto wait = [this] { calm_.start(); };
    connect(&watcher_, &QFileSystemWatcher::fileChanged, this, wait);
    connect(&watcher_, &QFileSystemWatcher::directoryChanged, this, wait);
}

void FileWatch::watch(const QString& path) {
    if (path == path_) return;
    if (!watcher_.files().isEmpty()) watcher_.removePaths(watcher_.files());
    if (!watcher_.directories().isEmpty()) watcher_.removePaths(watcher_.directories());
    path_ = path;
    content_ = contentOf(path);
    if (path.isEmpty()) return;
    watcher_.addPath(path);
    // A file that is replaced is not watched any more; its folder tells of the new one.
    watcher_.addPath(QFileInfo(path).absolutePath());
}

void FileWatch::look() {
    if (path_.isEmpty() || !QFile::exists(path_)) return;
    if (!watcher_.files().contains(path_)) watcher_.addPath(path_);
    QByteArray content = contentOf(path_);
    if (content == content_) return;
    content_ = std::move(content);
    Q_EMIT changed();
}

}  // namespace brokerscope::gui
