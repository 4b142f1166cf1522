// Real programs, while the window is open.

#include "core/protocol/api_versions.h"
#include "gui/panels/acting.h"
#include "gui/panels/serve_bar.h"
#include "sim/session/replay.h"
#include "tests/gui/support/scripted_window.h"
#include "tests/support/paths.h"
#include "tests/support/real_client.h"

#include <QDeadlineTimer>
#include <QLabel>
#include <QTemporaryDir>

#include <functional>

namespace brokerscope::tests {
namespace {

/// Lets the window live until it is so.
bool soon(const std::function<bool()>& holds) {
    const QDeadlineTimer last(20'000);
    while (!holds() && !last.hasExpired())
        QCoreApplication::processEvents(QEventLoop::AllEvents | QEventLoop::WaitForMoreEvents, 20);
    return holds();
}

core::Endpoint first_broker(const QString& bootstrap) {
    const QString first = bootstrap.section(u'=', 1).section(u',', 0, 0);
    return {gui::fromQt(first.section(u':', 0, 0)), first.section(u':', 1).toInt()};
}

TEST(Serve, shows_a_program_as_an_actor_while_it_runs_and_lets_the_person_act) {
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle", "key Ctrl+K"});
    const auto* where = it.window.findChild<QLabel*>(QStringLiteral("serveWhere"));
    ASSERT_TRUE(soon([&] { return where->text().startsWith(QStringLiteral("bootstrap")); }));
    test::RealClient program(first_broker(where->text()));
    program.ask(test::frame(0, 1, core::ApiVersionsRequest{}));
    EXPECT_FALSE(program.answer().empty());

    const auto is_up = [&](std::string_view name) {
        const sim::ClusterView& view = it.workspace.playback()->view();
        const core::trace::Name* known = view.names().find(name);
        const sim::NodeView* node = known != nullptr ? view.node(*known) : nullptr;
        return node != nullptr && node->state == sim::ProcessState::up;
    };
    EXPECT_TRUE(soon([&] { return is_up("my-app"); }));
    EXPECT_TRUE(is_up("broker-2"));
    it.workspace.select("node:broker-2");
    it.lines({"key K"});
    EXPECT_TRUE(soon([&] { return !is_up("broker-2"); }));
    it.lines({"click button:restart", "click node:broker-2"});
    EXPECT_TRUE(soon([&] { return is_up("broker-2"); }));
    EXPECT_EQ(it.workspace.branches().size(), 1u)
        << "it was done to the cluster, not to its picture";

    it.lines({"click widget:serveEnd", "wait idle"});
    EXPECT_FALSE(where->isVisible());
    EXPECT_TRUE(it.workspace.playback()->at_end());
}

/// The window serves, and a program that the scenario does not know has written an order.
class Serving : public testing::Test {
protected:
    void SetUp() override {
        it.lines({"open dup-lost-response", "wait idle", "key Ctrl+K"});
        const auto* where = it.window.findChild<QLabel*>(QStringLiteral("serveWhere"));
        ASSERT_TRUE(soon([&] { return where->text().startsWith(QStringLiteral("bootstrap")); }));
        program.emplace(first_broker(where->text()));
        program->ask(test::frame(7, 1, test::order("mine")));
        ASSERT_TRUE(soon([&] { return is(sim::ProcessState::up); }));
    }
    bool is(sim::ProcessState state) {
        const sim::ClusterView& view = it.workspace.playback()->view();
        const core::trace::Name* known = view.names().find("my-app");
        const sim::NodeView* node = known != nullptr ? view.node(*known) : nullptr;
        return node != nullptr && node->state == state;
    }
    void end() { it.lines({"click widget:serveEnd", "wait idle"}); }

    ScriptedWindow it;
    std::optional<test::RealClient> program;
};

TEST_F(Serving, what_was_done_until_it_is_undone_can_be_undone) {
    ASSERT_TRUE(it.window.acting().act("node:my-app", "pause"));
    ASSERT_TRUE(soon([&] { return is(sim::ProcessState::paused); }));
    it.workspace.select("node:my-app");
    it.lines({"key U"});
    EXPECT_TRUE(soon([&] { return is(sim::ProcessState::up); }));
}

TEST_F(Serving, what_is_saved_is_a_recording_that_replays) {
    ASSERT_TRUE(it.window.acting().act("node:broker-3", "crash"));
    end();
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("mine.trace"));
    ASSERT_TRUE(it.window.acting().save(file));
    const auto stored = sim::open_run(gui::fromQt(file));
    ASSERT_TRUE(stored.has_value()) << stored.error();
    EXPECT_NE(stored->scenario.client("my-app"), nullptr);
    EXPECT_EQ(sim::replay(*stored).value().hash, it.workspace.recording().hash());
}

TEST_F(Serving, the_past_of_real_programs_cannot_be_changed) {
    const core::Instant then = it.workspace.playback()->time();
    end();
    it.workspace.playback()->seek(then);
    EXPECT_FALSE(it.window.acting().act("node:broker-1", "crash"));
}

TEST_F(Serving, the_picture_of_the_last_cluster_does_not_steer_the_next) {
    const core::Instant then = it.workspace.playback()->time();
    end();
    it.workspace.playback()->seek(then);
    it.window.findChild<gui::ServeBar*>()->toggle();
    EXPECT_FALSE(it.window.acting().act("node:my-app", "crash"));
}

TEST(Serve, opens_no_port_without_the_security_that_the_scenario_asks_for) {
    ScriptedWindow it;
    QString complaint;
    QObject::connect(&it.workspace, &gui::Workspace::failed,
                     [&](const QString& why) { complaint = why; });
    it.window.opening().openScenario(gui::toQt(source_path("tests/inputs/files/secured.yaml")), {});
    it.lines({"wait idle", "key Ctrl+K"});
    EXPECT_TRUE(complaint.contains(QStringLiteral("Not served"))) << gui::fromQt(complaint);
    EXPECT_FALSE(it.window.findChild<QWidget*>(QStringLiteral("serveBar"))->isVisible());
}

TEST(Serve, shows_the_next_cluster_too) {
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle"});
    const auto* live = it.window.findChild<QWidget*>(QStringLiteral("serveBar"));
    for (int turn = 0; turn < 3; ++turn) {
        const auto before = it.workspace.sharedRecording();
        it.lines({"key Ctrl+K"});
        EXPECT_TRUE(soon([&] { return it.workspace.sharedRecording() != before; })) << turn;
        it.lines({"key Ctrl+K", "wait idle"});
        EXPECT_FALSE(live->isVisible());
    }
}

}  // namespace
}  // namespace brokerscope::tests
