#include "gui/page/table_view.h"
#include "gui/panels/inspection_panel.h"
#include "gui/panels/results/details_panel.h"
#include "tests/gui/page/open_workspace.h"

#include <QLabel>
#include <QLineEdit>
#include <QTextBrowser>

namespace brokerscope::gui {
namespace {

using Panels = tests::OpenWorkspace;

TEST_F(Panels, a_life_grows_with_the_cursor) {
    InspectorPanel panel(workspace_, nullptr);
    panel.show();
    const auto life = [&] {
        const auto* view = panel.findChild<TableView*>();
        return view == nullptr ? ui::Table{} : view->table();
    };
    workspace_.follow("shop/1");
    EXPECT_EQ(life().size, 0U);
    std::size_t before = 0;
    while (playback().step_forward() && !playback().at_end()) {
        EXPECT_GE(life().size, before);
        before = life().size;
        if (before > 0) {
            EXPECT_LE(life().row(before - 1).action.number(), playback().position().event.value);
        }
    }
    EXPECT_GT(before, 8U);
    playback().to_start();
    EXPECT_EQ(life().size, 0U);
    workspace_.follow("nobody/1");
    playback().to_end();
    EXPECT_EQ(life().size, 0U);
}

TEST_F(Panels, typing_survives_while_the_run_moves) {
    InspectorPanel panel(workspace_, nullptr);
    panel.show();
    workspace_.follow("shop/1");
    auto* field = panel.findChild<QLineEdit*>();
    field->setText(QStringLiteral(" shop/2"));
    playback().to_end();
    ASSERT_EQ(panel.findChild<QLineEdit*>(), field);
    Q_EMIT field->returnPressed();
    EXPECT_EQ(workspace_.followed(), "shop/2");
}

TEST_F(Panels, the_report_is_told_only_when_all_is_revealed) {
    workspace_.setRevealsAll(false);
    DetailsPanel panel(workspace_, nullptr);
    panel.show();
    panel.explain("");
    ASSERT_TRUE(workspace_.engine().waitUntilIdle());
    EXPECT_EQ(panel.findChild<QLabel*>(QStringLiteral("report")), nullptr);
    EXPECT_EQ(panel.findChild<QTextBrowser*>(), nullptr);
    workspace_.setRevealsAll(true);
    ASSERT_NE(panel.findChild<QLabel*>(QStringLiteral("report")), nullptr);
}

TEST_F(Panels, a_finding_is_explained_and_its_times_are_links) {
    DetailsPanel panel(workspace_, nullptr);
    panel.show();
    panel.explain("");
    ASSERT_TRUE(workspace_.engine().waitUntilIdle());
    auto* story = panel.findChild<QTextBrowser*>();
    ASSERT_NE(story, nullptr);
    EXPECT_TRUE(story->toPlainText().contains(QStringLiteral("What happened")));
    EXPECT_TRUE(story->toPlainText().contains(QStringLiteral("Changes that were tried")));
    EXPECT_TRUE(playback().at_start());
    Q_EMIT story->anchorClicked(QUrl(QStringLiteral("link:1")));
    EXPECT_FALSE(playback().at_start());
}

}  // namespace
}  // namespace brokerscope::gui
