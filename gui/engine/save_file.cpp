#include "gui/engine/save_file.h"

#include "gui/engine/text.h"
#include "sim/judge/trace/files/trace_file.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/scenario/load.h"
#include "sim/scenario/yaml/encoding.h"

#include <QBuffer>
#include <QFile>
#include <QFileInfo>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 scenario_bytes_max = qint64{16} << 20;

bool loadsAsScenario(const std::string& bytes, const QString& path) {
    // Every scenario has this key. Parsing is slow, and the progress file is saved at each step.
    return sim::scenario::decode_text(bytes).text.contains("scenario") &&
           sim::scenario::load(bytes, fromQt(path), {});
}

/// The kind of the existing file at `path`.
FileKind kindOnDisk(const QString& path) {
    const QFileInfo info(path);
    // Reading from a pipe or a terminal would block.
    if (!info.isFile() || info.size() == 0) return FileKind::output;
    if (sim::is_trace_file(fromQt(path))) return FileKind::trace;
    QFile file(path);
    if (info.size() > scenario_bytes_max || !file.open(QIODevice::ReadOnly))
        return FileKind::output;
    const QByteArray text = file.readAll();
    // A scenario can have any file name. One that does not load is recognized by its extension.
    const QString suffix = info.suffix().toLower();
    if (suffix != u"yaml"_s && suffix != u"yml"_s && !loadsAsScenario(text.toStdString(), path))
        return FileKind::output;
    return text.startsWith("lesson:") || text.contains("\nlesson:") ? FileKind::lesson
                                                                    : FileKind::scenario;
}

}  // namespace

SaveResult checkReplaceable(const QString& path, FileKind kind, std::string_view language) {
    const FileKind existing = kindOnDisk(path);
    if (existing == FileKind::output || existing == kind) return {};
    Translatable why = msg("Not saved: {} contains a scenario. Choose another file name.");
    if (existing == FileKind::lesson)
        why = msg("Not saved: {} contains a lesson. Choose another file name.");
    if (existing == FileKind::trace)
        why = msg("Not saved: {} contains a trace. Choose another file name.");
    return std::unexpected(toQt(sim::Speech(language)(why, path)));
}

SaveResult saveFile(const QString& path, QByteArrayView bytes, FileKind kind,
                    std::string_view language) {
    if (SaveResult allowed = checkReplaceable(path, kind, language); !allowed) return allowed;
    const auto finished =
        sim::write_whole_file(fromQt(path), {bytes.data(), static_cast<std::size_t>(bytes.size())});
    if (finished) return {};
    return std::unexpected(toQt(sim::Speech(language)(msg("Not saved: {}"), finished.error())));
}

SaveResult saveImage(const QString& path, const QImage& image, std::string_view language) {
    QBuffer encoded;
    const QByteArray format = QFileInfo(path).suffix().toLower().toUtf8();
    if (format.isEmpty() || !encoded.open(QIODevice::WriteOnly) ||
        !image.save(&encoded, format.constData()))
        return std::unexpected(toQt(sim::Speech(language)(
            msg("Not saved: the extension of {} is not a supported image format. Use .png."),
            path)));
    return saveFile(path, encoded.data(), FileKind::output, language);
}

}  // namespace brokerscope::gui
