#pragma once
// What the window remembers between two starts: one local file, nothing else, nothing elsewhere.

#include <QSettings>

namespace brokerscope::gui {

/// The folder of the settings and of a learner's progress: `BROKERSCOPE_SETTINGS_DIR` of the
/// environment, else the platform's place for a program's own data. Created when it is first
/// written to.
QString settingsFolder();

class Settings : public QSettings {
public:
    Settings() : QSettings(settingsFolder() + QStringLiteral("/window.ini"), IniFormat) {}

    QString text(const QString& key, const QString& otherwise = {}) const {
        return value(key, otherwise).toString();
    }
};

}  // namespace brokerscope::gui
