#include "gui/engine/settings.h"

#include <QStandardPaths>

namespace brokerscope::gui {

QString settingsFolder() {
    const QString given = qEnvironmentVariable("BROKERSCOPE_SETTINGS_DIR");
    if (!given.isEmpty()) return given;
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
           QStringLiteral("/brokerscope");
}

}  // namespace brokerscope::gui
