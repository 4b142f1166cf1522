#include "gui/engine/save_file.h"

#include "gui/engine/text.h"

#include <QBuffer>
#include <QFileInfo>

namespace brokerscope::gui {

SaveResult checkReplaceable(const QString& path, FileKind kind, std::string_view language) {
    return sim::ui::check_replaceable(fromQt(path), kind, language).transform_error(toQt);
}

SaveResult saveFile(const QString& path, QByteArrayView bytes, FileKind kind,
                    std::string_view language) {
    const std::string_view content(bytes.data(), static_cast<std::size_t>(bytes.size()));
    return sim::ui::save_file(fromQt(path), content, kind, language).transform_error(toQt);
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
