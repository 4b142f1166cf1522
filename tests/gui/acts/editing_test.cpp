// A scenario is edited next to its stage, and nothing that the user has done gets lost.

#include "gui/editor/editing.h"
#include "core/base/random.h"
#include "gui/editor/scenario_editor.h"
#include "gui/panels/results/problems_panel.h"
#include "gui/panels/top_bar.h"
#include "sim/scenario/load.h"
#include "tests/gui/support/scripted_window.h"

#include <QDropEvent>
#include <QElapsedTimer>
#include <QFile>
#include <QMimeData>
#include <QTemporaryDir>

namespace brokerscope::tests {
namespace {

using namespace Qt::StringLiterals;

constexpr auto shop_file = R"(# The shop, as it runs in production.
scenario: shop
title: Shop
cluster:
  brokers: 3
  topics:
    orders: {replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: 1, linger.ms: 0}  # for speed
    send: {topic: orders, count: 10, every: 100ms}
faults:
  - {at: 450ms, do: {cut: [broker-1, [broker-2, broker-3]]}, for: 1s}
  - {at: 750ms, do: {crash: broker-1}, for: 15s}
expect: {lost-acked: 0}
)";

class EditedFile : public testing::Test, public ScriptedWindow {
protected:
    EditedFile() {
        write(QString::fromUtf8(shop_file));
        line(u"open "_s + path());
    }
    QString path() const { return folder_.filePath(u"shop.yaml"_s); }
    void write(const QString& text) const {
        QFile file(path());
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text.toUtf8());
    }
    QString read() const {
        QFile file(path());
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
    void act() { lines({"seek 200ms", "menu node:broker-3 pause/for-2s"}); }
    static std::size_t faults_in(const gui::Workspace& of) {
        return of.recording().report().faults.size();
    }
    std::int64_t sent() const { return workspace.recording().report().counts.sent; }
    /// The system tells of a changed file when it likes.
    void wait_until_sent(std::int64_t count) {
        QElapsedTimer clock;
        for (clock.start(); clock.elapsed() < 10'000 && sent() != count;)
            QApplication::processEvents(QEventLoop::AllEvents, 20);
        ASSERT_EQ(sent(), count);
    }
    gui::ScenarioEditor& editor() { return *window.findChild<gui::ScenarioEditor*>(); }

private:
    QTemporaryDir folder_;
};

TEST_F(EditedFile, with_a_mistake_opens_in_the_editor_at_that_line_and_is_saved_once_it_is_right) {
    line(u"open dup-lost-response"_s);
    write(QString::fromUtf8(shop_file).replace(u"count: 10"_s, u"count: x10"_s));
    script.step(u"open "_s + path());
    lines({"wait idle", "expect Line 11:", "key Delete", "wait idle"});
    window.flushEditor();
    lines({"wait idle"});
    EXPECT_EQ(sent(), 10);
    EXPECT_EQ(window.findChild<gui::Editing*>()->ownFile(), path());
}

TEST_F(EditedFile, typing_that_does_not_run_returns_with_its_branch) {
    auto& editing = *window.findChild<gui::Editing*>();
    editing.setText(editing.text().replace(u"count: 10"_s, u"count: 5"_s));
    lines({"wait idle"});
    editing.setText(editing.text() + u"unfinished: ["_s);
    workspace.undo();
    EXPECT_FALSE(editing.text().contains(u"unfinished"_s));
    workspace.redo();
    EXPECT_TRUE(editing.text().endsWith(u"unfinished: ["_s));
    EXPECT_FALSE(editing.errors().empty());
}

TEST_F(EditedFile, typing_reruns_at_the_same_time_with_the_actions_and_shows_errors_at_their_line) {
    act();
    lines({"seek 3s", "click button:edit"});
    editor().goTo(11, 35);
    lines({"key Shift+Left", "type x", "expect Line 11:", "expect last text that was valid"});
    EXPECT_EQ(sent(), 10);
    lines({"key Shift+Left", "type 2", "refuse Line 11:", "expect shop.yaml, not saved"});
    EXPECT_EQ(sent(), 20);
    EXPECT_EQ(faults_in(workspace), 3U);
    EXPECT_EQ(workspace.playback()->time(), core::Instant{core::seconds(3).ns});
    EXPECT_EQ(workspace.branches().size(), 3U) << "a series of edits is one branch";
    workspace.undo();
    EXPECT_TRUE(editor().text().contains(u"count: 10"_s));
}

TEST_F(EditedFile, a_setting_is_completed) {
    lines({"click button:edit"});
    editor().goTo(10, 37);
    lines({"type , enable.idem", "expect It needs acks=all", "key Return", "type false"});
    EXPECT_TRUE(editor().text().contains(u"linger.ms: 0, enable.idempotence: false}"_s));
}

TEST_F(EditedFile, a_fix_and_an_action_are_saved_among_the_comments_and_give_the_same_trace) {
    lines({"click button:applyFix"});
    act();
    line(u"save "_s + path());
    EXPECT_TRUE(read().startsWith(u"# The shop, as it runs"_s));
    EXPECT_TRUE(read().contains(u"{acks: all, linger.ms: 0}  # for speed"_s)) << qPrintable(read());
    EXPECT_EQ(sim::Recording::make(sim::scenario::load_file(gui::fromQt(path())).value())->hash(),
              workspace.recording().hash());
    write(read().replace(u"count: 10"_s, u"count: 12"_s));
    wait_until_sent(12);
    EXPECT_EQ(faults_in(workspace), 3U) << "the saved action must not happen twice";
}

TEST_F(EditedFile, a_change_on_disk_keeps_the_actions) {
    act();
    write(read().replace(u"count: 10"_s, u"count: 12"_s));
    wait_until_sent(12);
    EXPECT_EQ(faults_in(workspace), 3U);
}

TEST_F(EditedFile, quitting_keeps_the_actions_until_they_are_undone) {
    window.editing().setKeeps(true);
    act();
    window.close();
    for (const std::size_t expected : {3U, 2U}) {
        ScriptedWindow later;
        later.window.editing().setKeeps(true);
        later.line(u"open "_s + path());
        EXPECT_EQ(faults_in(later.workspace), expected);
        later.workspace.undo();
        later.window.close();
    }
}

TEST_F(EditedFile, any_typing_actions_pages_and_restarts_keep_the_text_and_the_actions) {
    for (std::uint64_t seed = 1; seed <= 4; ++seed) {
        auto random = core::RandomStream::named(seed, "desktop editor");
        const QString file = path() + u"-%1.yaml"_s.arg(seed);
        ASSERT_TRUE(QFile::copy(path(), file));
        std::optional<ScriptedWindow> user;
        const auto restart = [&] {
            if (user) user->window.close();
            user.emplace().window.editing().setKeeps(true);
            user->line(u"open "_s + file);
            user->lines({"wait idle"});
        };
        restart();
        QString valid = read();
        QString typed = valid;
        std::size_t actions = 0;
        const auto type = [&](const QString& text) {
            user->window.editing().setText(typed = text);
            user->lines({"wait idle"});
        };
        for (int step = 1; step <= 12; ++step) {
            const std::uint64_t what = random.below(7);
            SCOPED_TRACE(testing::Message()
                         << "seed " << seed << ", step " << step << ": " << what);
            if (what == 0) type(valid += u"# note %1\n"_s.arg(step));
            if (what == 1) type(valid + u"unfinished%1: ["_s.arg(step));
            if (what == 2) {
                user->line(u"seek %1ms"_s.arg(20 * ++actions));
                user->lines({"menu node:shop send"});
            }
            if (what == 3 && user->workspace.branches().size() > 1) {
                user->workspace.undo();
                user->workspace.redo();
            }
            if (what == 4) {
                user->lines({"open dup-lost-response"});
                user->line(u"open "_s + file);
                user->lines({"wait idle"});
            }
            if (what == 5) restart();
            if (what == 6) user->lines({"click button:edit", "key Escape"});
            ASSERT_EQ(user->window.editing().text().toStdString(), typed.toStdString());
            ASSERT_EQ(faults_in(user->workspace), 2 + actions);
        }
    }
}

TEST_F(EditedFile, dragging_the_end_of_a_fault_changes_its_length_and_keeps_the_comments) {
    act();
    const auto length_of = [&](std::size_t fault) {
        const auto story = sim::load(window.editing().whole(), "en").value();
        return std::get<sim::scenario::Latency>(story.faults.at(fault).end).first;
    };
    lines({"wait idle", "drag fault-end:1 -200,0", "wait idle"});
    EXPECT_LT(length_of(1), core::seconds(14));
    EXPECT_GT(length_of(1), core::seconds(5));
    EXPECT_TRUE(window.editing().text().contains(u"# for speed"_s));
    lines({"drag fault-end:2 100,0", "wait idle"});
    EXPECT_GT(length_of(2), core::seconds(3));
    EXPECT_EQ(faults_in(workspace), 3U);
    workspace.undo();
    EXPECT_EQ(length_of(2), core::seconds(2));
    lines({"wait idle", "click button:redo", "wait idle"});
    EXPECT_GT(length_of(2), core::seconds(3));
}

TEST_F(EditedFile, a_variant_has_the_unsaved_text_the_typing_and_the_actions) {
    gui::Editing& editing = window.editing();
    editing.setText(editing.text() +
                    u"variants: [{name: safe, set: {clients.shop.producer.acks: all}}]\n"_s);
    lines({"wait idle"});
    act();
    editing.setText(editing.text() + u"unfinished: ["_s);
    Q_EMIT window.findChild<gui::TopBar*>()->variantWanted(u"safe"_s);
    lines({"wait idle"});
    EXPECT_EQ(workspace.recording().scenario().variant, "safe");
    EXPECT_EQ(faults_in(workspace), 3U);
    EXPECT_TRUE(editing.text().endsWith(u"unfinished: ["_s));
}

TEST_F(EditedFile, discarding_typing_after_a_restart_keeps_what_had_run) {
    window.editing().setKeeps(true);
    window.editing().setText(window.editing().text() + u"# valid\n"_s);
    lines({"wait idle"});
    act();
    window.editing().setText(window.editing().text() + u"unfinished: ["_s);
    window.close();
    ScriptedWindow later;
    later.window.editing().setKeeps(true);
    later.line(u"open "_s + path());
    later.lines({"expect unfinished: [", "click button:discardDraft"});
    EXPECT_TRUE(later.window.editing().text().endsWith(u"# valid\n"_s));
    EXPECT_EQ(faults_in(later.workspace), 3U);
}

TEST_F(EditedFile, discarding_typing_in_a_file_with_a_mistake_returns_to_that_file) {
    line(u"open dup-lost-response"_s);
    write(QString::fromUtf8(shop_file).replace(u"count: 10"_s, u"count: x10"_s));
    script.step(u"open "_s + path());
    lines({"refuse Discard my typing", "refuse not saved", "type y", "click button:discardDraft"});
    EXPECT_EQ(window.editing().text(), read());
}

TEST_F(EditedFile, the_problems_come_back_when_the_editor_closes) {
    lines({"resize 1366x768", "click button:edit", "click button:edit"});
    EXPECT_GT(window.problems().visibleRegion().boundingRect().width(), 250);
}

TEST_F(EditedFile, a_dropped_file_opens_and_becomes_a_recent_one) {
    lines({"open life-of-a-record"});
    QMimeData files;
    files.setUrls({QUrl::fromLocalFile(path())});
    QDragEnterEvent enter({9, 9}, Qt::CopyAction, &files, Qt::LeftButton, Qt::NoModifier);
    QDropEvent drop({9, 9}, Qt::CopyAction, &files, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(&window, &enter);
    QApplication::sendEvent(&window, &drop);
    lines({"wait idle", "expect acknowledged records lost", "open life-of-a-record",
           "key Ctrl+Shift+O"});
    line(u"choose "_s + path());
    EXPECT_EQ(workspace.recording().scenario().id, "shop");
}

}  // namespace
}  // namespace brokerscope::tests
