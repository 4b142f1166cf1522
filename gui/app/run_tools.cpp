#include "gui/app/run_tools.h"

#include "gui/canvas/canvas.h"
#include "gui/editor/edit_panel.h"
#include "gui/editor/editing.h"
#include "gui/engine/literal_text.h"
#include "gui/engine/text.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/acting.h"
#include "gui/panels/comparison.h"
#include "gui/panels/dialogs.h"
#include "gui/panels/results/details_panel.h"
#include "gui/panels/results/problems_panel.h"
#include "gui/panels/results/search_panel.h"
#include "gui/sandbox/sandbox_page.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"
#include "sim/screen/problems/problem_words.h"

#include <QSplitter>
#include <QTabBar>
#include <QTabWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

void RunTools::connectActing() {
    panels_.acting = new Acting(workspace_, panels_.window);
    panels_.acting->watch(panels_.world->stage());
    connect(panels_.world, &WorldPanel::actWanted, panels_.acting, &Acting::use);
    connect(panels_.world, &WorldPanel::menuWanted, panels_.acting, &Acting::showMenu);
    addToolCommands();
    panels_.acting->addCommands(panels_.commands, [this] { return panels_.open(); });
    panels_.acting->setRule([this](std::string_view act, std::string_view entity) {
        return panels_.lesson->refusal(act, entity);
    });
    panels_.acting->setBranchName(
        [this] { return panels_.lesson->active() ? panels_.lesson->branchName() : std::string(); });
    connect(panels_.acting, &Acting::told, &panels_, &WindowPanels::say);
}

void RunTools::addToolCommands() {
    for (int number = 0; const std::string_view id : sim::stage::tool_ids) {
        const auto tool = static_cast<sim::stage::Tool>(number);
        const auto pick = [this, button = "button:" + std::string(id)] {
            if (panels_.sandbox() != nullptr)
                panels_.sandbox()->press(button);
            else
                panels_.world->pressControl(button);
            // A fault that is chosen by key starts its aim at a broker.
            Canvas& canvas =
                panels_.sandbox() != nullptr ? panels_.sandbox()->stage() : panels_.world->stage();
            canvas.setFocus();
            if (canvas.walkedTo().starts_with("node:")) return;
            for (const sim::scene::Entity& one : canvas.list().entities)
                if (one.id.starts_with("node:broker")) return canvas.walkTo(std::string(one.id));
        };
        menus_.add(
            CommandGroup::act, toQt(id), title_of(tool), {QKeySequence(Qt::Key_1 + number++)}, pick,
            {.enabled = [this] { return panels_.sandbox() != nullptr || panels_.takesTools(); }});
    }
}

void RunTools::connectComparison() {
    panels_.comparison = new Comparison(workspace_, &panels_.window);
    panels_.comparison->hide();
    menus_.add(CommandGroup::view, u"compare"_s, msg("Compare…"), {Qt::CTRL | Qt::Key_D},
               [this] { compare(); },
               {.enabled =
                    [this] {
                        return panels_.comparison->comparing() ||
                               (panels_.open() && !panels_.lesson->active() &&
                                (!workspace_.recording().scenario().variants.empty() ||
                                 workspace_.branches().size() > 1));
                    },
                .checked = [this] { return panels_.comparison->comparing(); },
                .line_before = true});
    connect(panels_.comparison, &Comparison::changed, this, [this] {
        const bool comparing = panels_.comparison->comparing();
        panels_.world->compareWith(
            panels_.comparison->second(), [this] { return panels_.comparison->position(); },
            panels_.comparison->firstTitle(), panels_.comparison->secondTitle());
        const bool starts = comparing && panels_.bottom->count() == bottom_always;
        if (starts) panels_.bottom->addTab(panels_.comparison, workspace_.say("Differences"));
        if (!comparing && panels_.bottom->count() > bottom_always) {
            panels_.bottom->removeTab(bottom_always);
            fits_differences_ = false;
            panels_.bottom->setMinimumHeight(0);
            panels_.bottom->hide();
        }
        panels_.side->setVisible(!comparing && !workspace_.presenter());
        panels_.fitTracks();
        if (starts) {
            fits_differences_ = true;
            panels_.showBottom(Bottom::differences);
        }
        panels_.commands.refresh();
    });
    connect(panels_.comparison, &Comparison::described, this, &RunTools::fitDifferences);
    connect(panels_.bottom, &QTabWidget::currentChanged, this, &RunTools::fitDifferences);
    connect(&workspace_, &Workspace::playingChanged, this, &RunTools::fitDifferences);
    connect(panels_.down, &QSplitter::splitterMoved, this, [this] { fits_differences_ = false; });
}

/// Two stages need the height more than the table does.
void RunTools::fitDifferences() {
    if (!fits_differences_ || !panels_.open()) return;
    constexpr int other_tabs = 26 * grid;
    const int tabs = panels_.bottom->tabBar()->sizeHint().height();
    const bool is_table = panels_.bottom->currentWidget() == panels_.comparison;
    const int wanted = is_table ? tabs + panels_.comparison->neededHeight() : other_tabs;
    // Rows come and go as a run plays. Neither the stages nor a button under the pointer should
    // bounce with them.
    const bool is_fitted = panels_.bottom->minimumHeight() > 0;
    if (is_fitted && wanted <= panels_.bottom->height() &&
        (workspace_.playback()->playing() || panels_.timeline->underMouse()))
        return;
    panels_.bottom->setMinimumHeight(is_table ? tabs : 0);  // 0: what the tallest tab needs
    panels_.down->setSizes({panels_.down->height() - panels_.down->handleWidth() - wanted, wanted});
}

void RunTools::compare() {
    if (panels_.comparison->comparing()) {
        panels_.comparison->stop();
        return;
    }
    QMenu* menu = makePopup(&panels_.window, u"compareMenu"_s);
    const auto entry = [&](const QString& text, const QString& id, const auto& choose) {
        menu->addAction(literalMenuText(text), this, choose)->setObjectName(id);
    };
    const scenario::Scenario& scenario = workspace_.recording().scenario();
    const auto variant = [&](const std::string& name) {
        if (name != scenario.variant)
            entry(toQt(ui::variant_title(scenario, name, workspace_.speech())),
                  u"variant:"_s + toQt(name), [this, name] {
                      panels_.comparison->withVariant(fromQt(opening_.openedName()), name);
                  });
    };
    variant({});
    for (const scenario::VariantInfo& each : scenario.variants) variant(each.name);
    const auto& branches = workspace_.branches();
    for (int i = 0; i < static_cast<int>(branches.size()); ++i)
        if (i != workspace_.currentBranch())
            entry(toQt(branches[static_cast<std::size_t>(i)].name), u"branch:%1"_s.arg(i),
                  [this, i] { panels_.comparison->withBranch(i); });
    menu->popup(panels_.window.mapToGlobal(
        QPoint(panels_.window.width() - menu->sizeHint().width() - 2 * grid, 6 * grid)));
}

void RunTools::connectProblems() {
    menus_.add(CommandGroup::view, u"viewTracks"_s, msg("Tracks"),
               {QKeySequence(Qt::Key_V, Qt::Key_T)},
               [this] {
                   panels_.wants_tracks = !panels_.wants_tracks;
                   panels_.fitTracks();
               },
               {.enabled = [this] { return panels_.open() && !panels_.lesson->active(); },
                .checked = [this] { return panels_.wants_tracks; }});
    panels_.world->setTaker([this](const QString& entity) { return pressOnStage(entity); });
    connect(panels_.world, &WorldPanel::restaged, &panels_, &WindowPanels::fitTracks);
    connect(panels_.timeline, &TimelinePanel::faultEndMoved, panels_.editing,
            [this](const sim::MovedEnd& moved) {
                if (auto* lesson = panels_.lesson->controller())
                    return lesson->move_end(moved.faults, moved.length);
                const auto changed =
                    with_fault_length(panels_.editing->draft(), moved.faults, moved.length);
                if (!changed) return panels_.say(toQt(changed.error()));
                panels_.editing->change(*changed, scenario::to_string(moved.length));
                panels_.problems->followToNextRun();
            });
    connect(panels_.problems, &ProblemsPanel::listed, this, [this] {
        const sim::Problems* found = panels_.problems->problems();
        QString title = workspace_.say("Problems");
        if (found != nullptr && !found->list().empty()) title += u" %1"_s.arg(found->list().size());
        panels_.side->setTabText(panels_.side->indexOf(panels_.problems), title);
        panels_.editor->showResult(
            found == nullptr || sim::is_stand_in(found->recording()->scenario()) ? QString()
            : found->list().empty() ? workspace_.say("No problems in this run")
                                    : toQt(title_of(found->list().front())));
        panels_.fitTracks();
    });
    connect(panels_.problems, &ProblemsPanel::stagingWanted, panels_.world, &WorldPanel::restage);
    connect(panels_.problems, &ProblemsPanel::stagingWanted, panels_.search, [this] {
        if (const sim::Problems* found = panels_.problems->problems())
            panels_.search->startFrom(found->checks());
    });
    connect(panels_.problems, &ProblemsPanel::comparisonWanted, panels_.comparison,
            &Comparison::withRun);
    connect(panels_.problems, &ProblemsPanel::explanationWanted, this,
            [this](const QString& check) {
                panels_.showBottom(Bottom::details);
                panels_.details->explain(fromQt(check));
            });
}

/// A click on a count or on a lost record asks why. A click on anything else asks what it is.
bool RunTools::pressOnStage(const QString& entity) {
    if (panels_.lesson->active()) return panels_.lesson->offerPoint(entity);
    const bool is_open = panels_.sideShown(Side::problems);
    // The inspector has much to say about a record that is still in a log.
    const bool is_inspected = entity.startsWith(u"record:"_s);
    if ((is_open || !is_inspected) && panels_.problems->press(fromQt(entity))) {
        if (!workspace_.presenter()) panels_.showSide(Side::problems);
        return !is_inspected;
    }
    if (is_open && !entity.isEmpty()) panels_.showSide(Side::inspector);
    return false;
}

void RunTools::connectEditing() {
    panels_.window.setAcceptDrops(true);
    const auto may_edit = [this] {
        return panels_.open() && !panels_.lesson->active() ? panels_.editing->document() != nullptr
                                                           : panels_.mayBecomeDocument();
    };
    const auto edit = [this] {
        if (panels_.open() && !panels_.lesson->active())
            return panels_.showEditor(panels_.editor->isHidden());
        if (panels_.sandbox() != nullptr) return panels_.sandbox()->toggleSettings();
        panels_.editor->showSettings();
        opening_.asDocument([this] { panels_.showEditor(true); });
    };
    menus_.add(CommandGroup::file, u"edit"_s, msg("Edit"), {Qt::Key_F2}, edit,
               {.enabled = may_edit, .checked = [this] {
                    return panels_.sandbox() != nullptr
                               ? panels_.sandbox()->showsSettings()
                               : panels_.open() && !panels_.editor->isHidden();
                }});
    menus_.add(CommandGroup::file, u"recent"_s, msg("Open recent…"),
               {Qt::CTRL | Qt::SHIFT | Qt::Key_O}, [this] { opening_.listRecentFiles(); },
               {.enabled = [this] { return !navigation_.recentFiles().isEmpty(); }});
    connect(panels_.editing, &Editing::changed, this, [this] {
        if (panels_.editing->document() == nullptr && !panels_.editor->isHidden())
            panels_.showEditor(false);
        panels_.commands.refresh();
    });
    connect(panels_.editing, &Editing::kept, &navigation_, &Navigation::noteRecent);
    connect(panels_.editing, &Editing::failed, this, [this] {
        panels_.showEditor(true);
        panels_.editor->showMistake();
    });
    connect(panels_.problems, &ProblemsPanel::fixWanted, panels_.editing, &Editing::addFix);
    panels_.acting->setSaver([this](const QString& file) { return panels_.editing->save(file); },
                             [this] { return panels_.editing->ownFile(); });
}

void RunTools::connectDocuments() {
    panels_.world->setIsDocument([this] { return panels_.isDocument(); });
    connect(panels_.world, &WorldPanel::findWanted, this, &RunTools::findRecord);
    connect(panels_.problems, &ProblemsPanel::searchWanted, this, &RunTools::searchFaults);
    connect(panels_.problems, &ProblemsPanel::prolongWanted, this,
            [this] { opening_.asDocument([this] { prolong(); }); });
    const auto show_first = [this] {
        panels_.showSide(Side::problems);
        panels_.problems->goToFirst();
    };
    connect(panels_.search, &SearchPanel::minimized, this,
            [this, show_first](const std::string& text) {
                const sim::RunDocument own =
                    panels_.editing->document() != nullptr
                        ? panels_.editing->whole()
                        : sim::RunDocument{.text = workspace_.recording().save()};
                panels_.editing->change(as_view_of(own, text), fromQt(workspace_.say("minimized")),
                                        show_first);
            });
    connect(panels_.search, &SearchPanel::subjectWanted, this, [this, show_first] {
        panels_.editing->change(*panels_.editing->whole().subject, fromQt(workspace_.say("yours")),
                                show_first);
    });
    const When in_document{.enabled = [this] { return panels_.open() && panels_.isDocument(); },
                           .needs_trace = true};
    menus_.add(
        CommandGroup::run, u"searchFaults"_s, msg("Search for faults"), {Qt::Key_F3},
        [this] { searchFaults(); }, in_document);
    menus_.add(CommandGroup::view, u"find"_s, msg("Find a record…"), {Qt::CTRL | Qt::Key_F},
               [this] { findRecord(); },
               {.enabled =
                    [this] {
                        return panels_.open() && panels_.isDocument() &&
                               panels_.world->shows() != sim::View::disk;
                    },
                .needs_trace = true});
    menus_.add(CommandGroup::run, u"continue"_s, msg("Keep the cluster running"),
               {Qt::CTRL | Qt::Key_Return}, [this] { opening_.asDocument([this] { prolong(); }); },
               {.enabled = [this] { return panels_.open() && panels_.mayBecomeDocument(); }});
}

void RunTools::prolong() {
    const Position at = workspace_.playback()->position();
    const sim::Continuation longer = continuation_of(workspace_.recording(), at.time, at.event);
    panels_.editing->change(prolonged(panels_.editing->document(), longer.text),
                            fromQt(workspace_.say("longer")));
}

void RunTools::findRecord() {
    askForRecord(workspace_, &panels_.window, [this](const sim::FoundRecord& record) {
        panels_.problems->stayHere();
        panels_.world->restage(record.staging());
        workspace_.playback()->seek(record.event);
        workspace_.follow(record.name);
        if (!workspace_.presenter()) panels_.showSide(Side::inspector);
    });
}

void RunTools::searchFaults() {
    const bool was_shown = panels_.bottomShown(Bottom::search);
    panels_.showBottom(Bottom::search);
    if (!was_shown)
        panels_.down->setSizes({panels_.window.height() * 3 / 5, panels_.window.height() * 2 / 5});
    panels_.search->search();
}

}  // namespace brokerscope::gui
