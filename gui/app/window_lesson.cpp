// How the window serves those who act on the world, and those who take a lesson.

#include "gui/app/focus.h"
#include "gui/app/main_window.h"
#include "gui/engine/text.h"
#include "gui/home/start_page.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/lesson/teacher_window.h"
#include "gui/panels/acting.h"
#include "gui/panels/comparison.h"
#include "gui/panels/results/problems_panel.h"
#include "gui/panels/top_bar.h"
#include "gui/sandbox/sandbox_page.h"
#include "sim/lessons/publish/written_lesson.h"
#include "sim/scenario/load.h"
#include "sim/screen/lesson/chapters.h"
#include "sim/screen/problems/postmortem.h"
#include "sim/session/library.h"

#include <QApplication>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabWidget>

#include <QAction>
#include <QFileInfo>
#include <algorithm>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

void MainWindow::connectActing() {
    acting_ = new Acting(workspace_, *this);
    acting_->watch(world_->stage());
    connect(world_, &WorldPanel::actWanted, acting_, &Acting::use);
    connect(world_, &WorldPanel::menuWanted, acting_, &Acting::showMenu);
    addToolCommands();
    acting_->addCommands(commands_, [this] { return open(); });
    acting_->setRule([this](std::string_view act, std::string_view entity) {
        return lesson_->refusal(act, entity);
    });
    acting_->setBranchName(
        [this] { return lesson_->active() ? lesson_->branchName() : std::string(); });
    connect(acting_, &Acting::told, this, &MainWindow::say);
}

/// In a lesson, digits are answers, except in a challenge.
bool MainWindow::takesTools() const {
    return open() && (!lesson_->active() || lesson_->state() == LessonState::trying);
}

void MainWindow::addToolCommands() {
    for (int number = 0; const std::string_view id : sim::stage::tool_ids) {
        const auto tool = static_cast<sim::stage::Tool>(number);
        const auto pick = [this, button = "button:" + std::string(id)] {
            if (sandbox() != nullptr)
                sandbox()->press(button);
            else
                world_->pressControl(button);
            // A fault that is chosen by key starts its aim at a broker.
            Canvas& canvas = sandbox() != nullptr ? sandbox()->stage() : world_->stage();
            canvas.setFocus();
            if (canvas.walkedTo().starts_with("node:")) return;
            for (const sim::scene::Entity& one : canvas.list().entities)
                if (one.id.starts_with("node:broker")) return canvas.walkTo(std::string(one.id));
        };
        add(CommandGroup::act, toQt(id), title_of(tool), {QKeySequence(Qt::Key_1 + number++)}, pick,
            {.enabled = [this] { return sandbox() != nullptr || takesTools(); }});
    }
}

void MainWindow::connectLesson() {
    teacher_ = std::make_unique<TeacherWindow>(workspace_, *lesson_);
    connect(teacher_.get(), &TeacherWindow::shownChanged, &commands_, &Commands::refresh);
    chapters_->setFixedHeight(qRound(sim::stage::chapter_strip_height));
    chapters_->setFocusPolicy(Qt::TabFocus);
    chapters_->hide();
    chapters_->setSource([this](sim::scene::Size size) {
        const auto* player = lesson_->player();
        return sim::stage::chapter_strip(
            player != nullptr ? ui::chapters_around(player->lesson().id, lesson_->library(),
                                                    lesson_->progress(), workspace_.language())
                              : std::vector<sim::stage::Chapter>{},
            workspace_.look(size));
    });
    connect(chapters_, &Canvas::clicked, this, [this](const QString& entity) {
        if (const std::string id = fromQt(entity); id.starts_with(sim::stage::chapter_entity))
            onStartPageAction(
                {ui::Verb::open_lesson, id.substr(sim::stage::chapter_entity.size())});
    });
    world_->setTaker([this](const QString& entity) { return pressOnStage(entity); });
    connect(lesson_, &LessonPanel::opened, this, &MainWindow::onLessonOpened);
    connect(lesson_, &LessonPanel::closed, this, &MainWindow::onLessonClosed);
    connect(lesson_, &LessonPanel::stepChanged, this, &MainWindow::onLessonStep);
    connect(lesson_, &LessonPanel::comparisonChanged, this, [this] {
        world_->compareWith(
            lesson_->beside(), [this] { return lesson_->besidePosition(); },
            lesson_->titleOf(false), lesson_->titleOf(true));
    });
    connect(lesson_, &LessonPanel::chartChanged, this,
            [this] { world_->showFigures(lesson_->chart()); });
    connect(lesson_, &LessonPanel::stagingChanged, world_, &WorldPanel::setStaging);
    connect(lesson_, &LessonPanel::nextWanted, this, &MainWindow::openLesson);
    connect(lesson_, &LessonPanel::courseWanted, this, [this] { showStartPage(); });
    connect(lesson_, &LessonPanel::failed, this, [this](const QString& why) {
        showPage();
        say(why);
    });
    connect(lesson_, &LessonPanel::progressChanged, this, [this] {
        if (start_page_ != nullptr) start_page_->refresh();
    });
}

void MainWindow::addLessonCommands() {
    const When in_lesson{.enabled = [this] { return lesson_->active(); }};
    const auto run = CommandGroup::run;
    add(run, u"goOn"_s, msg("Lesson: Next"), {Qt::Key_PageDown, Qt::Key_Return, Qt::Key_Enter},
        [this] { lesson_->goOn(); },
        {.enabled = [this] { return lesson_->active(); }, .line_before = true});
    add(
        run, u"goBack"_s, msg("Lesson: Back"), {Qt::Key_PageUp},
        [this] { lesson_->press(LessonKey::previous); }, in_lesson);
    add(run, u"hint"_s, msg("Lesson: Hint"), {Qt::Key_H}, [this] { lesson_->hint(); }, in_lesson);
    add(run, u"impossible"_s, msg("Lesson: It cannot be done"), {Qt::Key_N},
        [this] { lesson_->sayImpossible(); },
        {.enabled = [this] { return lesson_->maySayImpossible(); }});
    add(run, u"leaveLesson"_s, msg("Exit lesson"), {}, [this] { lesson_->close(); }, in_lesson);
    add(CommandGroup::view, u"notes"_s, msg("Teacher window"), {Qt::CTRL | Qt::Key_N},
        [this] {
            if (teacher_->isVisible())
                teacher_->hide();
            else
                teacher_->showBeside(*this);
        },
        {.enabled = [this] { return lesson_->active(); },
         .checked = [this] { return teacher_ != nullptr && teacher_->isVisible(); }});
    const auto words = [this] { lesson_->showGlossary(); };
    add(CommandGroup::help, u"glossary"_s, msg("Glossary"), {}, words);
    const Translatable names[] = {msg("Answer 1"), msg("Answer 2"), msg("Answer 3"),
                                  msg("Answer 4"), msg("Answer 5"), msg("Answer 6")};
    for (int i = 0; i < 6; ++i)
        commands_.add({.id = u"answer%1"_s.arg(i + 1),
                       .name = names[i],
                       .keys = {QKeySequence(Qt::Key_1 + i)},
                       .group = run,
                       .run = [this, i] { lesson_->chooseAnswer(i + 1); },
                       .enabled = [this] { return lesson_->active() && !takesTools(); },
                       .in_menu = false});
}

void MainWindow::leaveRun() {
    if (lesson_->active()) lesson_->close();
    if (open()) workspace_.playback()->pause();
    workspace_.setPresenter(false);
}

void MainWindow::showStartPage(const QString& question) {
    // A file can be looked at without a library; both doors lead into it.
    if (const std::string why = sim::why_no_library(); !why.empty()) {
        say(toQt(why));
        return;
    }
    if (start_page_ == nullptr) {
        start_page_ = new StartPage(workspace_, lesson_->library(), lesson_->progress(), this);
        connect(start_page_, &StartPage::asked, this, &MainWindow::onStartPageAction);
        connect(start_page_, &StartPage::progressChanged, lesson_, &LessonPanel::saveProgress);
        pages_->addWidget(start_page_);
    }
    leaveRun();
    pages_->setCurrentWidget(start_page_);
    start_page_->showCourse(question);
    showPage();
}

void MainWindow::showLibrary() {
    showStartPage();
    if (start_page_ == nullptr) return;  // there is no library, and the window has said so
    std::vector<std::string> names;
    for (const QString& path : recentFiles()) names.push_back(fromQt(QFileInfo(path).fileName()));
    start_page_->showLibrary(std::move(names));
    showPage();
}

void MainWindow::onStartPageAction(const ui::Action& action) {
    using enum ui::Verb;
    switch (action.verb) {
        case open_lesson: lesson_->resume(action.value); return showPage();
        case open_scenario: return openScenario(toQt(action.value), toQt(action.target));
        case open_recent:
            return openPath(recentFiles().value(static_cast<qsizetype>(action.number())));
        case open_glossary: return lesson_->showGlossary();
        case save_answers: return commands_.find(u"saveAnswers"_s)->trigger();
        case start_afresh: return commands_.find(u"newStudent"_s)->trigger();
        default: return showWorld();
    }
}

std::function<std::string()> MainWindow::page() const {
    const std::string language = workspace_.language();
    const sim::scene::Theme* theme = &workspace_.theme();
    if (const auto* player = lesson_->player())
        return [prepared = player->shared(), words = lesson_->library().glossary, language, theme] {
            return sim::lesson::html_of(*prepared, words, language, *theme);
        };
    const auto postmortem = [language, theme](const std::shared_ptr<const sim::Recording>& run) {
        return sim::postmortem_html(sim::incident_of(run, language), language, *theme);
    };
    if (sandbox() != nullptr)
        return [text = sandbox()->controls().sandbox().scenario_text(), postmortem] {
            return postmortem(sim::Recording::make(scenario::load(text, "the sandbox").value()));
        };
    return [run = workspace_.sharedRecording(), postmortem] { return postmortem(run); };
}

void MainWindow::showWorld() {
    pages_->setCurrentWidget(down_);
    world_->stage().setFocus();
    retranslate();
}

void MainWindow::openLesson(const QString& name) {
    lesson_->open(fromQt(name));
    // A lesson with many long runs takes seconds, and its panel is not shown yet.
    showPage();
}

void MainWindow::openScenario(const QString& scenario, const QString& variant) {
    if (lesson_->active()) lesson_->close();
    asked_name_ = scenario;
    workspace_.open(fromQt(scenario), fromQt(variant));
}

void MainWindow::onLessonOpened() {
    pages_->setCurrentWidget(down_);
    side_->hide();
    bottom_->hide();
    problems_->setActive(false);
    timeline_->setInLesson(true);
    lesson_->show();
    const auto* player = lesson_->player();
    showPage();
    if (player != nullptr) {
        lesson_views_ = player->lesson().views_at(player->pictured_step());
        world_->setShows(sim::view_of(lesson_views_));
    }
    focusPicture();  // the one that had the keys may be hidden now
    followFile();
}

void MainWindow::onLessonStep() {
    commands_.refresh();
    const auto* taken = lesson_->player();
    timeline_->setActing(taken != nullptr && taken->challenge() != nullptr,
                         taken != nullptr && lesson_->controller()->may_move_ends());
    fitTimeline();
    toast_->advance(60);  // what was said of the step before
    // What a person chose meanwhile stays until the lesson itself wants another view.
    if (const auto* player = lesson_->player()) {
        const std::vector<std::string>& views = player->lesson().views_at(player->pictured_step());
        if (views != lesson_views_) world_->setShows(sim::view_of(views));
        lesson_views_ = views;
        // How it is found would answer the question.
        const bool finds = player->phase() == sim::lesson::Phase::told ||
                           player->phase() == sim::lesson::Phase::finished;
        if (workspace_.isOpen())
            workspace_.viewer().find_focus_on_disk(*workspace_.playback(),
                                                   finds ? workspace_.focus() : EntityIds{});
        world_->refresh();
    }
    const std::vector<std::string> answers =
        lesson_->asksToPoint() ? std::vector<std::string>{"node:", "replica:", "record:"}
                               : std::vector<std::string>{};
    world_->stage().setWalks(answers);
    world_->stage().walkTo({});
    const QWidget* focus = QApplication::focusWidget();
    if (focus != nullptr && takesText(*focus)) return;  // somebody writes a filter meanwhile
    if (QWidget* box = lesson_->numberBox())
        box->setFocus(Qt::TabFocusReason);
    else if (lesson_->asksToPoint() || lesson_->isAncestorOf(focus))
        focusPicture();
}

/// On a low projector the stage needs the height, and only a challenge needs the timeline.
void MainWindow::fitTimeline() {
    constexpr int roomy = 900;
    const auto* player = lesson_->player();
    const bool is_cramped = workspace_.presenter() && height() < roomy;
    timeline_->setHidden(player != nullptr && player->challenge() == nullptr &&
                         (is_cramped || !ui::has_timeline(*player)));
    chapters_->setVisible(player != nullptr && player->lesson().is_chapter && !is_cramped);
    chapters_->refresh();
}

void MainWindow::onLessonClosed() {
    timeline_->setActing(false);
    timeline_->setInLesson(false);
    problems_->setActive(true);
    lesson_->hide();
    world_->setStaging({});
    fitTimeline();
    showPage();
    if (!workspace_.presenter()) side_->show();
    commands_.refresh();
}

}  // namespace brokerscope::gui
