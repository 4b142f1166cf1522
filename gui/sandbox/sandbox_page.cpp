#include "gui/sandbox/sandbox_page.h"

#include "gui/engine/literal_text.h"
#include "gui/engine/text.h"
#include "gui/widgets/prompts.h"
#include "sim/screen/sandbox/screen/controls.h"

#include <QKeyEvent>
#include <QPointer>

#include <algorithm>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;
namespace sandbox = sim::sandbox;

namespace {

/// The control that a key presses; empty: none.
std::string_view controlOf(const QKeyEvent& event) {
    const int key = event.key();
    const auto modifiers = event.modifiers() & ~Qt::KeypadModifier;
    if (modifiers == (Qt::ControlModifier | Qt::ShiftModifier))
        return key == Qt::Key_Z ? "redo" : "";
    if (modifiers == Qt::ControlModifier)
        return key == Qt::Key_Z ? "undo" : key == Qt::Key_S ? "save" : "";
    if (modifiers == Qt::ShiftModifier && key == Qt::Key_Left) return "rewind";
    if ((modifiers & ~Qt::ShiftModifier) != Qt::NoModifier) return {};

    switch (key) {
        case Qt::Key_Space: return "play";
        case Qt::Key_Left: return "back";
        case Qt::Key_Right: return "forward";
        case Qt::Key_Home: return "start";
        case Qt::Key_End: return "live";
        case Qt::Key_BracketLeft: return "slower";
        case Qt::Key_BracketRight: return "faster";
        case Qt::Key_T: return "real-time";
        case Qt::Key_Escape: return "cancel";
        default: return {};
    }
}

}  // namespace

SandboxPage::SandboxPage(Workspace& workspace, bool manual_time, QWidget* parent)
    : Canvas(u"sandbox"_s, parent), workspace_(workspace), manual_(manual_time) {
    setSource([this](sim::scene::Size size) {
        screen_.set_preferences({.reduces_motion = workspace_.reducedMotion(),
                                 .is_presenting = workspace_.presenter(),
                                 .follows_story = !manual_});
        return screen_.frame(workspace_.theme(), workspace_.language(), size);
    });
    // Records come and go, so the keyboard reaches them through the scoreboard.
    setWalks({"button:", "node:", "group:", "partition:"});
    const auto look = [this] {
        setAccessibleName(workspace_.say("Sandbox"));
        if (isVisible()) answer();
        refresh();
    };
    for (const auto signal :
         {&Workspace::languageChanged, &Workspace::themeChanged, &Workspace::presenterChanged})
        connect(&workspace_, signal, this, look);
    look();
    connectPointer();
    connect(&workspace_, &Workspace::progressed, this,
            [this](quint64 job, double, const QString& runs) {
                if (job != job_) return;
                screen_.show_search(runs.toULongLong());
                refresh();
            });
    frames_.setInterval(16);
    frames_.setTimerType(Qt::PreciseTimer);
    connect(&frames_, &QTimer::timeout, this, [this] {
        // After a stall, the cluster continues where it was.
        constexpr double frame_max = 0.1;
        advance(std::min(static_cast<double>(clock_.restart()) / 1000, frame_max));
    });
    keeping_.setSingleShot(true);
    keeping_.setInterval(1000);
    connect(&keeping_, &QTimer::timeout, this, &SandboxPage::keep);
    connect(this, &SandboxPage::changed, &keeping_, qOverload<>(&QTimer::start));
    if (!manual_) restore();
}

void SandboxPage::connectPointer() {
    connect(this, &Canvas::clicked, this, &SandboxPage::pressAt);
    connect(this, &Canvas::dropped, this, [this](const QString& entity, QPointF place) {
        if (entity == u"time"_s || placeOf(fromQt(entity)).contains(place)) pressAt(entity, place);
    });
    // The second click of a quick pair counts too: a stepper is often pressed that way.
    connect(this, &Canvas::doubleClicked, this, [this](const QString& entity) {
        if (entity.endsWith(u":+"_s) || entity.endsWith(u":-"_s) || entity == u"button:rewind"_s ||
            entity == u"button:speed"_s || entity == u"button:forward"_s ||
            entity == u"button:back"_s || entity.startsWith(u"button:send:"_s))
            press(fromQt(entity));
    });
    connect(this, &Canvas::menuWanted, this, [this](const QString& entity) {
        if (entity.startsWith(u"button:"_s) || entity == u"time"_s) return;
        if (screen_.status().is_aiming) press("button:cancel");
        press("button:other");
        press(fromQt(entity));
        if (screen_.status().is_aiming) press("button:cancel");
    });
}

void SandboxPage::setManualTime(bool manual) {
    manual_ = manual;
    if (manual) frames_.stop();
}

void SandboxPage::showEvent(QShowEvent* event) {
    clock_.start();
    if (!manual_) frames_.start();
    Canvas::showEvent(event);
}

void SandboxPage::hideEvent(QHideEvent* event) {
    frames_.stop();
    // The worker is needed for whatever is opened next.
    if (job_ != 0) press("button:dismiss");
    Canvas::hideEvent(event);
}

void SandboxPage::advance(double seconds) {
    if (screen_.advance(seconds)) refresh();
    answer();
}

void SandboxPage::seek(core::Instant time) {
    screen_.seek(time);
    while (screen_.sandbox().is_catching_up()) screen_.advance(0);
    refresh();
}

void SandboxPage::pressAt(const QString& entity, QPointF place) {
    const std::string id = fromQt(entity);
    const QRectF bounds = placeOf(id);
    press(id, bounds.isEmpty() ? 0 : (place.x() - bounds.x()) / bounds.width());
}

void SandboxPage::press(std::string_view entity, double across) {
    const auto setter = [this](void (sandbox::Screen::*set)(std::string)) {
        return [this, set](const QString& text) {
            (screen_.*set)(fromQt(text));
            refresh();
        };
    };
    switch (screen_.press(entity, across)) {
        case sandbox::Request::save:
            askWhereToSave(this, workspace_.say("Save the sandbox"), u"sandbox.yaml"_s, u"yaml"_s,
                           [this](const QString& path) { save(path); });
            break;
        case sandbox::Request::ask_for_key:
            askForText(workspace_, this, workspace_.say("Record key"),
                       workspace_.say("Key of the records that you send (empty for none):"),
                       toQt(screen_.state().key), setter(&sandbox::Screen::set_key));
            break;
        case sandbox::Request::ask_for_value:
            askForText(workspace_, this, workspace_.say("Record value"),
                       workspace_.say("Value of the records that you send (empty for a number):"),
                       toQt(screen_.state().value), setter(&sandbox::Screen::set_value));
            break;
        case sandbox::Request::search: search(); break;
        case sandbox::Request::learn: return Q_EMIT lessonWanted();
        case sandbox::Request::stop_work: workspace_.engine().cancel(std::exchange(job_, 0)); break;
        case sandbox::Request::list_problems:
            Q_EMIT problemsWanted(screen_.focus().value_or(sandbox::Focus{}));
            break;
        case sandbox::Request::choose:
            showMenu(placeOf(entity).isEmpty() ? menu_place_ : placeOf(entity).center());
            break;
        case sandbox::Request::none: break;
    }
    answer();
    // A script expects to see what its click did, without letting time pass.
    if (manual_) screen_.come_to_rest();
    Q_EMIT changed();
    refresh();
}

void SandboxPage::editSettings(const ui::Action& action) {
    screen_.edit_settings(action, workspace_.language());
    Q_EMIT changed();
    refresh();
}

bool SandboxPage::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride) {
        const auto& key = *static_cast<QKeyEvent*>(event);
        // Without a choice, a zoom or a callout to cancel, Escape leaves full screen.
        const bool is_idle = !screen_.status().can_cancel;
        if (!controlOf(key).empty() && (key.key() != Qt::Key_Escape || !is_idle)) {
            event->accept();
            return true;
        }
    }
    return Canvas::event(event);
}

void SandboxPage::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Slash) return Q_EMIT searchWanted();
    const std::string_view control = controlOf(*event);
    if (control.empty()) return Canvas::keyPressEvent(event);

    press("button:" + std::string(control));
}

void SandboxPage::search() {
    workspace_.engine().cancel(job_);
    job_ = workspace_.engine().post(
        [setup = screen_.sandbox().deployment().setup()](const JobControl& control) {
            return sandbox::break_it(setup, [&](std::uint64_t done, std::uint64_t total) {
                control.report(static_cast<double>(done) / static_cast<double>(total),
                               QString::number(done));
                return control.goOn();
            });
        },
        [page = QPointer(this)](sandbox::BreakResult result) {
            if (page.isNull()) return;
            page->job_ = 0;
            page->screen_.end_search(std::move(result));
            Q_EMIT page->changed();
            page->refresh();
        });
}

void SandboxPage::answer() {
    const auto inquiry = screen_.take_inquiry(workspace_.language());
    if (!inquiry) return;
    workspace_.engine().cancel(job_);
    job_ = workspace_.engine().post(
        [inquiry = *inquiry](const JobControl& control) {
            return sandbox::answer_to(inquiry, control.asker());
        },
        [page = QPointer(this), inquiry = *inquiry](sim::Diagnosis found) {
            if (page.isNull()) return;
            page->job_ = 0;
            page->screen_.show_answer(inquiry, std::move(found));
            page->refresh();
        });
}

void SandboxPage::showMenu(QPointF place) {
    menu_place_ = place;
    QMenu* menu = makePopup(this);
    for (const sandbox::Menu::Entry& entry : screen_.menu(workspace_.language()).entries)
        menu->addAction(literalMenuText(toQt(entry.text)), this,
                        [this, entity = entry.entity] { press(entity); });
    menu->popup(mapToGlobal(place.toPoint()));
}

}  // namespace brokerscope::gui
