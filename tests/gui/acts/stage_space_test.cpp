// On a small screen, what surrounds the stage neither covers it nor takes its height.

#include "gui/lesson/lesson_panel.h"
#include "gui/sandbox/sandbox_page.h"
#include "tests/gui/support/scripted_window.h"

#include <QTableView>

namespace brokerscope::tests {
namespace {

class StageSpace : public testing::Test, public ScriptedWindow {
protected:
    StageSpace() { lines({"resize 1366x768", "open dup-lost-response", "wait idle"}); }

    QRect placeOf(const QWidget& widget) const {
        return {widget.mapTo(&window, QPoint()), widget.size()};
    }
    void expectToastsClearOf(const QWidget& stage) {
        const QRect before = placeOf(stage);
        for (const int words : {2, 200}) {
            window.panels().say(QStringLiteral("crashed ").repeated(words), QStringLiteral("Undo"));
            lines({"wait 0.1s"});
            EXPECT_TRUE(window.toast().isVisible());
            EXPECT_TRUE(window.rect().contains(placeOf(window.toast())));
            EXPECT_FALSE(placeOf(window.toast()).intersects(placeOf(stage))) << words;
            EXPECT_TRUE(words > 2 || placeOf(stage) == before) << "a short one moves nothing";
            window.toast().advance(3);
            EXPECT_EQ(placeOf(stage), before);
        }
    }
};

TEST_F(StageSpace, a_toast_never_covers_the_stage) {
    expectToastsClearOf(window.world());
    lines({"key F5", "wait idle"});
    expectToastsClearOf(window.world());
    window.navigation().showSandbox();
    lines({"wait idle"});
    expectToastsClearOf(window.sandbox()->stage());
}

TEST_F(StageSpace, more_branches_take_no_more_height_and_all_can_be_reached) {
    lines({"seek 12ms", "menu node:broker-2 crash/for-2s", "wait idle"});
    const int height = window.world().height();
    lines({"seek 20ms", "menu node:broker-1 pause/for-2s", "wait idle"});
    EXPECT_EQ(window.world().height(), height);
    lines({"click button:branches", "choose branch:0"});
    EXPECT_EQ(workspace.currentBranch(), 0);
    lines({"click button:branches", "choose branch:2"});
    EXPECT_EQ(workspace.currentBranch(), 2);
}

TEST_F(StageSpace, the_differences_take_only_the_height_of_their_rows) {
    lines({"key V", "key T"});  // a comparison has no tracks either
    const int alone = window.world().height();
    lines({"seek 0ms", "key Ctrl+D", "choose variant:idempotence", "wait idle"});
    EXPECT_GT(window.world().height(), alone - 85);
    lines({"key End", "wait idle"});
    const auto* table = window.findChild<QTableView*>(QStringLiteral("differences"));
    ASSERT_EQ(table->model()->rowCount(), 1);
    EXPECT_GE(table->viewport()->height(), table->rowHeight(0));
    EXPECT_LT(table->viewport()->height(), 2 * table->rowHeight(0));
    lines({"click tab:bottomPanel:0", "wait idle"});
    EXPECT_LT(window.world().height(), alone - 200) << "the events need more";
}

TEST_F(StageSpace, the_timeline_of_a_challenge_omits_the_idle_end_until_the_cursor_is_there) {
    lines({"lesson once-or-twice", "wait idle"});
    for (int i = 0; i < 30 && window.lesson().player()->challenge() == nullptr; ++i)
        lines({"key PgDown"});
    const auto middle = [&] {
        lines({"click time"});
        return workspace.playback()->time() - core::Instant{};
    };
    EXPECT_LT(middle(), core::milliseconds(40)) << "the last order is sent at 40 ms";
    lines({"key End"});
    EXPECT_GT(middle(), core::milliseconds(200));
    lines({"seek 10ms"});
    EXPECT_LT(middle(), core::milliseconds(40));
}

}  // namespace
}  // namespace brokerscope::tests
