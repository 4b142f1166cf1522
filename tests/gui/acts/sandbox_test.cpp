// The sandbox in the window, by mouse and by keys.

#include "gui/sandbox/sandbox_page.h"
#include "sim/picture/scene/drawing/sketch.h"
#include "sim/scenario/load.h"
#include "tests/gui/support/scripted_window.h"

#include <QTemporaryDir>

namespace brokerscope::tests {
namespace {

class SandboxWindow : public testing::Test, public ScriptedWindow {
protected:
    SandboxWindow() {
        window.showSandbox();
        line(QStringLiteral("wait idle"));
    }
    const sim::sandbox::Sandbox& model() { return window.sandbox()->sandboxScreen().sandbox(); }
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
           "click button:explain", "wait idle", "expect #5 was acknowledged",
           "expect before the record was replicated", "click button:step:0", "expect stores #5",
           "click button:trace", "wait idle", "expect acknowledged record"});
    EXPECT_TRUE(workspace.followed().starts_with("producer-1/"));
    lines({"click button:sandbox", "key Escape"});
    EXPECT_GT(model().account().scores()[sim::Score::lost], 0) << "the sandbox is as it was left";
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
        return gui::SandboxPage(workspace, is_scripted, nullptr)
            .sandboxScreen()
            .sandbox()
            .deployment()
            .brokers();
    };
    gui::SandboxPage idle(workspace, false, nullptr);
    gui::SandboxPage used(workspace, false, nullptr);
    used.press("button:brokers:+");
    used.keep();
    idle.keep();
    EXPECT_EQ(brokers_at_start(false), 3);
    EXPECT_EQ(brokers_at_start(true), 2);
    gui::SandboxPage restored(workspace, false, nullptr);
    used.press("button:brokers:+");
    used.keep();
    restored.keep();
    EXPECT_EQ(brokers_at_start(false), 4);
    used.press("button:reset");
    used.keep();
    EXPECT_EQ(brokers_at_start(false), 2);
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
    EXPECT_TRUE(window.bottomShown(gui::MainWindow::Bottom::events));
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
