// A person's ways through the window.

#include "gui/app/ui_dump.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/page/table_view.h"
#include "gui/panels/comparison.h"
#include "tests/gui/support/scripted_window.h"
#include "tests/support/paths.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QDialog>
#include <QFile>
#include <QFileInfo>
#include <QFontInfo>
#include <QLabel>
#include <QLineEdit>
#include <QTableView>
#include <QTemporaryDir>
#include <QTextBrowser>

#include <set>
#include <string>
#include <vector>

namespace brokerscope::tests {

namespace trace = core::trace;

namespace {

/// The events of the rows in the history of the followed record.
std::vector<trace::EventId> history_in(const QWidget& window) {
    const auto* life = window.findChild<gui::TableView*>(QStringLiteral("life"));
    EXPECT_NE(life, nullptr);
    std::vector<trace::EventId> events;
    for (std::size_t row = 0; life != nullptr && row < life->table().size; ++row)
        events.push_back(trace::EventId{life->table().row(row).action.number()});
    return events;
}

}  // namespace

TEST(Story, keyboard_alone_plays_breaks_judges_and_exports) {
    const QTemporaryDir folder;
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle", "key Space", "wait 2s", "key Space"});
    const core::Instant there = it.workspace.playback()->time();
    EXPECT_GT(there.ns, 0);
    it.workspace.select("node:broker-1");
    it.lines({"key K", "wait idle"});
    ASSERT_EQ(it.workspace.branches().size(), 2u);
    // An act stands behind everything of its instant.
    EXPECT_LE(it.workspace.playback()->time() - there, core::nanoseconds(1));
    it.lines({"key Ctrl+Z"});
    EXPECT_EQ(it.workspace.currentBranch(), 0);
    it.lines({"key Ctrl+Shift+Z", "key End", "key V", "key V", "expect lost-acked"});
    EXPECT_TRUE(it.workspace.revealsAll());
    const QString file = folder.filePath(QStringLiteral("stage.png"));
    it.lines({"key Ctrl+E", "click widget:exportFile", "key Ctrl+A"});
    it.line(QStringLiteral("type ") + file);
    it.lines({"key Return"});
    EXPECT_FALSE(QImage(file).isNull());
}

TEST(Story, a_click_inspects_and_f_follows) {
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle", "seek 15ms", "click node:broker-1",
              "expect Broker ID", "click record:orders/0@broker-1#0", "key F",
              "expect side effect charge"});
    EXPECT_EQ(it.workspace.followed(), "shop/1");
    EXPECT_FALSE(it.workspace.lit().empty());
}

TEST(Story, the_life_of_a_record_is_whole_and_each_row_goes_there) {
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle"});
    it.workspace.follow("shop/3");
    it.lines({"key V", "key I", "key End"});
    std::set<std::string> kinds;
    const std::vector<trace::EventId> events = history_in(it.window);
    for (std::size_t row = 0; row < events.size(); ++row) {
        it.line(QStringLiteral("click row:life:%1").arg(row));
        gui::Playback& playback = *it.workspace.playback();
        EXPECT_EQ(playback.position().event, events[row]);
        kinds.insert(
            std::string(trace::kind_of(playback.reader().at(playback.place() - 1).payload)));
        playback.to_end();
    }
    for (const char* kind :
         {"record.sent", "batch.sent", "batch.appended", "hw.advanced", "batch.retried",
          "batch.acknowledged", "record.polled", "record.effect"})
        EXPECT_TRUE(kinds.contains(kind)) << kind;
}

TEST(Story, a_challenge_refuses_a_second_act_at_once_and_speaks_to_people) {
    ScriptedWindow it;
    it.lines({"lesson life-of-a-record", "wait idle"});
    for (int i = 0; i < 40 && it.window.lesson().state() != gui::LessonState::trying; ++i)
        it.line(QStringLiteral("key PgDown"));
    it.lines({"seek 111ms", "menu node:broker-3 pause/for-2s", "wait idle"});
    const QString why = it.script.step(QStringLiteral("menu node:broker-2 crash"));
    EXPECT_TRUE(why.contains(QStringLiteral("You have used your one action"))) << qPrintable(why);
    it.lines({"key Return", "expect Goal reached", "expect Longest wait for a response: 2.01 s"});
}

TEST(Story, a_challenge_is_left_at_once_and_takes_its_tries_along) {
    ScriptedWindow it;
    it.lines({"lesson once-or-twice", "wait idle"});
    for (int i = 0; i < 40 && it.window.lesson().state() != gui::LessonState::trying; ++i)
        it.line(QStringLiteral("key PgDown"));
    const std::size_t step = it.window.lesson().player()->step();
    it.lines({"seek 12ms", "menu node:broker-2 pause/for-2s", "wait idle"});
    EXPECT_EQ(it.workspace.branches().size(), 2u);
    it.lines({"click button:leaveChallenge"});
    EXPECT_EQ(it.window.lesson().player()->step(), step + 1);
    EXPECT_EQ(it.workspace.branches().size(), 1u);
}

TEST(Story, a_right_click_on_a_line_of_a_program_acts_on_the_program) {
    ScriptedWindow it;
    it.lines({"open first-use", "wait idle", "seek 5.0305355s",
              "menu mark:position:orders/1@billing crash/for-2s", "wait idle"});
    EXPECT_EQ(it.workspace.selected(), "node:billing");
    ASSERT_EQ(it.workspace.branches().size(), 2u);
}

TEST(Story, a_thing_is_found_by_its_name) {
    ScriptedWindow it;
    it.lines({"open group-basics", "wait idle", "seek 8s", "key G", "type orders/2", "key Return",
              "wait idle"});
    EXPECT_EQ(it.workspace.selected(), "partition:orders/2");
    EXPECT_EQ(it.window.findChild<QDialog*>(QStringLiteral("goToDialog")), nullptr);
}

TEST(Story, a_lesson_is_saved_as_a_web_page_in_a_folder_that_is_made_for_it) {
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("for my class/lesson.html"));
    ScriptedWindow it;
    it.lines({"lesson life-of-a-record", "wait idle", "key Ctrl+Shift+E", "click widget:exportFile",
              "key Ctrl+A"});
    it.line(QStringLiteral("type ") + file);
    it.lines({"click button:exportSave", "wait idle"});
    EXPECT_GT(QFileInfo(file).size(), 10'000);
}

TEST(Story, who_looks_for_a_later_event_hears_where_the_list_ends) {
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle", "seek 1ms", "key /", "type shop/5",
              "expect 0 events up to 0.001 s"});
}

TEST(Story, a_commit_on_its_way_is_seen) {
    ScriptedWindow it;
    it.lines({"open first-use", "wait idle", "seek 5.0305s", "expect no offset committed",
              "refuse commit in flight", "seek 5.0307s", "expect commit in flight",
              "expect no offset committed",  // of the other partition
              "seek 5.0313s", "expect waits for its commit", "seek 5.035s",
              "refuse commit in flight"});
    // Not for a single step does it look as if nothing were on its way.
    it.line(QStringLiteral("seek 5.0307s"));
    for (int i = 0; i < 4; ++i) it.lines({"step 1", "expect commit in flight"});
}

TEST(Story, the_teacher_has_a_window_from_the_first_step_on) {
    ScriptedWindow it;
    it.lines({"lesson once-or-twice", "wait idle", "key Ctrl+N", "expect Common misconception"});
    for (int i = 0; i < 40 && it.window.lesson().state() != gui::LessonState::choice; ++i)
        it.line(QStringLiteral("key PgDown"));
    it.lines({"click widget:hands1", "key Ctrl+A", "type 12", "refuse votes: 12", "key PgDown",
              "wait paused", "expect votes: 12"});
    it.lines({"key Ctrl+N"});
    for (int i = 0; i < 60 && it.window.lesson().state() != gui::LessonState::finished; ++i)
        it.line(QStringLiteral("key PgDown"));
    it.lines({"refuse Common misconception", "key Ctrl+N", "expect 12 of 12 votes were correct"});
}

TEST(Story, it_cannot_be_done_is_proved_and_the_search_can_be_stopped) {
    ScriptedWindow it;
    it.lines({"lesson once-or-twice", "wait idle"});
    const auto to_challenge = [&] {
        for (int i = 0; i < 40 && it.window.lesson().state() != gui::LessonState::trying; ++i)
            it.line(QStringLiteral("key PgDown"));
    };
    to_challenge();
    it.lines({"key PgDown"});  // past the one that can be met
    to_challenge();
    auto* button = it.window.findChild<QAbstractButton*>(QStringLiteral("impossible"));
    ASSERT_NE(button, nullptr);
    button->click();
    it.window.findChild<QAbstractButton*>(QStringLiteral("stopExploring"))->click();
    it.lines({"wait idle", "refuse were tried"});
    it.lines({"click button:impossible", "wait idle", "expect options were tried"});
}

TEST(Story, the_report_has_the_account_and_the_named_guarantee) {
    ScriptedWindow it;
    it.line(QString::fromStdString(
        "open " + source_path("tests/verdicts/account/alo-compacted-events.yaml")));
    it.lines({"wait idle", "key End", "key V", "key V"});
    const QString report = it.window.findChild<QLabel*>(QStringLiteral("report"))->text();
    EXPECT_TRUE(report.simplified().contains(
        u"100 orders: 18 charged once, 82 removed by compaction before billing read them"));
    EXPECT_TRUE(report.contains(u"at-least-once")) << qPrintable(report);
}

TEST(Story, the_guarantees_page_agrees_with_the_verdict) {
    const auto page_of = [](const std::string& name) {
        ScriptedWindow it;
        it.line(QString::fromStdString("open " + source_path("tests/verdicts/account/") + name));
        it.lines({"wait idle", "key V", "key P"});
        const auto* page = it.window.findChild<QTextBrowser*>(QStringLiteral("promises"));
        return page == nullptr ? std::string() : page->toPlainText().simplified().toStdString();
    };
    const std::string weak = page_of("acks-one.yaml");
    EXPECT_TRUE(weak.contains("acks=1, enable.idempotence=false")) << weak;
    EXPECT_TRUE(weak.contains("✗ not guaranteed No acknowledged record is lost")) << weak;
    EXPECT_FALSE(weak.contains("silently") || weak.contains("side effect")) << weak;
    const std::string durable = page_of("unused-topic.yaml");
    EXPECT_TRUE(durable.contains("✓ guaranteed No acknowledged record is lost")) << durable;
}

TEST(Story, what_an_unclean_election_cut_off_is_named_and_its_life_tells_it) {
    ScriptedWindow it;
    it.lines({"open repl-unclean-election", "wait idle", "key End"});
    std::vector<std::string> lost;
    const sim::Recording& run = it.workspace.recording();
    for (const sim::Harm& harm : run.harms())
        if (harm.kind == sim::Harm::Kind::lost) lost.push_back(to_string(harm.record, run.names()));
    ASSERT_EQ(lost.size(), 4U);
    it.workspace.follow(lost.front());
    it.lines({"key V", "key I"});
    bool cut_off = false;
    for (const trace::EventId event : history_in(it.window)) {
        gui::Playback& playback = *it.workspace.playback();
        playback.seek(event);
        cut_off |= std::holds_alternative<trace::LogTruncated>(
            playback.reader().at(playback.place() - 1).payload);
        playback.to_end();
    }
    EXPECT_TRUE(cut_off);
}

TEST(Story, a_comparison_lists_exactly_the_records_whose_fate_differs) {
    ScriptedWindow it;
    it.lines({"open loss-acks1-crash", "wait idle", "key End", "key Ctrl+D",
              "choose variant:acks-all", "wait idle", "expect runs diverge at"});
    const auto* differences = it.window.findChild<QTableView*>(QStringLiteral("differences"));
    ASSERT_NE(differences, nullptr);
    // The one that acks=1 loses; all others end alike.
    ASSERT_EQ(differences->model()->rowCount(), 1);
    EXPECT_EQ(differences->model()->index(0, 0).data().toString(), QStringLiteral("shop/3"));
}

TEST(Story, a_picture_is_exported_with_its_text_as_text) {
    const QTemporaryDir folder;
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle", "key Ctrl+E"});
    it.window.findChild<QComboBox*>(QStringLiteral("exportForm"))->setCurrentIndex(2);
    const QString path = folder.filePath(QStringLiteral("stage.svg"));
    it.lines({"click widget:exportFile", "key Ctrl+A"});
    it.line(QStringLiteral("type ") + path);
    it.lines({"key Return"});
    QFile file(path);
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    EXPECT_TRUE(file.readAll().contains(">broker-1</text>"));
}

TEST(Story, a_brokers_disk_shows_what_a_power_loss_would_take) {
    ScriptedWindow it;
    it.lines({"open disk-power-all", "wait idle", "seek 1.5s", "key V", "key D", "wait idle",
              "expect synced up to 5", "expect B, only in memory", "seek 950ms", "wait idle",
              "expect synced up to 5", "refuse B, only in memory", "click node:broker-2",
              "wait idle", "expect mark:synced:orders/0@broker-2"});
    it.lines({"key Ctrl+F", "type 3", "key Return", "wait idle", "expect button:disk-end",
              "click button:disk-end", "wait idle", "expect button:disk-find"});
}

TEST(Story, the_disk_of_a_second_run_is_read_as_soon_as_it_is_shown) {
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle", "key Ctrl+D", "choose variant:idempotence",
              "wait idle", "key End", "key V", "key D", "wait idle"});
    EXPECT_EQ(gui::uiDump(it.window).count("\"mark:synced:orders/0@broker-1\""), 2);
}

TEST(Story, each_run_of_a_comparison_reaches_its_own_end) {
    ScriptedWindow it;
    it.lines({"open repl-unclean-election", "wait idle", "key Ctrl+D", "choose variant:clean",
              "wait idle", "key End", "wait idle"});
    const sim::scene::Entity* score = it.window.world().beside().list().find("mark:score");
    ASSERT_NE(score, nullptr);
    EXPECT_TRUE(score->description.starts_with("acked 12, lost 0")) << score->description;
}

TEST(Story, an_action_happens_on_both_sides_of_a_comparison) {
    ScriptedWindow it;
    const auto is_down = [&](const char* node) {
        return it.window.world().beside().list().find(node)->description.contains("crashed at");
    };
    it.lines({"open group-rolling-restart", "wait idle", "seek 5s",
              "menu node:billing-2 crash/for-2s", "wait idle", "key Ctrl+D",
              "choose variant:static", "wait idle", "seek 5.1s"});
    EXPECT_TRUE(is_down("node:billing-2"));
    it.lines({"menu node:billing-3 crash/for-2s", "wait idle", "seek 5.2s", "wait idle"});
    EXPECT_TRUE(is_down("node:billing-3"));
    it.lines({"key End", "key V", "key O", "wait idle"});
    EXPECT_EQ(gui::uiDump(it.window).count("\"mark:paused\""), 2);
}

TEST(Story, another_variant_keeps_the_actions_and_an_export_has_both_sides) {
    ScriptedWindow it;
    it.lines({"open group-basics", "wait idle", "seek 5s", "menu node:broker-1 crash/for-2s",
              "wait idle"});
    auto* comparison = it.window.findChild<gui::Comparison*>();
    ASSERT_NE(comparison, nullptr);
    comparison->withVariant("group-basics", "undisturbed");
    it.lines({"wait idle", "seek 5.1s", "key Ctrl+E", "wait idle"});
    const sim::scene::Entity* broker = it.window.world().beside().list().find("node:broker-1");
    ASSERT_NE(broker, nullptr);
    EXPECT_TRUE(broker->description.contains("crashed at 5.000 s")) << broker->description;
    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("both.svg")));
    auto* name = it.window.findChild<QLineEdit*>(QStringLiteral("exportFile"));
    ASSERT_NE(name, nullptr);
    name->setText(file.fileName());
    it.line(QStringLiteral("click button:exportSave"));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const QByteArray svg = file.readAll();
    EXPECT_TRUE(svg.contains(">what-if 1<") && svg.contains(">Slow processing, with no faults<"));
    EXPECT_EQ(svg.count(">broker-2<"), 2);
}

TEST(Story, the_presenters_caption_is_at_least_32_pixels_high) {
    ScriptedWindow it;
    it.lines({"resize 1920x1080", "lesson once-or-twice", "wait idle", "wait paused", "key P",
              "wait idle"});
    EXPECT_TRUE(it.window.world().stage().isVisible());
    EXPECT_EQ(it.window.world().shows(), sim::View::stage);
    const auto* caption = it.window.findChild<QLabel*>(QStringLiteral("lessonCaption"));
    ASSERT_TRUE(caption != nullptr && caption->isVisible());
    EXPECT_GE(QFontInfo(caption->font()).pixelSize(), 32);
}

TEST(Story, two_runs_side_by_side_on_one_clock) {
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle", "key Ctrl+D", "choose variant:idempotence",
              "wait idle", "seek 15ms"});
    it.lines({"refuse shop/3 |"});
    it.lines({"key End", "expect charged more than once, twice in the log", "expect charged once",
              "key Escape", "refuse twice in the log"});
}

TEST(Story, the_palette_runs_what_is_typed) {
    ScriptedWindow it;
    it.lines(
        {"open dup-lost-response", "wait idle", "key Ctrl+Shift+P", "type dark", "key Return"});
    EXPECT_EQ(it.workspace.theme().name, "dark");
}

TEST(Story, a_place_is_gone_to_and_a_wrong_one_is_told) {
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle", "key G", "type soon", "key Return",
              "expect Enter a time (3.2s)", "click widget:place", "key Ctrl+A", "type 250ms",
              "key Return"});
    EXPECT_EQ(it.workspace.playback()->time(), core::Instant{250'000'000});
}

TEST(Story, the_presenters_layout_is_one_picture_and_goes_again) {
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle", "key P"});
    EXPECT_TRUE(it.window.world().stage().isVisible());
    EXPECT_EQ(it.workspace.theme().name, "projector");
    it.lines({"key Escape"});
    EXPECT_FALSE(it.workspace.presenter());
    EXPECT_EQ(it.workspace.theme().name, "light");
    for (const char* key : {"key P", "key F5"}) {
        it.line(QString::fromLatin1(key));
        EXPECT_TRUE(it.workspace.presenter()) << key;
        it.line(QString::fromLatin1(key));
        EXPECT_FALSE(it.workspace.presenter()) << key << " leaves, too";
    }
}

TEST(Story, the_keys_stay_with_the_picture_when_a_lesson_shows_another) {
    ScriptedWindow it;
    it.line(QStringLiteral("lesson the-laggard"));
    auto& world = it.window.world();
    world.stage().setFocus();
    for (int acts = 0; acts < 40 && world.shows() == sim::View::stage; ++acts)
        it.line(QStringLiteral("key PgDown"));
    ASSERT_EQ(world.shows(), sim::View::disk);
    EXPECT_TRUE(world.stage().hasFocus());
}

TEST(Story, in_front_of_a_class_the_offsets_are_there_when_an_offset_is_asked_for) {
    ScriptedWindow it;
    it.lines({"lesson when-is-it-safe", "key F5"});
    const auto& player = *it.window.lesson().player();
    auto& world = it.window.world();
    for (int acts = 0; acts < 60 && player.step() < 7; ++acts) {
        EXPECT_TRUE(world.stage().isVisible());
        EXPECT_TRUE(player.step() != 5 ||
                    world.stage().list().find("mark:offsets:orders/0@broker-2") != nullptr);
        it.line(QStringLiteral("key PgDown"));
    }
    EXPECT_EQ(player.step(), 7u);
}

TEST(Story, typing_in_a_field_is_no_command) {
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle", "key /", "type broker-2 e p", "wait idle"});
    EXPECT_FALSE(it.workspace.presenter());
    EXPECT_FALSE(it.workspace.playback()->express());
}

TEST(Story, a_lesson_points_at_what_it_speaks_of) {
    ScriptedWindow it;
    it.lines({"lesson life-of-a-record", "wait paused"});
    const sim::scene::DrawList& list = it.window.world().stage().list();
    const sim::scene::Colour focus = it.workspace.theme().focus;
    std::set<std::string> pointed_at;
    for (const sim::scene::Item& item : list.items)
        if (item.entity >= 0 && item.pen.colour == focus)
            pointed_at.insert(list.entities[static_cast<std::size_t>(item.entity)].id);
    EXPECT_EQ(pointed_at, std::set<std::string>{"node:shop"});
}

TEST(Story, an_act_during_a_lesson_is_taken_back_by_one_key) {
    ScriptedWindow it;
    it.line(QStringLiteral("lesson once-or-twice"));
    const auto& player = *it.window.lesson().player();
    for (int acts = 0; acts < 12 && player.phase() != sim::lesson::Phase::asking; ++acts)
        it.line(QStringLiteral("key PgDown"));
    const auto shown = [&] {
        const auto* question = it.window.findChild<QLabel*>(QStringLiteral("lessonQuestion"));
        // In one size: a branch more makes the timeline higher.
        return sim::scene::to_text(it.workspace.viewer().draw(
                   sim::View::stage, {*it.workspace.playback()}, it.workspace.look({1280, 480}))) +
               (question->isVisible() ? gui::fromQt(question->text()) : "no question");
    };
    it.workspace.select("node:broker-1");
    const std::string asked = shown();
    it.lines({"key K", "wait idle"});
    ASSERT_EQ(it.workspace.branches().size(), 2u);
    EXPECT_NE(shown(), asked);
    it.lines({"key Ctrl+Z", "wait idle"});
    EXPECT_EQ(shown(), asked);
    EXPECT_EQ(player.phase(), sim::lesson::Phase::asking);
}

TEST(Story, a_lesson_hides_the_side_and_shows_its_own_title) {
    ScriptedWindow it;
    it.lines({"lesson once-or-twice", "wait idle", "wait paused"});
    EXPECT_TRUE(it.window.lesson().active());
    it.lines({"expect Lost responses and producer retries", "refuse Lost response, duplicate"});
}

}  // namespace brokerscope::tests
