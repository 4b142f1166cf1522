#include "gui/engine/system_motion.h"

#include <QProcess>
#include <QSettings>
#include <QStandardPaths>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

QVariant desktopSetting(const QString& file, const QString& key) {
    const QString path = QStandardPaths::locate(QStandardPaths::GenericConfigLocation, file);
    return path.isEmpty() ? QVariant() : QSettings(path, QSettings::IniFormat).value(key);
}

bool gnomeDisablesAnimations() {
    // It answers in a few milliseconds. A hung one must not hold up the start.
    constexpr int milliseconds_max = 500;
    QProcess gsettings;
    gsettings.start(u"gsettings"_s,
                    {u"get"_s, u"org.gnome.desktop.interface"_s, u"enable-animations"_s});
    return gsettings.waitForFinished(milliseconds_max) &&
           gsettings.readAllStandardOutput().trimmed() == "false";
}

}  // namespace

bool systemReducesMotion() {
    const QString desktop = qEnvironmentVariable("XDG_CURRENT_DESKTOP");
    if (desktop.isEmpty()) return false;
    if (desktop.contains(u"KDE"_s)) {
        // "Animation speed: Instant"
        const QVariant factor = desktopSetting(u"kdeglobals"_s, u"KDE/AnimationDurationFactor"_s);
        return factor.isValid() && factor.toDouble() == 0;
    }
    const QVariant gtk =
        desktopSetting(u"gtk-3.0/settings.ini"_s, u"Settings/gtk-enable-animations"_s);
    return (gtk.isValid() && !gtk.toBool()) || gnomeDisablesAnimations();
}

}  // namespace brokerscope::gui
