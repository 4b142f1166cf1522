#pragma once
// Every file that the GUI saves or exports is written here.
//
// A save is atomic: if it fails, the old file stays as it was. It also never replaces a scenario,
// a lesson or a trace with a different kind of file. Errors are sentences in the given language.

#include <QByteArrayView>
#include <QImage>
#include <QString>

#include <cstdint>
#include <expected>
#include <string_view>

namespace brokerscope::gui {

/// `output` is anything that the GUI cannot open: a picture, a video, a web page, answers.
enum class FileKind : std::uint8_t { output, scenario, lesson, trace };

using SaveResult = std::expected<void, QString>;

/// Fails if `path` is a scenario, lesson or trace file of a kind other than `kind`.
[[nodiscard]] SaveResult checkReplaceable(const QString& path, FileKind kind,
                                          std::string_view language);

[[nodiscard]] SaveResult saveFile(const QString& path, QByteArrayView bytes, FileKind kind,
                                  std::string_view language);

/// The extension of `path` selects the image format.
[[nodiscard]] SaveResult saveImage(const QString& path, const QImage& image,
                                   std::string_view language);

}  // namespace brokerscope::gui
