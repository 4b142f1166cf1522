#pragma once
// Every file that the GUI saves or exports is written here, by the rules of
// sim/screen/files/saving.h.

#include "sim/screen/files/saving.h"

#include <QByteArrayView>
#include <QImage>
#include <QString>

#include <expected>
#include <string_view>

namespace brokerscope::gui {

using sim::ui::FileKind;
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
