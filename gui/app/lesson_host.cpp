#include "gui/app/lesson_host.h"

#include "gui/app/focus.h"
#include "gui/canvas/canvas.h"
#include "gui/engine/text.h"
#include "gui/home/start_page.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/lesson/teacher_window.h"
#include "gui/panels/results/problems_panel.h"
#include "sim/screen/lesson/chapters.h"

#include <QApplication>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

void LessonHost::connectLesson() {
    own_teacher_ = std::make_unique<TeacherWindow>(workspace_, *panels_.lesson);
    panels_.teacher = own_teacher_.get();
    connect(panels_.teacher, &TeacherWindow::shownChanged, &panels_.commands, &Commands::refresh);
    panels_.chapters->setFixedHeight(qRound(sim::stage::chapter_strip_height));
    panels_.chapters->setFocusPolicy(Qt::TabFocus);
    panels_.chapters->hide();
    panels_.chapters->setSource([this](sim::scene::Size size) {
        const auto* player = panels_.lesson->player();
        return sim::stage::chapter_strip(
            player != nullptr
                ? ui::chapters_around(player->lesson().id, panels_.lesson->library(),
                                      panels_.lesson->progress(), workspace_.language())
                : std::vector<sim::stage::Chapter>{},
            workspace_.look(size));
    });
    connect(panels_.chapters, &Canvas::clicked, this, [this](const QString& entity) {
        if (const std::string id = fromQt(entity); id.starts_with(sim::stage::chapter_entity))
            opening_.onStartPageAction(
                {ui::Verb::open_lesson, id.substr(sim::stage::chapter_entity.size())});
    });
    connect(panels_.lesson, &LessonPanel::opened, this, &LessonHost::onLessonOpened);
    connect(panels_.lesson, &LessonPanel::closed, this, &LessonHost::onLessonClosed);
    connect(panels_.lesson, &LessonPanel::stepChanged, this, &LessonHost::onLessonStep);
    connect(panels_.lesson, &LessonPanel::comparisonChanged, this, [this] {
        panels_.world->compareWith(
            panels_.lesson->beside(), [this] { return panels_.lesson->besidePosition(); },
            panels_.lesson->titleOf(false), panels_.lesson->titleOf(true));
    });
    connect(panels_.lesson, &LessonPanel::chartChanged, this,
            [this] { panels_.world->showFigures(panels_.lesson->chart()); });
    connect(panels_.lesson, &LessonPanel::stagingChanged, panels_.world, &WorldPanel::setStaging);
    connect(panels_.lesson, &LessonPanel::nextWanted, &opening_, &Opening::openLesson);
    connect(panels_.lesson, &LessonPanel::courseWanted, this,
            [this] { navigation_.showStartPage(); });
    connect(panels_.lesson, &LessonPanel::failed, this, [this](const QString& why) {
        navigation_.showPage();
        panels_.say(why);
    });
    connect(panels_.lesson, &LessonPanel::progressChanged, this, [this] {
        if (panels_.start_page != nullptr) panels_.start_page->refresh();
    });
}

void LessonHost::addLessonCommands() {
    const When in_lesson{.enabled = [this] { return panels_.lesson->active(); }};
    const auto run = CommandGroup::run;
    menus_.add(run, u"goOn"_s, msg("Lesson: Next"),
               {Qt::Key_PageDown, Qt::Key_Return, Qt::Key_Enter},
               [this] { panels_.lesson->goOn(); },
               {.enabled = [this] { return panels_.lesson->active(); }, .line_before = true});
    menus_.add(
        run, u"goBack"_s, msg("Lesson: Back"), {Qt::Key_PageUp},
        [this] { panels_.lesson->press(LessonKey::previous); }, in_lesson);
    menus_.add(
        run, u"hint"_s, msg("Lesson: Hint"), {Qt::Key_H}, [this] { panels_.lesson->hint(); },
        in_lesson);
    menus_.add(run, u"impossible"_s, msg("Lesson: It cannot be done"), {Qt::Key_N},
               [this] { panels_.lesson->sayImpossible(); },
               {.enabled = [this] { return panels_.lesson->maySayImpossible(); }});
    menus_.add(
        run, u"leaveLesson"_s, msg("Exit lesson"), {}, [this] { panels_.lesson->close(); },
        in_lesson);
    menus_.add(
        CommandGroup::view, u"notes"_s, msg("Teacher window"), {Qt::CTRL | Qt::Key_N},
        [this] {
            if (panels_.teacher->isVisible())
                panels_.teacher->hide();
            else
                panels_.teacher->showBeside(panels_.window);
        },
        {.enabled = [this] { return panels_.lesson->active(); },
         .checked = [this] { return panels_.teacher != nullptr && panels_.teacher->isVisible(); }});
    const auto words = [this] { panels_.lesson->showGlossary(); };
    menus_.add(CommandGroup::help, u"glossary"_s, msg("Glossary"), {}, words);
    const Translatable names[] = {msg("Answer 1"), msg("Answer 2"), msg("Answer 3"),
                                  msg("Answer 4"), msg("Answer 5"), msg("Answer 6")};
    for (int i = 0; i < 6; ++i)
        panels_.commands.add(
            {.id = u"answer%1"_s.arg(i + 1),
             .name = names[i],
             .keys = {QKeySequence(Qt::Key_1 + i)},
             .group = run,
             .run = [this, i] { panels_.lesson->chooseAnswer(i + 1); },
             .enabled = [this] { return panels_.lesson->active() && !panels_.takesTools(); },
             .in_menu = false});
}

void LessonHost::onLessonOpened() {
    panels_.pages->setCurrentWidget(panels_.down);
    panels_.side->hide();
    panels_.bottom->hide();
    panels_.problems->setActive(false);
    panels_.timeline->setInLesson(true);
    panels_.lesson->show();
    const auto* player = panels_.lesson->player();
    navigation_.showPage();
    if (player != nullptr) {
        lesson_views_ = player->lesson().views_at(player->pictured_step());
        panels_.world->setShows(sim::view_of(lesson_views_));
    }
    panels_.focusPicture();  // the one that had the keys may be hidden now
    opening_.followFile();
}

void LessonHost::onLessonStep() {
    panels_.commands.refresh();
    const auto* taken = panels_.lesson->player();
    panels_.timeline->setActing(taken != nullptr && taken->challenge() != nullptr,
                                taken != nullptr && panels_.lesson->controller()->may_move_ends());
    panels_.fitTimeline();
    panels_.toast->advance(60);  // what was said of the step before
    // What a person chose meanwhile stays until the lesson itself wants another view.
    if (const auto* player = panels_.lesson->player()) {
        const std::vector<std::string>& views = player->lesson().views_at(player->pictured_step());
        if (views != lesson_views_) panels_.world->setShows(sim::view_of(views));
        lesson_views_ = views;
        // How it is found would answer the question.
        const bool finds = player->phase() == sim::lesson::Phase::told ||
                           player->phase() == sim::lesson::Phase::finished;
        if (workspace_.isOpen())
            workspace_.viewer().find_focus_on_disk(*workspace_.playback(),
                                                   finds ? workspace_.focus() : EntityIds{});
        panels_.world->refresh();
    }
    const std::vector<std::string> answers =
        panels_.lesson->asksToPoint() ? std::vector<std::string>{"node:", "replica:", "record:"}
                                      : std::vector<std::string>{};
    panels_.world->stage().setWalks(answers);
    panels_.world->stage().walkTo({});
    const QWidget* focus = QApplication::focusWidget();
    if (focus != nullptr && takesText(*focus)) return;  // somebody writes a filter meanwhile
    if (QWidget* box = panels_.lesson->numberBox())
        box->setFocus(Qt::TabFocusReason);
    else if (panels_.lesson->asksToPoint() || panels_.lesson->isAncestorOf(focus))
        panels_.focusPicture();
}

void LessonHost::onLessonClosed() {
    panels_.timeline->setActing(false);
    panels_.timeline->setInLesson(false);
    panels_.problems->setActive(true);
    panels_.lesson->hide();
    panels_.world->setStaging({});
    panels_.fitTimeline();
    navigation_.showPage();
    if (!workspace_.presenter()) panels_.side->show();
    panels_.commands.refresh();
}

}  // namespace brokerscope::gui
