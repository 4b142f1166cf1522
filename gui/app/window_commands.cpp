// The window's own commands.

#include "gui/app/main_window.h"
#include "gui/app/script.h"
#include "gui/engine/truncated.h"
#include "gui/export/export_dialog.h"
#include "gui/export/film_dialog.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/dialogs.h"
#include "gui/panels/results/details_panel.h"
#include "gui/panels/serve_bar.h"
#include "gui/sandbox/sandbox_page.h"
#include "gui/widgets/style.h"
#include "sim/screen/results/guarantees_page.h"

#include <QApplication>
#include <QLineEdit>
#include <QTabWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;
using Keys = QList<QKeySequence>;

namespace {

/// Each in its own language, so that a reader finds the command whichever one is shown.
Translatable languageNames() {
    static const std::string names = [] {
        std::string all;
        for (const std::string_view language : sim::languages())
            all.append(all.empty() ? "" : " / ").append(sim::name_of_language(language));
        return all;
    }();
    return Translatable({}, names);
}

When pressing(const char* control, When when) {
    when.in_sandbox = control;
    return when;
}

}  // namespace

void MainWindow::add(CommandGroup group, const QString& id, Translatable name, Keys keys,
                     std::function<void()> run, When when) {
    if (when.needs_trace) {
        run = [this, in_run = std::move(run)] {
            if (sandbox() == nullptr) return in_run();
            // A panel that was open in another run must not be toggled off.
            side_->hide();
            bottom_->hide();
            asDocument(in_run);
        };
        when.enabled = [this, in_run = std::move(when.enabled)] {
            return sandbox() != nullptr || in_run();
        };
    }
    if (when.in_sandbox != nullptr) {
        run = [this, control = std::string("button:") + when.in_sandbox, in_run = std::move(run)] {
            sandbox() != nullptr ? sandbox()->press(control) : in_run();
        };
        when.enabled = [this, in_run = std::move(when.enabled)] {
            return sandbox() != nullptr || in_run();
        };
    }
    commands_.add({.id = id,
                   .name = name,
                   .keys = std::move(keys),
                   .group = group,
                   .run = std::move(run),
                   .enabled = std::move(when.enabled),
                   .checked = std::move(when.checked),
                   .line_before = when.line_before});
}

void MainWindow::addRunCommands() {
    const When any{.enabled = [this] { return open(); }};
    const When behind_start{
        .enabled = [this] { return open() && !workspace_.playback()->at_start(); }};
    const When before_end{.enabled = [this] { return open() && !workspace_.playback()->at_end(); }};
    const When selected{.enabled = [this] { return open() && !workspace_.selected().empty(); }};
    const When record{.enabled = [this] {
        return open() && !workspace_.recordOf(workspace_.selected()).empty();
    }};
    const auto moving = [this](bool (sim::Playhead::*way)()) {
        return [this, way] { (workspace_.playback()->*way)(); };
    };
    const auto of_selection = [this](bool (Playback::*way)(std::string_view)) {
        return [this, way] { (workspace_.playback()->*way)(workspace_.selected()); };
    };
    const auto run = CommandGroup::run;
    const auto toggle = [this] {
        if (!lesson_->press(LessonKey::space)) workspace_.playback()->toggle();
    };
    add(run, u"play"_s, msg("Play or pause"), {Qt::Key_Space}, toggle, pressing("play", any));
    add(run, u"on"_s, msg("Step forward"), {Qt::Key_Right}, moving(&Playback::step_forward),
        pressing("forward", before_end));
    add(run, u"back"_s, msg("Step back"), {Qt::Key_Left}, moving(&Playback::step_back),
        pressing("back", behind_start));
    add(run, u"start"_s, msg("Go to start"), {Qt::Key_Home}, moving(&Playback::to_start),
        pressing("start", behind_start));
    add(run, u"end"_s, msg("Go to end"), {Qt::Key_End}, moving(&Playback::to_end),
        pressing("live", before_end));
    const auto go_to = [this] {
        auto* dialog = new GoToDialog(workspace_, this);
        connect(dialog, &GoToDialog::thingWanted, world_, &WorldPanel::goTo);
        dialog->open();
    };
    add(run, u"goto"_s, msg("Go to time, event or object…"), {Qt::Key_G}, go_to, any);
    add(run, u"nextOf"_s, msg("Next event for selection"), {Qt::SHIFT | Qt::Key_Right},
        of_selection(&Playback::nextOf), selected);
    add(run, u"previousOf"_s, msg("Previous event for selection"), {Qt::SHIFT | Qt::Key_Left},
        of_selection(&Playback::previousOf), pressing("rewind", selected));
    add(run, u"cause"_s, msg("Go to cause"), {Qt::CTRL | Qt::Key_Left}, moving(&Playback::to_cause),
        behind_start);
    add(run, u"effect"_s, msg("Go to effect"), {Qt::CTRL | Qt::Key_Right},
        moving(&Playback::to_effect), before_end);
    const auto follow = [this] {
        workspace_.follow(workspace_.recordOf(workspace_.selected()));
        showSide(Side::inspector);
    };
    add(run, u"serve"_s, msg("Serve real clients"), {Qt::CTRL | Qt::Key_K},
        [this] { serve_->toggle(); },
        {.enabled = [this] { return serve_->serving() || (open() && !lesson_->active()); },
         .checked = [this] { return serve_->serving(); },
         .line_before = true});
    add(run, u"follow"_s, msg("Follow selected record"), {Qt::Key_F}, follow, record);
}

void MainWindow::addPaceCommands() {
    const std::function<bool()> is_open = [this] { return open(); };
    const auto run = CommandGroup::run;
    add(
        run, u"slower"_s, msg("Slower"), {Qt::Key_BracketLeft},
        [this] { workspace_.playback()->slower(); },
        pressing("slower", {.enabled = is_open, .line_before = true}));
    add(
        run, u"faster"_s, msg("Faster"), {Qt::Key_BracketRight},
        [this] { workspace_.playback()->faster(); }, pressing("faster", {.enabled = is_open}));
    add(run, u"pace"_s, msg("Normal speed"), {Qt::Key_Backslash},
        [this] { workspace_.playback()->default_speed(); }, {.enabled = is_open});
    const auto express = [this] {
        workspace_.playback()->set_express(!workspace_.playback()->express());
    };
    add(run, u"express"_s, msg("Fast-forward"), {Qt::Key_E}, express,
        {.enabled = is_open,
         .checked = [this] { return open() && workspace_.playback()->express(); }});
    add(
        run, u"realTime"_s, msg("Play in real time"), {Qt::Key_T},
        [this] { workspace_.playback()->set_real_time(!workspace_.playback()->real_time()); },
        pressing("real-time", {.enabled = is_open, .checked = [this] {
                                   return sandbox() != nullptr
                                              ? sandbox()->controls().state().is_real_time
                                              : open() && workspace_.playback()->real_time();
                               }}));
    add(CommandGroup::act, u"undo"_s, msg("Undo"), {Qt::CTRL | Qt::Key_Z},
        [this] { sandbox() != nullptr ? sandbox()->press("button:undo") : workspace_.undo(); },
        {.enabled = [this] {
            return sandbox() != nullptr ? sandbox()->controls().status().can_undo
                                        : workspace_.canUndo();
        }});
    add(CommandGroup::act, u"redo"_s, msg("Redo"), {Qt::CTRL | Qt::SHIFT | Qt::Key_Z},
        [this] { sandbox() != nullptr ? sandbox()->press("button:redo") : workspace_.redo(); },
        {.enabled = [this] {
            return sandbox() != nullptr ? sandbox()->controls().status().can_redo
                                        : workspace_.canRedo();
        }});
}

void MainWindow::addViewCommands() {
    const std::function<bool()> is_open = [this] { return open(); };
    const auto view = CommandGroup::view;
    const auto shows = [&](const QString& id, Translatable name, Qt::Key key,
                           WorldPanel::Shows which) {
        add(view, id, name, {QKeySequence(Qt::Key_V, key)},
            [this, which] {
                world_->setShows(which);
                focusPicture();
            },
            {.enabled = is_open,
             .checked = [this, which] { return world_->shows() == which; },
             .needs_trace = true});
    };
    shows(u"viewStage"_s, msg("Stage"), Qt::Key_C, WorldPanel::Shows::stage);
    add(view, u"viewLogs"_s, msg("Replicas and offsets"),
        {QKeySequence(Qt::Key_V, Qt::Key_L), QKeySequence(Qt::Key_V, Qt::Key_B)},
        [this] {
            workspace_.viewer().show_replicas(*workspace_.playback());
            world_->refresh();
        },
        {.enabled = is_open, .needs_trace = true});
    shows(u"viewSpaceTime"_s, msg("Space-time diagram"), Qt::Key_S, WorldPanel::Shows::space_time);
    shows(u"viewLoad"_s, msg("Throughput and lag"), Qt::Key_M, WorldPanel::Shows::load);
    shows(u"viewOwnership"_s, msg("Partition ownership"), Qt::Key_O, WorldPanel::Shows::ownership);
    shows(u"viewDisk"_s, msg("Broker disk"), Qt::Key_D, WorldPanel::Shows::disk);
    add(view, u"findOnDisk"_s, msg("Find offset or timestamp on disk…"), {Qt::CTRL | Qt::Key_F},
        [this] { world_->askWhatToFind(); },
        {.enabled = [this] { return open() && world_->shows() == WorldPanel::Shows::disk; }});
    addPanelCommands();
}

void MainWindow::addPanelCommands() {
    const std::function<bool()> is_open = [this] { return open(); };
    const auto view = CommandGroup::view;
    const auto side = [&](const QString& id, Translatable name, Qt::Key key, Side which) {
        add(view, id, name, {QKeySequence(Qt::Key_V, key)},
            [this, which] { showSide(which, !sideShown(which)); },
            {.enabled = is_open,
             .checked = [this, which] { return sideShown(which); },
             .line_before = which == Side::problems,
             .needs_trace = true});
    };
    side(u"viewProblems"_s, msg("Problems"), Qt::Key_R, Side::problems);
    side(u"viewInspector"_s, msg("Inspector"), Qt::Key_I, Side::inspector);
    const auto bottom = [&](const QString& id, Translatable name, Qt::Key key, Bottom which) {
        add(view, id, name, {QKeySequence(Qt::Key_V, key)},
            [this, which] { showBottom(which, !bottomShown(which)); },
            {.enabled = is_open,
             .checked = [this, which] { return bottomShown(which); },
             .needs_trace = true});
    };
    bottom(u"viewEvents"_s, msg("Events"), Qt::Key_E, Bottom::events);
    const auto report = [this] {
        details_->showReport();
        showBottom(Bottom::details);
    };
    add(view, u"viewReport"_s, msg("Report"), {QKeySequence(Qt::Key_V, Qt::Key_V)}, report,
        {.enabled = is_open, .needs_trace = true});
    bottom(u"viewBytes"_s, msg("Batch bytes"), Qt::Key_Y, Bottom::bytes);
    const auto promises = [this] {
        const auto describe = [this] {
            return workspace_.isOpen()
                       ? ui::guarantees_page(workspace_.recording(), showsResults(workspace_),
                                             workspace_.speech())
                       : ui::Block{};
        };
        showInDialog(workspace_, this, u"promisesPage"_s, {100 * grid, 62 * grid}, describe,
                     [this](const ui::Action& action) {
                         findChild<QWidget*>(u"promisesPage"_s)->close();
                         openScenario(toQt(action.value), {});
                     });
    };
    // During a lesson it would answer questions.
    add(view, u"promises"_s, msg("Guarantees…"), {QKeySequence(Qt::Key_V, Qt::Key_P)}, promises,
        {.enabled = [this] { return open() && (!lesson_->active() || workspace_.revealsAll()); },
         .needs_trace = true});
    const auto search = [this] {
        if (sandbox() != nullptr) return showStartPage();
        showBottom(Bottom::events);
        auto* filter = bottom_->currentWidget()->findChild<QLineEdit*>();
        filter->setFocus(Qt::ShortcutFocusReason);
        filter->selectAll();
    };
    add(view, u"filter"_s, msg("Filter events"), {Qt::Key_Slash}, search,
        {.enabled = [this] { return open() || sandbox() != nullptr; }});
    add(view, u"reveal"_s, msg("Reveal results"), {Qt::CTRL | Qt::Key_R}, [this] { revealAll(); },
        {.enabled = [this] { return open() && !workspace_.revealsAll(); }, .line_before = true});
}

void MainWindow::addLookCommands() {
    const auto view = CommandGroup::view;
    add(view, u"presenter"_s, msg("Presenter mode"), {Qt::Key_P},
        [this] { workspace_.setPresenter(!workspace_.presenter()); },
        {.checked = [this] { return workspace_.presenter(); }});
    add(view, u"present"_s, msg("Present from here"), {Qt::Key_F5},
        [this] {
            if (workspace_.presenter()) return workspace_.setPresenter(false);
            // A class sees all of the screen; a script has a size of its own.
            if (!manual_ && !isFullScreen()) showMaximized();
            workspace_.setPresenter(true);
        },
        {.enabled = [this] { return open(); }});
    add(view, u"fullscreen"_s, msg("Full screen"), {Qt::Key_F11},
        [this] { setWindowState(windowState() ^ Qt::WindowFullScreen); },
        {.checked = [this] { return isFullScreen(); }});
    add(view, u"blank"_s, msg("Black screen"), {Qt::Key_B, Qt::Key_Period},
        [this] { setBlank(true); }, {.enabled = [this] { return open(); }});
    const auto theme = [&](const QString& id, Translatable name, const std::string& which) {
        add(view, id, name, {}, [this, which] { workspace_.setTheme(which); },
            {.checked = [this, which] { return workspace_.theme().name == which; },
             .line_before = which == "light"});
    };
    theme(u"themeLight"_s, msg("Light"), "light");
    theme(u"themeDark"_s, msg("Dark"), "dark");
    theme(u"themeProjector"_s, msg("Projector"), "projector");
    add(view, u"language"_s, languageNames(), {Qt::CTRL | Qt::Key_L},
        [this] { workspace_.setLanguage(std::string(sim::next_language(workspace_.language()))); },
        {.line_before = true});
    add(view, u"reducedMotion"_s, msg("Reduce motion"), {},
        [this] { workspace_.setReducedMotion(!workspace_.reducedMotion()); },
        {.checked = [this] { return workspace_.reducedMotion(); }});
    add(view, u"escape"_s, msg("Close panel or mode"), {Qt::Key_Escape}, [this] { escape(); });
}

void MainWindow::addFileCommands() {
    const auto file = CommandGroup::file;
    const auto help = CommandGroup::help;

    add(file, u"open"_s, msg("Open…"), {Qt::CTRL | Qt::Key_O}, [this] { openFile(); });
    const auto save_as = [this](bool web_page) {
        auto* dialog = new ExportDialog(
            workspace_, *world_,
            {.whole = [this](double scale) { return pictureOf(*this, scale); },
             .page = page(),
             .title = openTitle(),
             .sandbox =
                 sandbox() != nullptr ? std::optional(sandbox()->stage().list()) : std::nullopt},
            web_page, this);
        dialog->open();
    };
    add(file, u"export"_s, msg("Export image…"), {Qt::CTRL | Qt::Key_E},
        [this, save_as] { lesson_->askToReveal([save_as] { save_as(false); }); },
        {.enabled = [this] { return open() || sandbox() != nullptr; }});
    add(file, u"webPage"_s, msg("Export web page…"), {Qt::CTRL | Qt::SHIFT | Qt::Key_E},
        [this, save_as] { lesson_->askToReveal([save_as] { save_as(true); }); },
        // The page would present a truncated trace as a complete run.
        {.enabled = [this] {
            return sandbox() != nullptr || (open() && !ui::is_truncated(workspace_.recording()));
        }});
    const auto film = [this] { (new FilmDialog(workspace_, *world_, openTitle(), this))->open(); };
    add(file, u"film"_s, msg("Export video…"), {}, [this, film] { lesson_->askToReveal(film); },
        {.enabled = [this] { return open(); }, .needs_trace = true});
    add(help, u"palette"_s, msg("Command palette…"), {Qt::CTRL | Qt::SHIFT | Qt::Key_P},
        [this] { showCommandPalette(workspace_, commands_, this); });
    add(help, u"help"_s, msg("Help"), {Qt::Key_Question, Qt::Key_F1},
        [this] { showHelp(workspace_, commands_, this); });
}

/// Each menu then fits a low screen.
void MainWindow::nestMenus() {
    commands_.nest(msg("Pages"), {"doors", "sandbox", "door-course", "door-library", "door-audit"});
    commands_.nest(msg("Export"), {"export", "webPage", "film"});
    commands_.nest(msg("Class"), {"ownLessons", "noOwnLessons", "studentId", "saveAnswers"});
    commands_.nest(msg("Go to"),
                   {"start", "end", "goto", "nextOf", "previousOf", "cause", "effect"});
    commands_.nest(msg("Speed"), {"slower", "faster", "pace", "express", "realTime"});
    commands_.nest(msg("Lesson"), {"beginLesson", "stopHere", "goOn", "goBack", "hint",
                                   "impossible", "leaveLesson"});
    commands_.nest(msg("a menu", "Picture"), {"viewStage", "viewLogs", "viewSpaceTime", "viewLoad",
                                              "viewOwnership", "viewDisk", "findOnDisk"});
    commands_.nest(msg("Panels"), {"viewProblems", "viewInspector", "viewEvents", "viewReport",
                                   "viewBytes", "viewTracks", "filter"});
    commands_.nest(msg("Present"), {"presenter", "present", "fullscreen", "blank", "notes"});
    commands_.nest(msg("Appearance"),
                   {"themeLight", "themeDark", "themeProjector", "language", "reducedMotion"});
}

/// Below all others of its menu.
void MainWindow::addQuitCommand() {
    add(CommandGroup::file, u"quit"_s, msg("Quit"), {Qt::CTRL | Qt::Key_Q}, [this] { close(); },
        {.line_before = true});
}

}  // namespace brokerscope::gui
