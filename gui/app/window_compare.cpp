// Two runs side by side in the window.

#include "gui/app/main_window.h"
#include "gui/engine/literal_text.h"
#include "gui/engine/text.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/comparison.h"
#include "gui/panels/differences_panel.h"
#include "gui/widgets/style.h"

#include <QMenu>
#include <QSplitter>
#include <QTabBar>
#include <QTabWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

void MainWindow::connectComparison() {
    comparison_ = new Comparison(workspace_, this);
    differences_ = new DifferencesPanel(workspace_, *comparison_, this);
    differences_->hide();
    differences_->setBackgroundRole(QPalette::Base);
    differences_->setAutoFillBackground(true);
    add(CommandGroup::view, u"compare"_s, msg("Compare…"), {Qt::CTRL | Qt::Key_D},
        [this] { compare(); },
        {.enabled =
             [this] {
                 return comparison_->comparing() ||
                        (open() && !lesson_->active() &&
                         (!workspace_.recording().scenario().variants.empty() ||
                          workspace_.branches().size() > 1));
             },
         .checked = [this] { return comparison_->comparing(); },
         .line_before = true});
    connect(comparison_, &Comparison::changed, this, [this] {
        const bool comparing = comparison_->comparing();
        world_->compareWith(
            comparison_->second(), [this] { return comparison_->position(); },
            comparison_->firstTitle(), comparison_->secondTitle());
        const bool starts = comparing && bottom_->count() == bottom_always;
        if (starts) bottom_->addTab(differences_, workspace_.say("Differences"));
        if (!comparing && bottom_->count() > bottom_always) {
            bottom_->removeTab(bottom_always);
            fits_differences_ = false;
            bottom_->setMinimumHeight(0);
            bottom_->hide();
        }
        side_->setVisible(!comparing && !workspace_.presenter());
        fitTracks();
        if (starts) {
            fits_differences_ = true;
            showBottom(Bottom::differences);
        }
        commands_.refresh();
    });
    connect(differences_, &DifferencesPanel::refreshed, this, &MainWindow::fitDifferences);
    connect(bottom_, &QTabWidget::currentChanged, this, &MainWindow::fitDifferences);
    connect(&workspace_, &Workspace::playingChanged, this, &MainWindow::fitDifferences);
    connect(down_, &QSplitter::splitterMoved, this, [this] { fits_differences_ = false; });
}

/// Two stages need the height more than the table does.
void MainWindow::fitDifferences() {
    if (!fits_differences_ || !open()) return;
    constexpr int other_tabs = 26 * grid;
    const int tabs = bottom_->tabBar()->sizeHint().height();
    const bool is_table = bottom_->currentWidget() == differences_;
    const int wanted = is_table ? tabs + differences_->neededHeight() : other_tabs;
    // Rows come and go as a run plays. Neither the stages nor a button under the pointer should
    // bounce with them.
    const bool is_fitted = bottom_->minimumHeight() > 0;
    if (is_fitted && wanted <= bottom_->height() &&
        (workspace_.playback()->playing() || timeline_->underMouse()))
        return;
    bottom_->setMinimumHeight(is_table ? tabs : 0);  // 0: what the tallest tab needs
    down_->setSizes({down_->height() - down_->handleWidth() - wanted, wanted});
}

void MainWindow::compare() {
    if (comparison_->comparing()) {
        comparison_->stop();
        return;
    }
    auto* menu = new QMenu(this);
    menu->setObjectName(u"compareMenu"_s);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const auto entry = [&](const QString& text, const QString& id, auto choose) {
        QAction* action = menu->addAction(literalMenuText(text));
        action->setObjectName(id);
        connect(action, &QAction::triggered, this, choose);
    };
    const scenario::Scenario& scenario = workspace_.recording().scenario();
    const auto variant = [&](const QString& text, const std::string& name) {
        if (name != scenario.variant)
            entry(text, u"variant:"_s + toQt(name),
                  [this, name] { comparison_->withVariant(fromQt(opened_name_), name); });
    };
    variant(workspace_.say("Base scenario"), {});
    for (const scenario::VariantInfo& each : scenario.variants) {
        const std::string& title = each.title.in(workspace_.language());
        variant(toQt(title.empty() ? each.name : title), each.name);
    }
    const auto& branches = workspace_.branches();
    for (int i = 0; i < static_cast<int>(branches.size()); ++i)
        if (i != workspace_.currentBranch())
            entry(toQt(branches[static_cast<std::size_t>(i)].name), u"branch:%1"_s.arg(i),
                  [this, i] { comparison_->withBranch(i); });
    menu->popup(mapToGlobal(QPoint(width() - menu->sizeHint().width() - 2 * grid, 6 * grid)));
}

}  // namespace brokerscope::gui
