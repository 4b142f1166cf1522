#include "gui/app/menus.h"

#include "gui/app/script.h"
#include "gui/app/sharing.h"
#include "gui/editor/edit_panel.h"
#include "gui/editor/editing.h"
#include "gui/engine/save_file.h"
#include "gui/engine/text.h"
#include "gui/engine/truncated.h"
#include "gui/export/export_dialog.h"
#include "gui/export/film_dialog.h"
#include "gui/home/start_page.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/acting.h"
#include "gui/panels/dialogs.h"
#include "gui/panels/results/details_panel.h"
#include "gui/panels/serve_bar.h"
#include "gui/panels/top_bar.h"
#include "gui/sandbox/sandbox_page.h"
#include "gui/sandbox/share_dialog.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"
#include "sim/lessons/model/find_stop.h"
#include "sim/screen/results/guarantees_page.h"
#include "sim/session/sandbox_run.h"

#include <QApplication>
#include <QClipboard>
#include <QFile>
#include <QFileInfo>
#include <QLineEdit>
#include <QTabWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;
using Keys = QList<QKeySequence>;

namespace {

const QString own_key = u"lessons/own"_s;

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

void Menus::add(CommandGroup group, const QString& id, Translatable name, Keys keys,
                std::function<void()> run, When when) {
    if (when.needs_trace) {
        run = [this, in_run = std::move(run)] {
            if (panels_.sandbox() == nullptr) return in_run();
            // A panel that was open in another run must not be toggled off.
            panels_.side->hide();
            panels_.bottom->hide();
            opening_.asDocument(in_run);
        };
        when.enabled = [this, in_run = std::move(when.enabled)] {
            return panels_.sandbox() != nullptr || in_run();
        };
    }
    if (when.in_sandbox != nullptr) {
        run = [this, control = std::string("button:") + when.in_sandbox, in_run = std::move(run)] {
            panels_.sandbox() != nullptr ? panels_.sandbox()->press(control) : in_run();
        };
        when.enabled = [this, in_run = std::move(when.enabled)] {
            return panels_.sandbox() != nullptr || in_run();
        };
    }
    panels_.commands.add({.id = id,
                          .name = name,
                          .keys = std::move(keys),
                          .group = group,
                          .run = std::move(run),
                          .enabled = std::move(when.enabled),
                          .checked = std::move(when.checked),
                          .line_before = when.line_before});
}

void Menus::addFirstCommands() {
    addPageCommands();
    addFileCommands();
    addRunCommands();
    addPaceCommands();
    addViewCommands();
    addLookCommands();
    addOwnCommands();
}

void Menus::addLastCommands() {
    add(CommandGroup::file, u"quit"_s, msg("Quit"), {Qt::CTRL | Qt::Key_Q},
        [this] { panels_.window.close(); }, {.line_before = true});
    // Nested, so that each menu fits a low screen.
    panels_.commands.nest(msg("Pages"),
                          {"doors", "sandbox", "door-course", "door-library", "door-audit"});
    panels_.commands.nest(msg("Export"), {"export", "webPage", "film"});
    panels_.commands.nest(msg("Class"), {"ownLessons", "noOwnLessons", "studentId", "saveAnswers"});
    panels_.commands.nest(msg("Go to"),
                          {"start", "end", "goto", "nextOf", "previousOf", "cause", "effect"});
    panels_.commands.nest(msg("Speed"), {"slower", "faster", "pace", "express", "realTime"});
    panels_.commands.nest(msg("Lesson"), {"beginLesson", "stopHere", "goOn", "goBack", "hint",
                                          "impossible", "leaveLesson"});
    panels_.commands.nest(msg("a menu", "Picture"),
                          {"viewStage", "viewLogs", "viewSpaceTime", "viewLoad", "viewOwnership",
                           "viewDisk", "findOnDisk"});
    panels_.commands.nest(msg("Panels"), {"viewProblems", "viewInspector", "viewEvents",
                                          "viewReport", "viewBytes", "viewTracks", "filter"});
    panels_.commands.nest(msg("Present"), {"presenter", "present", "fullscreen", "blank", "notes"});
    panels_.commands.nest(msg("Appearance"), {"themeLight", "themeDark", "themeProjector",
                                              "language", "reducedMotion"});
}

void Menus::addPageCommands() {
    using Page = TopBar::Page;
    const auto file = CommandGroup::file;
    const auto tab_of = [this](Page list, Page one) {
        return When{.checked = [this, list, one] {
            const bool is_sandbox = panels_.top->page() == Page::run && panels_.open() &&
                                    sim::is_sandbox(workspace_.recording().scenario());
            return is_sandbox ? list == Page::sandbox
                              : panels_.top->page() == list || panels_.top->page() == one;
        }};
    };
    add(file, u"doors"_s, msg("Home"), {Qt::ALT | Qt::Key_Home},
        [this] { navigation_.showStartPage(); });
    add(
        file, u"sandbox"_s, msg("Sandbox"), {Qt::CTRL | Qt::Key_Home},
        [this] { navigation_.showSandbox(); }, tab_of(Page::sandbox, Page::sandbox));
    add(
        file, u"door-course"_s, msg("Course"), {}, [this] { navigation_.showStartPage(); },
        tab_of(Page::course, Page::lesson));
    add(
        file, u"door-library"_s, msg("Library"), {}, [this] { navigation_.showLibrary(); },
        tab_of(Page::library, Page::run));
    add(
        file, u"door-audit"_s, msg("Audit"), {}, [this] { navigation_.showAudit(); },
        tab_of(Page::audit, Page::audit));
    const auto learn = [this] {
        navigation_.showStartPage();
        if (panels_.start_page != nullptr && panels_.start_page->nextLesson() != nullptr)
            opening_.openLesson(toQt(panels_.start_page->nextLesson()->id));
    };
    add(CommandGroup::help, u"next-lesson"_s, msg("New to Kafka? Start here"), {}, learn);

    add(file, u"share"_s, msg("Share link…"), {},
        [this] {
            // Its embed code plays a lesson's step to the result.
            panels_.lesson->askToReveal([this] {
                shareDialog(workspace_, linkFragment(panels_), &panels_.window)->open();
            });
        },
        {.enabled =
             [this] { return panels_.mayBecomeDocument() || panels_.lesson->player() != nullptr; },
         .line_before = true});
    const auto save = [this] {
        panels_.editor->flush();
        if (panels_.open() && !panels_.editing->errors().empty())
            return panels_.say(workspace_.say(correct_it_first));
        panels_.sandbox() != nullptr ? panels_.sandbox()->press("button:save")
                                     : panels_.acting->askWhereToSave();
    };
    add(file, u"saveScenario"_s, msg("Save run…"), {Qt::CTRL | Qt::Key_S}, save,
        {.enabled = [this] { return panels_.open() || panels_.sandbox() != nullptr; }});
}

void Menus::addFileCommands() {
    const auto file = CommandGroup::file;
    const auto help = CommandGroup::help;

    add(file, u"open"_s, msg("Open…"), {Qt::CTRL | Qt::Key_O}, [this] { opening_.openFile(); });
    const auto save_as = [this](bool web_page) {
        auto* dialog = new ExportDialog(
            workspace_, *panels_.world,
            {.whole = [this](double scale) { return pictureOf(panels_.window, scale); },
             .page = pageMaker(panels_),
             .title = panels_.openTitle(),
             .sandbox = panels_.sandbox() != nullptr
                            ? std::optional(panels_.sandbox()->stage().list())
                            : std::nullopt},
            web_page, &panels_.window);
        dialog->open();
    };
    add(file, u"export"_s, msg("Export image…"), {Qt::CTRL | Qt::Key_E},
        [this, save_as] { panels_.lesson->askToReveal([save_as] { save_as(false); }); },
        {.enabled = [this] { return panels_.open() || panels_.sandbox() != nullptr; }});
    add(file, u"webPage"_s, msg("Export web page…"), {Qt::CTRL | Qt::SHIFT | Qt::Key_E},
        [this, save_as] { panels_.lesson->askToReveal([save_as] { save_as(true); }); },
        // The page would present a truncated trace as a complete run.
        {.enabled = [this] {
            return panels_.sandbox() != nullptr ||
                   (panels_.open() && !ui::is_truncated(workspace_.recording()));
        }});
    const auto film = [this] {
        (new FilmDialog(workspace_, *panels_.world, panels_.openTitle(), &panels_.window))->open();
    };
    add(file, u"film"_s, msg("Export video…"), {},
        [this, film] { panels_.lesson->askToReveal(film); },
        {.enabled = [this] { return panels_.open(); }, .needs_trace = true});
    add(help, u"palette"_s, msg("Command palette…"), {Qt::CTRL | Qt::SHIFT | Qt::Key_P},
        [this] { showCommandPalette(workspace_, panels_.commands, &panels_.window); });
    add(help, u"help"_s, msg("Help"), {Qt::Key_Question, Qt::Key_F1},
        [this] { showHelp(workspace_, panels_.commands, &panels_.window); });
}

void Menus::addRunCommands() {
    const When any{.enabled = [this] { return panels_.open(); }};
    const When behind_start{
        .enabled = [this] { return panels_.open() && !workspace_.playback()->at_start(); }};
    const When before_end{
        .enabled = [this] { return panels_.open() && !workspace_.playback()->at_end(); }};
    const When selected{
        .enabled = [this] { return panels_.open() && !workspace_.selected().empty(); }};
    const When record{.enabled = [this] {
        return panels_.open() && !workspace_.recordOf(workspace_.selected()).empty();
    }};
    const auto moving = [this](bool (sim::Playhead::*way)()) {
        return [this, way] { (workspace_.playback()->*way)(); };
    };
    const auto of_selection = [this](bool (Playback::*way)(std::string_view)) {
        return [this, way] { (workspace_.playback()->*way)(workspace_.selected()); };
    };
    const auto run = CommandGroup::run;
    const auto toggle = [this] {
        if (!panels_.lesson->press(LessonKey::space)) workspace_.playback()->toggle();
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
        auto* dialog = new GoToDialog(workspace_, &panels_.window);
        connect(dialog, &GoToDialog::thingWanted, panels_.world, &WorldPanel::goTo);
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
        panels_.showSide(Side::inspector);
    };
    add(run, u"serve"_s, msg("Serve real clients"), {Qt::CTRL | Qt::Key_K},
        [this] { panels_.serve->toggle(); },
        {.enabled =
             [this] {
                 return panels_.serve->serving() || (panels_.open() && !panels_.lesson->active());
             },
         .checked = [this] { return panels_.serve->serving(); },
         .line_before = true});
    add(run, u"follow"_s, msg("Follow selected record"), {Qt::Key_F}, follow, record);
}

void Menus::addPaceCommands() {
    const std::function<bool()> is_open = [this] { return panels_.open(); };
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
         .checked = [this] { return panels_.open() && workspace_.playback()->express(); }});
    add(
        run, u"realTime"_s, msg("Play in real time"), {Qt::Key_T},
        [this] { workspace_.playback()->set_real_time(!workspace_.playback()->real_time()); },
        pressing("real-time", {.enabled = is_open, .checked = [this] {
                                   return panels_.sandbox() != nullptr
                                              ? panels_.sandbox()->controls().state().is_real_time
                                              : panels_.open() &&
                                                    workspace_.playback()->real_time();
                               }}));
    add(CommandGroup::act, u"undo"_s, msg("Undo"), {Qt::CTRL | Qt::Key_Z},
        [this] {
            panels_.sandbox() != nullptr ? panels_.sandbox()->press("button:undo")
                                         : workspace_.undo();
        },
        {.enabled = [this] {
            return panels_.sandbox() != nullptr ? panels_.sandbox()->controls().status().can_undo
                                                : workspace_.canUndo();
        }});
    add(CommandGroup::act, u"redo"_s, msg("Redo"), {Qt::CTRL | Qt::SHIFT | Qt::Key_Z},
        [this] {
            panels_.sandbox() != nullptr ? panels_.sandbox()->press("button:redo")
                                         : workspace_.redo();
        },
        {.enabled = [this] {
            return panels_.sandbox() != nullptr ? panels_.sandbox()->controls().status().can_redo
                                                : workspace_.canRedo();
        }});
}

void Menus::addViewCommands() {
    const std::function<bool()> is_open = [this] { return panels_.open(); };
    const auto view = CommandGroup::view;
    const auto shows = [&](const QString& id, Translatable name, Qt::Key key,
                           WorldPanel::Shows which) {
        add(view, id, name, {QKeySequence(Qt::Key_V, key)},
            [this, which] {
                panels_.world->setShows(which);
                panels_.focusPicture();
            },
            {.enabled = is_open,
             .checked = [this, which] { return panels_.world->shows() == which; },
             .needs_trace = true});
    };
    shows(u"viewStage"_s, msg("Stage"), Qt::Key_C, WorldPanel::Shows::stage);
    add(view, u"viewLogs"_s, msg("Replicas and offsets"),
        {QKeySequence(Qt::Key_V, Qt::Key_L), QKeySequence(Qt::Key_V, Qt::Key_B)},
        [this] {
            workspace_.viewer().show_replicas(*workspace_.playback());
            panels_.world->refresh();
        },
        {.enabled = is_open, .needs_trace = true});
    shows(u"viewSpaceTime"_s, msg("Space-time diagram"), Qt::Key_S, WorldPanel::Shows::space_time);
    shows(u"viewLoad"_s, msg("Throughput and lag"), Qt::Key_M, WorldPanel::Shows::load);
    shows(u"viewOwnership"_s, msg("Partition ownership"), Qt::Key_O, WorldPanel::Shows::ownership);
    shows(u"viewDisk"_s, msg("Broker disk"), Qt::Key_D, WorldPanel::Shows::disk);
    add(view, u"findOnDisk"_s, msg("Find offset or timestamp on disk…"), {Qt::CTRL | Qt::Key_F},
        [this] { panels_.world->askWhatToFind(); }, {.enabled = [this] {
            return panels_.open() && panels_.world->shows() == WorldPanel::Shows::disk;
        }});
    addPanelCommands();
}

void Menus::addPanelCommands() {
    const std::function<bool()> is_open = [this] { return panels_.open(); };
    const auto view = CommandGroup::view;
    const auto side = [&](const QString& id, Translatable name, Qt::Key key, Side which) {
        add(view, id, name, {QKeySequence(Qt::Key_V, key)},
            [this, which] { panels_.showSide(which, !panels_.sideShown(which)); },
            {.enabled = is_open,
             .checked = [this, which] { return panels_.sideShown(which); },
             .line_before = which == Side::problems,
             .needs_trace = true});
    };
    side(u"viewProblems"_s, msg("Problems"), Qt::Key_R, Side::problems);
    side(u"viewInspector"_s, msg("Inspector"), Qt::Key_I, Side::inspector);
    const auto bottom = [&](const QString& id, Translatable name, Qt::Key key, Bottom which) {
        add(view, id, name, {QKeySequence(Qt::Key_V, key)},
            [this, which] { panels_.showBottom(which, !panels_.bottomShown(which)); },
            {.enabled = is_open,
             .checked = [this, which] { return panels_.bottomShown(which); },
             .needs_trace = true});
    };
    bottom(u"viewEvents"_s, msg("Events"), Qt::Key_E, Bottom::events);
    const auto report = [this] {
        panels_.details->showReport();
        panels_.showBottom(Bottom::details);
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
        showInDialog(workspace_, &panels_.window, u"promisesPage"_s, {100 * grid, 62 * grid},
                     describe, [this](const ui::Action& action) {
                         panels_.window.findChild<QWidget*>(u"promisesPage"_s)->close();
                         opening_.openScenario(toQt(action.value), {});
                     });
    };
    // During a lesson it would answer questions.
    add(view, u"promises"_s, msg("Guarantees…"), {QKeySequence(Qt::Key_V, Qt::Key_P)}, promises,
        {.enabled =
             [this] {
                 return panels_.open() && (!panels_.lesson->active() || workspace_.revealsAll());
             },
         .needs_trace = true});
    const auto search = [this] {
        if (panels_.sandbox() != nullptr) return navigation_.showStartPage();
        panels_.showBottom(Bottom::events);
        auto* filter = panels_.bottom->currentWidget()->findChild<QLineEdit*>();
        filter->setFocus(Qt::ShortcutFocusReason);
        filter->selectAll();
    };
    add(view, u"filter"_s, msg("Filter events"), {Qt::Key_Slash}, search,
        {.enabled = [this] { return panels_.open() || panels_.sandbox() != nullptr; }});
    add(view, u"reveal"_s, msg("Reveal results"), {Qt::CTRL | Qt::Key_R},
        [this] { panels_.revealAll(); },
        {.enabled = [this] { return panels_.open() && !workspace_.revealsAll(); },
         .line_before = true});
}

void Menus::addLookCommands() {
    const auto view = CommandGroup::view;
    add(view, u"presenter"_s, msg("Presenter mode"), {Qt::Key_P},
        [this] { workspace_.setPresenter(!workspace_.presenter()); },
        {.checked = [this] { return workspace_.presenter(); }});
    add(view, u"present"_s, msg("Present from here"), {Qt::Key_F5},
        [this] {
            if (workspace_.presenter()) return workspace_.setPresenter(false);
            // A class sees all of the screen; a script has a size of its own.
            if (!panels_.manual && !panels_.window.isFullScreen()) panels_.window.showMaximized();
            workspace_.setPresenter(true);
        },
        {.enabled = [this] { return panels_.open(); }});
    add(view, u"fullscreen"_s, msg("Full screen"), {Qt::Key_F11},
        [this] {
            panels_.window.setWindowState(panels_.window.windowState() ^ Qt::WindowFullScreen);
        },
        {.checked = [this] { return panels_.window.isFullScreen(); }});
    add(view, u"blank"_s, msg("Black screen"), {Qt::Key_B, Qt::Key_Period},
        [this] { keys_.setBlank(true); }, {.enabled = [this] { return panels_.open(); }});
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
    add(view, u"escape"_s, msg("Close panel or mode"), {Qt::Key_Escape},
        [this] { keys_.escape(); });
}

void Menus::addOwnCommands() {
    const auto file = CommandGroup::file;
    const auto use = [this](const QString& folder) {
        workspace_.settings().setValue(own_key, folder);
        opening_.useLessonsOf(folder);
        navigation_.showStartPage();
    };
    const auto choose = [this, use] {
        askForFiles(&panels_.window, workspace_.say("Choose a folder of lessons"),
                    QFileDialog::Directory, {}, use);
    };
    add(file, u"ownLessons"_s, msg("Add custom lessons…"), {}, choose);
    add(file, u"noOwnLessons"_s, msg("Hide custom lessons"), {}, [use] { use({}); },
        {.enabled = [this] { return !panels_.lesson->own().isEmpty(); }});
    const auto hand_in = [this] {
        askWhereToSave(&panels_.window,
                       workspace_.say("Save your answers (use your name as the file name)"),
                       toQt(panels_.lesson->progress().name), u"json"_s,
                       [this](const QString& path) { saveAnswers(path); });
    };
    add(file, u"studentId"_s, msg("Student ID…"), {}, [this] {
        panels_.lesson->askForStudent([this] {
            if (panels_.lesson->player() != nullptr && panels_.lesson->player()->lesson().lab)
                panels_.lesson->readAgain();
        });
    });
    add(file, u"saveAnswers"_s, msg("Save your answers…"), {}, hand_in);
    add(file, u"newStudent"_s, msg("Start as another student"), {},
        [this] {
            const Answer<QString> kept = panels_.lesson->startAfresh();
            if (!kept) return panels_.say(kept.error());
            navigation_.noteRecent(*kept);
            navigation_.showStartPage();
            panels_.say(workspace_.say("The earlier answers are first among the recent files."));
        },
        {.enabled = [this] { return !panels_.lesson->progress().lessons.empty(); }});
    const auto begin_lesson = [this] {
        // By its ID if the course has it. Otherwise, opening the file adds it to the course.
        QString name = opening_.lessonHere();
        for (const lesson::Lesson& one : panels_.lesson->library().lessons)
            if (toQt(one.path) == opening_.lessonHere()) name = toQt(one.id);
        opening_.openLesson(name);
    };
    add(CommandGroup::run, u"beginLesson"_s, msg("Start lesson"), {}, begin_lesson,
        {.enabled =
             [this] {
                 return panels_.open() && !panels_.lesson->active() &&
                        !opening_.lessonHere().isEmpty();
             },
         .line_before = true});
    const auto copy = [this] {
        const std::string stop =
            sim::lesson::stop_here(workspace_.recording(), workspace_.playback()->position().event);
        if (stop.empty())
            return panels_.say(
                workspace_.say("A lesson step cannot stop at this event. Try the next event."));
        QApplication::clipboard()->setText(toQt(stop));
        panels_.say(workspace_.say("Copied: {}", toQt(stop)));
    };
    add(CommandGroup::run, u"stopHere"_s, msg("Copy position for a lesson step"),
        {Qt::CTRL | Qt::SHIFT | Qt::Key_C}, copy, {.enabled = [this] { return panels_.open(); }});
}

void Menus::saveAnswers(const QString& path) {
    lesson::Progress answers = panels_.lesson->progress();
    answers.name = fromQt(QFileInfo(path).completeBaseName());
    workspace_.tellSaved(
        path, saveFile(path, answers.to_json(), FileKind::output, workspace_.language()));
}

void Menus::useRememberedLessons() {
    if (const QString own = workspace_.settings().text(own_key); QFile::exists(own))
        opening_.useLessonsOf(own);
}

}  // namespace brokerscope::gui
