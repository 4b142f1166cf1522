// The sandbox in the window, by mouse and by keys.

#include "gui/sandbox/sandbox_page.h"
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
    lines(
        {"click button:key", "type bob", "key Return", "click button:send:producer-1", "wait 1s"});
    line(QStringLiteral("save ") + path);
    const auto saved = sim::scenario::load_file(gui::fromQt(path));
    ASSERT_TRUE(saved.has_value());
    EXPECT_EQ(saved->faults.size(), 1U);
    EXPECT_TRUE(model().scenario_text().contains("key: bob"));
}

TEST_F(SandboxWindow, what_the_search_finds_leads_to_its_explanation) {
    lines({"click button:break", "wait idle", "wait 30s", "click button:score:lost",
           "click button:explain", "wait idle", "expect lost-acked"});
    EXPECT_TRUE(workspace.followed().starts_with("producer-1/"));
    lines({"click button:sandbox"});
    EXPECT_GT(model().run().harm().lost, 0) << "the sandbox is as it was left";
}

TEST_F(SandboxWindow, a_typed_value_is_sent) {
    lines({"click button:value", "type paid", "key Return", "click button:send:producer-1",
           "wait 1s"});
    EXPECT_TRUE(model().scenario_text().contains("key: alice, value: paid"));
}

}  // namespace
}  // namespace brokerscope::tests
