// Every run is a document with the same tools: settings, search, finding and sharing.

#include "gui/editor/editing.h"
#include "gui/engine/system_motion.h"
#include "gui/panels/results/problems_panel.h"
#include "gui/sandbox/sandbox_page.h"
#include "tests/gui/support/scripted_window.h"
#include "tests/support/paths.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QFile>
#include <QMenu>
#include <QTemporaryDir>

namespace brokerscope::tests {
namespace {

using namespace Qt::StringLiterals;

class Documents : public testing::Test, public ScriptedWindow {
protected:
    Documents() { lines({"resize 1366x768"}); }
    void open(const std::string& file) {
        line(u"open "_s + gui::toQt(source_path("tests/inputs/files/screen/") + file));
    }
    std::string score(const std::string& name) {
        gui::Canvas& canvas =
            window.sandbox() != nullptr ? window.sandbox()->stage() : window.world().stage();
        const sim::scene::Entity* found = canvas.list().find("button:score:" + name);
        return found != nullptr ? found->description : "";
    }
    bool has(const std::string& entity) {
        return !window.world().stage().placeOf(entity).isEmpty();
    }
    bool is_on(const QString& tab) { return window.commands().find(tab)->isChecked(); }
};

TEST_F(Documents, the_sandbox_keeps_its_names_score_and_tab_with_the_problems_open) {
    window.navigation().showSandbox();
    lines({"wait idle", "click button:break", "wait 30s", "click button:score:lost",
           "expect #5 was acknowledged", "click button:explain",
           "expect 1 acknowledged record lost", "expect #5", "refuse met the scenario"});
    EXPECT_EQ(score("lost"), "1");
    EXPECT_TRUE(is_on(u"sandbox"_s));
    EXPECT_FALSE(is_on(u"door-library"_s));
    lines({"expect Back to live", "click button:sandbox"});
    EXPECT_NE(window.sandbox(), nullptr);
}

TEST_F(Documents, the_sandbox_has_every_fault_and_every_setting) {
    window.navigation().showSandbox();
    lines({"wait 8s", "key Space", "click node:broker-2 right",
           "choose Stall the disk of broker-2…", "choose until ended manually"});
    window.activateWindow();
    const auto now = [&] { return window.sandbox()->controls().status().now; };
    const core::Instant before = now();
    lines({"expect until you use Restart on broker-2", "click button:edit", "type unclean",
           "click widget:setting:cluster.topics.orders.config.unclean.leader.election.enable",
           "type true", "key Return"});
    ASSERT_NE(window.sandbox(), nullptr) << "it is still live";
    EXPECT_EQ(now(), before);
    lines({"click button:editText"});
    EXPECT_TRUE(window.editing().text().contains(u"unclean.leader.election.enable: true"_s));
    EXPECT_TRUE(window.editing().text().contains(u"disk.stall"_s));
}

TEST_F(Documents, a_setting_fixes_the_loss_and_is_undone) {
    open("marketplace.yaml");
    lines({"click button:edit", "click tab:editTabs:0", "click widget:settingFilter",
           "type cashier acks", "expect Who must have a record",
           "click widget:setting:clients.cashier.producer.acks", "key Ctrl+A", "type some",
           "key Return", "expect expected one of"});
    EXPECT_FALSE(workspace.canUndo());
    lines({"key Ctrl+A", "type all", "key Return"});
    EXPECT_EQ(score("lost"), "0");
    lines({"click button:undo"});
    EXPECT_EQ(score("lost"), "3");
    lines({"click widget:newName", "type reports", "click button:addConsumer",
           "click button:zoom-out"});
    EXPECT_TRUE(has("node:reports"));
}

TEST_F(Documents, a_failing_cell_opens_its_minimized_run_on_its_problem) {
    lines({"open loss-acks1-crash", "key F3", "expect at-least-once fails in", "expect Never tried",
           "expect own faults were left out", "click button:failure-1",
           "expect acknowledged record", "expect In the branch"});
    EXPECT_NE(score("lost"), "0");
    EXPECT_EQ(workspace.branches().size(), 2U);
    const std::uint64_t own = workspace.branches().front().recording->hash();
    lines({"click button:leaveView"});
    EXPECT_EQ(workspace.recording().hash(), own);
}

TEST_F(Documents, a_record_is_found_by_its_value_and_the_stage_zooms_in_steps) {
    open("marketplace.yaml");
    lines({"click button:find", "type order 17", "expect 2 matches", "key Return",
           "expect partition"});
    window.activateWindow();
    EXPECT_EQ(workspace.followed(), "checkout/17");
    EXPECT_FALSE(has("node:cashier"));
    lines({"click button:zoom:orders"});
    EXPECT_TRUE(has("partition:orders/0") && has("partition:orders/2") &&
                !has("partition:clicks/0"));
    lines({"click button:zoom-out", "click button:zoom:clicks", "key V", "key L"});
    EXPECT_TRUE(has("partition:clicks/0") && !has("partition:clicks/1"));
}

TEST_F(Documents, a_lesson_becomes_a_document_that_is_kept_without_a_file) {
    lines({"lesson once-or-twice", "wait paused"});
    const sim::Position stop = workspace.playback()->position();
    lines({"click button:edit", "expect Topic orders", "click button:share"});
    EXPECT_EQ(workspace.playback()->position(), stop);
    lines({"type example.org", "expect #at=", "expect &text=", "key Escape"});
    window.activateWindow();
    window.editing().setKeeps(true);
    window.commands().find(u"continue"_s)->trigger();
    lines({"wait idle", "key End", "seek 20s", "menu node:shop send", "open life-of-a-record"});
    const QString kept = workspace.settings().text(u"recent"_s).section(u'\n', 0, 0);
    line(u"open "_s + kept);
    EXPECT_EQ(workspace.recording().report().counts.sent, 6);
}

TEST_F(Documents, a_continued_sandbox_of_an_earlier_release_opens_at_the_next_start) {
    QFile file(gui::toQt(source_path("tests/compat/4fb680f/sandbox/continued.yaml")));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    workspace.settings().setValue(u"sandbox/continued"_s, QString::fromUtf8(file.readAll()));
    window.opening().openKeptContinuation();
    lines({"wait idle"});
    EXPECT_EQ(workspace.playback()->time().ns, 200'416'641);
    EXPECT_EQ(workspace.settings().text(u"sandbox/continued"_s), QString());
    lines({"click button:sandbox"});
    EXPECT_NE(window.sandbox(), nullptr);
}

TEST_F(Documents, a_continued_run_is_saved_with_its_moment_and_its_layers) {
    line(u"open "_s + gui::toQt(source_path("tests/compat/4fb680f/sandbox/continued.yaml")));
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"saved.yaml"_s);
    window.world().pressControl("button:show:epochs");
    lines({"seek 30ms"});
    line(u"save "_s + file);
    window.world().pressControl("button:hide:epochs");
    lines({"open life-of-a-record"});
    line(u"open "_s + file);
    EXPECT_EQ(workspace.playback()->time().ns, 30'000'000);
    EXPECT_TRUE(workspace.viewer().staging().shown.has(sim::stage::Layer::epochs));
}

TEST(ReducedMotion, follows_the_desktop) {
    const QTemporaryDir folder;
    QFile file(folder.filePath(u"kdeglobals"_s));
    const QByteArray before = qgetenv("XDG_CONFIG_HOME");
    qputenv("XDG_CONFIG_HOME", folder.path().toUtf8());
    qputenv("XDG_CURRENT_DESKTOP", "KDE");
    EXPECT_FALSE(gui::systemReducesMotion());
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("[KDE]\nAnimationDurationFactor=0\n");
    file.close();
    EXPECT_TRUE(gui::Workspace().reducedMotion());
    qunsetenv("XDG_CURRENT_DESKTOP");
    qputenv("XDG_CONFIG_HOME", before);
}

TEST_F(Documents, the_audit_finds_a_loss_and_shows_it) {
    lines({"click button:door-audit", "click button:auditRun", "expect Paste or add",
           "click widget:auditText", "type acks=1", "click button:auditRun", "expect acks=all"});
    window.findChild<QAbstractButton*>(u"auditWatch-1"_s)->click();
    lines({"wait idle", "expect acknowledged record", "click button:door-audit",
           "expect Save the report"});
    window.findChild<QWidget*>(u"auditText"_s)->setFocus();
    lines({"type 1", "refuse Save the report"});
}

TEST_F(Documents, the_library_opens_before_it_is_read_and_every_menu_fits_a_low_screen) {
    window.navigation().showStartPage();
    window.commands().find(u"door-library"_s)->trigger();
    EXPECT_EQ(window.findChild<QWidget*>(u"cardPicture"_s), nullptr);
    lines({"wait idle"});
    EXPECT_GT(window.findChildren<QWidget*>(u"cardPicture"_s).size(), 100);
    for (const QMenu* menu : window.findChildren<QMenu*>())
        EXPECT_LE(menu->sizeHint().height(), 540) << gui::fromQt(menu->title());
}

}  // namespace
}  // namespace brokerscope::tests
