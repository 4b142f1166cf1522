// Two runs side by side in the window.

#include "gui/app/main_window.h"
#include "gui/engine/literal_text.h"
#include "gui/engine/text.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/comparison.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"

#include <QSplitter>
#include <QTabBar>
#include <QTabWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

void MainWindow::connectComparison() {
    comparison_ = new Comparison(workspace_, this);
    comparison_->hide();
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
        if (starts) bottom_->addTab(comparison_, workspace_.say("Differences"));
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
    connect(comparison_, &Comparison::described, this, &MainWindow::fitDifferences);
    connect(bottom_, &QTabWidget::currentChanged, this, &MainWindow::fitDifferences);
    connect(&workspace_, &Workspace::playingChanged, this, &MainWindow::fitDifferences);
    connect(down_, &QSplitter::splitterMoved, this, [this] { fits_differences_ = false; });
}

/// Two stages need the height more than the table does.
void MainWindow::fitDifferences() {
    if (!fits_differences_ || !open()) return;
    constexpr int other_tabs = 26 * grid;
    const int tabs = bottom_->tabBar()->sizeHint().height();
    const bool is_table = bottom_->currentWidget() == comparison_;
    const int wanted = is_table ? tabs + comparison_->neededHeight() : other_tabs;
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
    QMenu* menu = makePopup(this, u"compareMenu"_s);
    const auto entry = [&](const QString& text, const QString& id, auto choose) {
        menu->addAction(literalMenuText(text), this, choose)->setObjectName(id);
    };
    const scenario::Scenario& scenario = workspace_.recording().scenario();
    const auto variant = [&](const std::string& name) {
        if (name != scenario.variant)
            entry(toQt(ui::variant_title(scenario, name, workspace_.speech())),
                  u"variant:"_s + toQt(name),
                  [this, name] { comparison_->withVariant(fromQt(opened_name_), name); });
    };
    variant({});
    for (const scenario::VariantInfo& each : scenario.variants) variant(each.name);
    const auto& branches = workspace_.branches();
    for (int i = 0; i < static_cast<int>(branches.size()); ++i)
        if (i != workspace_.currentBranch())
            entry(toQt(branches[static_cast<std::size_t>(i)].name), u"branch:%1"_s.arg(i),
                  [this, i] { comparison_->withBranch(i); });
    menu->popup(mapToGlobal(QPoint(width() - menu->sizeHint().width() - 2 * grid, 6 * grid)));
}

}  // namespace brokerscope::gui
