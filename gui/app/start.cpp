#include "gui/app/start.h"

#include "gui/app/bench.h"
#include "gui/app/main_window.h"
#include "gui/app/opener.h"
#include "gui/app/script.h"
#include "gui/app/ui_dump.h"
#include "gui/engine/save_file.h"
#include "gui/engine/text.h"
#include "gui/panels/dialogs.h"
#include "gui/panels/results/problems_panel.h"

#include <QApplication>
#include <QCursor>
#include <QFile>
#include <QLocale>
#include <QScreen>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {
constexpr QSize size_default{1280, 800};
}

Start::Start(MainWindow& window, Options options) : window_(window), options_(std::move(options)) {}

void Start::look() {
    Workspace& workspace = window_.workspace();
    const Settings& settings = workspace.settings();
    const bool alone = options_.headless();
    // A picture or a test is the same on every machine: what a person chose is not looked at.
    QString language = alone ? u"en"_s : settings.text(u"language"_s, QLocale::system().name());
    QString theme = alone ? u"light"_s : settings.text(u"theme"_s, u"light"_s);
    if (!options_.language.isEmpty()) language = options_.language;
    if (!options_.theme.isEmpty()) theme = options_.theme;
    workspace.setLanguage(fromQt(language), Workspace::Keeps::for_now);
    workspace.setTheme(fromQt(theme), Workspace::Keeps::for_now);
    window_.resize(options_.size.value_or(size_default));
    if (!alone && !options_.size &&
        !window_.restoreGeometry(settings.value(u"geometry"_s).toByteArray())) {
        // Also on a small screen all of it is there, the frame that its title needs included.
        constexpr QSize frame{8, 40};
        window_.resize(window_.size().boundedTo(window_.screen()->availableSize() - frame));
    }
    if (options_.presenter) workspace.setPresenter(true);
    if (!alone) return;
    QApplication::setCursorFlashTime(0);
    QCursor::setPos(window_.mapToGlobal(QPoint(-64, -64)));
    for (const Qt::UIEffect effect : {Qt::UI_AnimateMenu, Qt::UI_FadeMenu, Qt::UI_AnimateCombo,
                                      Qt::UI_AnimateTooltip, Qt::UI_FadeTooltip})
        QApplication::setEffectEnabled(effect, false);
    window_.panels().setManualTime(true);
}

void Start::begin() {
    look();
    Workspace& workspace = window_.workspace();
    connect(&workspace, &Workspace::failed, this, [this](const QString& why) { failure_ = why; });
    connect(&workspace, &Workspace::opened, this, &Start::standAt);
    if (options_.bench > 0) benchFirstPicture(window_);
    if (!options_.course.isEmpty())
        window_.opening().useLessonsOf(options_.course);
    else if (!options_.headless())
        window_.menus().useRememberedLessons();
    if (options_.presenter && !options_.size && !options_.headless())
        window_.showFullScreen();
    else
        window_.show();
    window_.activateWindow();
    if (!options_.headless()) window_.navigation().noteRecent(options_.what);
    if (!options_.lesson.isEmpty())
        window_.opening().openLesson(options_.lesson);
    else if (options_.what.isEmpty())
        showFirstScreen();
    else if (ui::opens_as_trace(fromQt(options_.what)))
        openTrace(workspace, options_.what);
    else if (!options_.at.isEmpty() || !options_.variant.isEmpty() ||
             !window_.opening().openSandbox(options_.what))
        window_.opening().openScenario(options_.what, options_.variant);
}

void Start::showFirstScreen() {
    window_.navigation().showSandbox();
    if (!options_.headless()) window_.opening().openKeptContinuation();
}

void Start::standAt() {
    if (stood_ || options_.at.isEmpty()) return;
    stood_ = true;
    window_.problems().stayHere();
    const std::optional<Place> place = parsePlace(options_.at);
    if (!place || !goTo(window_.workspace(), *place))
        failure_ = u"--at must be a time such as 3.2s or an event such as #1234"_s;
}

QString Start::runHeadless() {
    Script script(window_);
    QString why = script.step(u"wait idle"_s);
    if (!failure_.isEmpty()) return failure_;
    if (!options_.script.isEmpty()) {
        QFile file(options_.script);
        if (!file.open(QIODevice::ReadOnly))
            return u"cannot read the script %1"_s.arg(options_.script);
        why = script.run(QString::fromUtf8(file.readAll()), options_.script);
    }
    if (why.isEmpty() && options_.bench > 0) bench(window_, options_.bench);
    // Also after a line that failed: they show where it stood.
    script.step(u"wait idle"_s);
    const auto finish = [&](const SaveResult& saved) {
        if (why.isEmpty() && !saved) why = saved.error();
    };
    const std::string& language = window_.workspace().language();
    if (!options_.shot.isEmpty())
        finish(saveImage(options_.shot, pictureOf(window_, options_.scale), language));
    if (!options_.ui_dump.isEmpty())
        finish(saveFile(options_.ui_dump, uiDump(window_), FileKind::output, language));
    return why;
}

}  // namespace brokerscope::gui
