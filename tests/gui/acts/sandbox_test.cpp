// The sandbox in the window, by mouse and by keys.

#include "gui/panels/results/problems_panel.h"
#include "gui/sandbox/sandbox_page.h"
#include "sim/picture/scene/drawing/sketch.h"
#include "sim/scenario/load.h"
#include "tests/gui/support/scripted_window.h"

#include <QPushButton>
#include <QScrollArea>
#include <QTemporaryDir>

namespace brokerscope::tests {
namespace {

class SandboxWindow : public testing::Test, public ScriptedWindow {
protected:
    SandboxWindow() {
        window.navigation().showSandbox();
        line(QStringLiteral("wait idle"));
    }
    const sim::sandbox::Sandbox& model() { return window.sandbox()->controls().sandbox(); }
};

TEST_F(SandboxWindow, the_course_the_library_and_search_are_one_click_away) {
    lines({"click button:door-course", "click button:lesson-life-of-a-record", "wait idle"});
    EXPECT_TRUE(workspace.isOpen());
    lines({"click button:sandbox", "click button:door-library", "click button:sandbox", "key /",
           "type duplicate", "key Return", "wait idle"});
    EXPECT_EQ(window.sandbox(), nullptr);
    EXPECT_TRUE(workspace.isOpen());
}

TEST_F(SandboxWindow, keys_alone_crash_a_broker_and_undo_it) {
    lines({"key 1", "key Tab", "key Shift+Tab", "key Return", "wait 1s"});
    EXPECT_FALSE(model().run().is_running("broker-1"));
    lines({"key Ctrl+Z", "wait 1s"});
    EXPECT_TRUE(model().run().is_running("broker-1"));
    lines({"key Space"});
    const core::Instant stopped = model().now();
    lines({"wait 1s"});
    EXPECT_EQ(model().now(), stopped);
}

TEST_F(SandboxWindow, dragging_the_end_of_a_crash_restarts_the_broker_earlier) {
    lines({"click button:crash", "click node:broker-1", "wait 10s", "key Space",
           "drag fault-end:0 -150,0", "wait 1s"});
    EXPECT_TRUE(model().run().is_running("broker-1"));
}

TEST_F(SandboxWindow, a_typed_key_is_in_the_saved_scenario) {
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("mine.yaml"));
    lines({"click button:more", "click button:key", "type bob", "key Return",
           "click button:send:producer-1", "wait 1s"});
    line(QStringLiteral("save ") + path);
    const auto saved = sim::scenario::load_file(gui::fromQt(path));
    ASSERT_TRUE(saved.has_value());
    EXPECT_EQ(saved->faults.size(), 1U);
    EXPECT_TRUE(model().scenario_text().contains("key: bob"));
}

TEST_F(SandboxWindow, what_the_search_finds_leads_to_its_explanation) {
    lines({"click button:break", "wait idle", "wait 30s", "click button:score:lost",
           "expect #5 was acknowledged", "click button:explain", "wait idle",
           "expect before the record was replicated", "click button:step-1", "expect stores #5",
           "expect acknowledged record"});
    EXPECT_TRUE(workspace.followed().starts_with("producer-1/"));
    lines({"click button:sandbox", "key Escape"});
    EXPECT_GT(model().account().scores()[sim::Score::lost], 0) << "the sandbox is as it was left";
}

TEST_F(SandboxWindow, explain_counts_what_the_score_did_and_says_what_follows) {
    lines({"seek 14.4s", "click button:crash", "click node:broker-1", "seek +8s",
           "click button:restart", "click node:broker-1", "seek +20s", "click button:isolate",
           "click node:broker-2", "seek +15s", "click button:score:lost"});
    const std::int64_t lost = model().account().scores()[sim::Score::lost];
    ASSERT_GT(lost, 0);
    lines({"click button:explain", "wait idle"});
    const sim::ListedProblem& problem = window.problems().problems()->list().front();
    EXPECT_EQ(problem.records_harmed, lost);
    EXPECT_GT(problem.records_later, 0);
    lines({"expect this run ends your faults"});
}

TEST_F(SandboxWindow, explain_calls_no_record_acknowledged_under_acks_0) {
    lines({"click button:acks:0", "click button:break", "wait idle", "seek 30s",
           "click button:score:lost", "click button:explain", "wait idle", "expect sent record",
           "refuse acknowledged record", "refuse Acked:"});
}

TEST_F(SandboxWindow, a_script_seeks_in_it_and_its_clock_is_translated) {
    lines({"seek 30s", "expect Live, 30 s", "seek -10s", "expect 20 s", "key End", "key Ctrl+L",
           "refuse Live"});
}

TEST_F(SandboxWindow, a_typed_value_is_sent) {
    lines({"click button:more", "click button:value", "type paid", "key Return",
           "click button:send:producer-1", "wait 1s"});
    EXPECT_TRUE(model().scenario_text().contains("key: alice, value: paid"));
}

TEST_F(SandboxWindow, a_saved_sandbox_reopens_with_its_controls) {
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("for class.yaml"));
    lines({"click button:crash", "click node:broker-1", "wait 2s"});
    const core::Instant saved_at = model().now();
    line(QStringLiteral("save ") + path);
    lines({"click button:reset", "open dup-lost-response", "wait idle"});
    line(QStringLiteral("open ") + path);
    ASSERT_NE(window.sandbox(), nullptr);
    EXPECT_EQ(model().now(), saved_at);
    EXPECT_FALSE(model().run().is_running("broker-1"));
    lines({"click button:restart", "click node:broker-1", "key Space", "wait 2s"});
    EXPECT_TRUE(model().run().is_running("broker-1"));
}

TEST_F(SandboxWindow, the_next_start_continues_the_sandbox_until_it_is_reset) {
    const auto brokers_at_start = [&](bool is_scripted) {
        return gui::SandboxPage(workspace, window.commands(), is_scripted, nullptr)
            .controls()
            .sandbox()
            .deployment()
            .brokers();
    };
    gui::SandboxPage idle(workspace, window.commands(), false, nullptr);
    gui::SandboxPage used(workspace, window.commands(), false, nullptr);
    used.press("button:brokers:+");
    used.keep();
    idle.keep();
    EXPECT_EQ(brokers_at_start(false), 3);
    EXPECT_EQ(brokers_at_start(true), 2);
    gui::SandboxPage restored(workspace, window.commands(), false, nullptr);
    used.press("button:brokers:+");
    used.keep();
    restored.keep();
    EXPECT_EQ(brokers_at_start(false), 4);
    used.press("button:reset");
    used.keep();
    EXPECT_EQ(brokers_at_start(false), 2);
}

TEST_F(SandboxWindow, the_actions_that_a_rewind_replaces_are_in_the_recent_files) {
    lines({"wait 6s", "click button:crash", "click node:broker-1", "wait 1s", "key Shift+Left"});
    window.panels().setManualTime(false);
    lines({"click button:consumers:+"});
    window.panels().setManualTime(true);
    line(QStringLiteral("open ") + workspace.settings().text(QStringLiteral("recent")));
    ASSERT_NE(window.sandbox(), nullptr);
    EXPECT_FALSE(model().run().is_running("broker-1"));
}

TEST_F(SandboxWindow, every_control_is_in_the_window_and_a_callout_does_not_move_the_stage) {
    for (const char* size : {"resize 1920x1080", "resize 960x540", "resize 1366x768"}) {
        lines({size});
        const QRect stage = window.sandbox()->stage().geometry();
        lines({"click node:broker-1", "expect Leader of"});
        EXPECT_EQ(window.sandbox()->stage().geometry(), stage) << size;
        lines({"click button:dismiss", "click button:more"});
        EXPECT_GE(window.sandbox()->stage().height(), 240) << size;
        for (auto* button : window.sandbox()->findChildren<QPushButton*>())
            if (button->isVisible()) {
                window.sandbox()
                    ->findChild<QScrollArea*>(QString(), Qt::FindDirectChildrenOnly)
                    ->ensureWidgetVisible(button, 0, 0);
                EXPECT_EQ(button->visibleRegion().boundingRect(), button->rect())
                    << size << " " << gui::fromQt(button->objectName());
            }
        lines({"click button:more"});
    }
}

TEST_F(SandboxWindow, a_replay_has_the_same_faults_keys_and_transport_bar) {
    lines({"open dup-lost-response", "seek 12ms", "key 1", "key Return",
           "expect crashed at 0.012 s", "click button:undo", "refuse crashed at",
           "click button:isolate", "key Escape", "click node:broker-2"});
    EXPECT_FALSE(workspace.canUndo()) << "Escape has put the tool down";
    lines({"click button:isolate", "click node:broker-2", "expect isolated", "key 5",
           "click node:broker-2"});
    EXPECT_EQ(window.world().stage().list().find("node:broker-2")->description, "up");
}

TEST_F(SandboxWindow, it_is_exported_and_inspected_like_any_run) {
    const QTemporaryDir folder;
    lines({"click node:broker-2 right", "choose Crash", "wait 1s"});
    for (const auto& [key, name] :
         {std::pair("key Ctrl+E", "a.svg"), {"key Ctrl+Shift+E", "a.html"}}) {
        QFile file(folder.filePath(QString::fromUtf8(name)));
        lines({key, "click widget:exportFile", "key Ctrl+A"});
        line(QStringLiteral("type ") + file.fileName());
        lines({"click button:exportSave"});
        window.activateWindow();
        lines({"wait idle"});
        ASSERT_TRUE(file.open(QIODevice::ReadOnly)) << name;
        EXPECT_TRUE(file.readAll().contains("crashed")) << name;
    }
    const core::Instant now = model().now();
    lines({"key V", "key E"});
    EXPECT_TRUE(window.panels().bottomShown(gui::Bottom::events));
    EXPECT_EQ(workspace.playback()->time(), now);
}

TEST_F(SandboxWindow, the_next_lesson_of_the_course_is_readable) {
    lines({"click button:door-course", "wait idle"});
    const QWidget* row = window.findChild<QWidget*>(QStringLiteral("lesson-why-a-queue"));
    ASSERT_NE(row, nullptr);
    const QColor ground =
        window.grab().toImage().pixelColor(row->mapTo(&window, QPoint(row->width() / 2, 5)));
    const auto part = [](int value) { return static_cast<std::uint8_t>(value); };
    EXPECT_GE(sim::scene::contrast({part(ground.red()), part(ground.green()), part(ground.blue())},
                                   workspace.theme().quiet),
              4.5);
}

}  // namespace
}  // namespace brokerscope::tests
