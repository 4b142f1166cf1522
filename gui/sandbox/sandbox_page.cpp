#include "gui/sandbox/sandbox_page.h"

#include "gui/engine/literal_text.h"
#include "gui/engine/text.h"
#include "gui/page/block_widgets.h"
#include "gui/panels/timeline_panel.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"

#include <QBoxLayout>
#include <QPointer>
#include <QScrollArea>

#include <algorithm>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;
namespace sandbox = sim::sandbox;

SandboxPage::SandboxPage(Workspace& workspace, Commands& commands, bool manual_time,
                         QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      stage_(new Canvas(u"sandbox"_s, this)),
      manual_(manual_time) {
    layOut(commands);
    const auto look = [this] {
        stage_->setAccessibleName(workspace_.say("Sandbox"));
        bar_->canvas().setAccessibleName(workspace_.say("Timeline"));
        if (isVisible()) answer();
        refresh();
    };
    for (const auto signal : {&Workspace::languageChanged, &Workspace::themeChanged})
        connect(&workspace_, signal, this, look);
    look();
    connectPointer();
    connect(&workspace_, &Workspace::progressed, this,
            [this](quint64 job, double, const QString& runs) {
                if (job != job_) return;
                controls_.show_search(runs.toULongLong());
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
    if (!manual_) restore();
}

void SandboxPage::layOut(Commands& commands) {
    stage_->setMinimumSize(240, 30 * grid);
    stage_->setSource([this](sim::scene::Size size) {
        controls_.set_preferences(
            {.reduces_motion = workspace_.reducedMotion(), .follows_story = !manual_});
        return controls_.picture({workspace_.theme(), workspace_.language(), size}, true);
    });
    // Records come and go, so the keyboard reaches them through the scoreboard.
    stage_->setWalks({"button:", "node:", "group:", "partition:"});
    setFocusProxy(stage_);
    bar_ = new TimelinePanel(workspace_, commands, this);
    bar_->showInstead([this] { return controls_.transport(workspace_.language()); },
                      [this](std::string_view entity, double across) { press(entity, across); });
    const auto page = [this](PageLook look, auto describe, const SimplePage::Perform& perform) {
        return new SimplePage(
            workspace_, this, look,
            [this, describe] { return (controls_.*describe)(workspace_.language()); }, perform);
    };
    const auto use = [this](const ui::Action& action) { press(action.value); };
    callout_ = page(PageLook::callout, &sandbox::Controls::callout, use);
    buttons_ = page(PageLook::controls, &sandbox::Controls::page, use);
    settings_ = page(PageLook::form, &sandbox::Controls::settings_page, [this](const auto& action) {
        if (action.verb == ui::Verb::edit_text) return Q_EMIT textWanted();
        controls_.edit_settings(action, workspace_.language());
        onChanged();
    });
    for (PageView* strip : {callout_, buttons_}) strip->setHighAsItsPage();
    // The stage must not move when a callout comes or goes.
    callout_->setMinimumHeight(8 * grid);
    connect(stage_, &Canvas::repainted, this, [this] {
        const auto direction =
            stage_->width() < 100 * grid ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight;
        if (const QWidget* line = callout_->widgetOf(u"calloutLine"_s))
            static_cast<QBoxLayout*>(line->layout())->setDirection(direction);
    });
    settings_->setMinimumWidth(55 * grid);
    settings_->setObjectName(u"sandboxSettings"_s);
    settings_->hide();
    auto* main = new QWidget;
    auto* rows = new QVBoxLayout(main);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    rows->addWidget(stage_, 1);
    for (QWidget* part : std::initializer_list<QWidget*>{callout_, bar_, buttons_})
        rows->addWidget(part);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(0);
    row->addWidget(settings_, 2);
    // In a low window it scrolls, so that more controls do not take the stage away.
    row->addWidget(scrolled(main, this), 5);
}

void SandboxPage::refresh() {
    stage_->refresh();
    bar_->canvas().refresh();
    for (PageView* strip : {callout_, buttons_}) strip->refresh();
}

void SandboxPage::onChanged() {
    if (const auto earlier = controls_.take_replaced(); earlier && !manual_)
        Q_EMIT replaced(saved_text(*earlier));
    keeping_.start();
    Q_EMIT changed();
    // The callout depends on what the stage has had room for.
    stage_->refresh();
    stage_->list();
    refresh();
    settings_->refresh();
}

void SandboxPage::toggleSettings() {
    settings_->setVisible(!showsSettings());
    (showsSettings() ? settings_->widgetOf(u"settingFilter"_s) : stage_)->setFocus();
}

void SandboxPage::connectPointer() {
    connect(stage_, &Canvas::clicked, this, [this](const QString& one) { press(fromQt(one)); });
    connect(stage_, &Canvas::dropped, this, [this](const QString& entity, QPointF place) {
        if (stage_->placeOf(fromQt(entity)).contains(place)) press(fromQt(entity));
    });
    // The second click of a quick pair sends a record too.
    connect(stage_, &Canvas::doubleClicked, this, [this](const QString& entity) {
        if (entity.startsWith(u"button:send:"_s)) press(fromQt(entity));
    });
    connect(stage_, &Canvas::menuWanted, this, [this](const QString& entity) {
        if (entity.startsWith(u"button:"_s)) return;
        if (controls_.status().is_aiming) press("button:cancel");
        press("button:other");
        press(fromQt(entity));
        if (controls_.status().is_aiming) press("button:cancel");
    });
}

void SandboxPage::setManualTime(bool manual) {
    manual_ = manual;
    if (manual) frames_.stop();
}

void SandboxPage::showEvent(QShowEvent* event) {
    clock_.start();
    if (!manual_) frames_.start();
    QWidget::showEvent(event);
}

void SandboxPage::hideEvent(QHideEvent* event) {
    frames_.stop();
    // The worker is needed for whatever is opened next.
    if (job_ != 0) press("button:dismiss");
    QWidget::hideEvent(event);
}

void SandboxPage::advance(double seconds) {
    if (controls_.advance(seconds)) refresh();
    answer();
}

void SandboxPage::seek(core::Instant time) {
    controls_.seek(time);
    while (controls_.sandbox().is_catching_up()) controls_.advance(0);
    refresh();
}

void SandboxPage::press(std::string_view entity, double across) {
    const auto setter = [this](void (sandbox::Controls::*set)(std::string), const QString& name) {
        return [this, set, name](const QString& text) {
            (controls_.*set)(fromQt(text));
            if (!manual_) workspace_.settings().setValue(name, text);
            refresh();
        };
    };
    switch (controls_.press(entity, across)) {
        case sandbox::Request::save:
            askWhereToSave(this, workspace_.say("Save the sandbox"), u"sandbox.yaml"_s, u"yaml"_s,
                           [this](const QString& path) { save(path); });
            break;
        case sandbox::Request::ask_for_key:
            askForText(workspace_, this, workspace_.say("Record key"),
                       workspace_.say("Key of the records that you send (empty for none):"),
                       toQt(controls_.state().key),
                       setter(&sandbox::Controls::set_key, u"sandbox/key"_s));
            break;
        case sandbox::Request::ask_for_value:
            askForText(workspace_, this, workspace_.say("Record value"),
                       workspace_.say("Value of the records that you send (empty for a number):"),
                       toQt(controls_.state().value),
                       setter(&sandbox::Controls::set_value, u"sandbox/value"_s));
            break;
        case sandbox::Request::search: search(); break;
        case sandbox::Request::learn: return Q_EMIT lessonWanted();
        case sandbox::Request::stop_work: workspace_.engine().cancel(std::exchange(job_, 0)); break;
        case sandbox::Request::explain:
            Q_EMIT explanationWanted(controls_.focus().value_or(sandbox::Focus{}));
            break;
        case sandbox::Request::choose:
            if (const auto* shown = std::get_if<sandbox::ShownNode>(&controls_.state().subject))
                showMenu(stage_->placeOf("node:" + shown->node).center());
            break;
        case sandbox::Request::none: break;
    }
    if (controls_.status().waits_on_stage)
        findChild<QScrollArea*>(QString(), Qt::FindDirectChildrenOnly)->ensureVisible(0, 0);
    answer();
    // A script expects to see what its click did, without letting time pass.
    if (manual_) controls_.come_to_rest();
    onChanged();
}

void SandboxPage::search() {
    workspace_.engine().cancel(job_);
    job_ = workspace_.engine().post(
        [setup = controls_.sandbox().deployment().setup()](const JobControl& control) {
            return sandbox::break_it(setup, [&](std::uint64_t done, std::uint64_t total) {
                control.report(static_cast<double>(done) / static_cast<double>(total),
                               QString::number(done));
                return control.goOn();
            });
        },
        [page = QPointer(this)](sandbox::BreakResult result) {
            if (page.isNull()) return;
            page->job_ = 0;
            page->controls_.end_search(std::move(result));
            page->onChanged();
        });
}

void SandboxPage::answer() {
    const auto inquiry = controls_.take_inquiry(workspace_.language());
    if (!inquiry) return;
    workspace_.engine().cancel(job_);
    job_ = workspace_.engine().post(
        [inquiry = *inquiry](const JobControl& control) {
            return sandbox::answer_to(inquiry, control.asker());
        },
        [page = QPointer(this), inquiry = *inquiry](sim::Diagnosis found) {
            if (page.isNull()) return;
            page->job_ = 0;
            page->controls_.show_answer(inquiry, std::move(found));
            page->refresh();
        });
}

void SandboxPage::showMenu(QPointF place) {
    QMenu* menu = makePopup(this);
    for (const sandbox::Menu::Entry& entry : controls_.menu(workspace_.language()).entries)
        menu->addAction(literalMenuText(toQt(entry.text)), this,
                        [this, entity = entry.entity] { press(entity); });
    menu->popup(stage_->mapToGlobal(place.toPoint()));
}

}  // namespace brokerscope::gui
