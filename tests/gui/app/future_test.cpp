// Nothing from the future: whatever the window has on screen belongs to the cursor. It is the rule
// on which every question of a lesson rests.

#include "gui/app/ui_dump.h"
#include "gui/lesson/lesson_panel.h"
#include "tests/gui/support/recordings.h"
#include "tests/gui/support/scripted_window.h"
#include "tests/support/long_runs.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QRegularExpression>
#include <QTextDocumentFragment>

#include <algorithm>
#include <map>

namespace brokerscope::tests {

namespace {

using namespace Qt::StringLiterals;
using sim::lesson::Phase;
using sim::lesson::QuestionKind;

class LessonFuture : public testing::Test, protected ScriptedWindow {
protected:
    /// Entities of events and messages, and rows of the table of events, are not behind the cursor.
    /// A comparison may begin anew on a run that was seen further before: that is no future.
    void nothing_is_later(const std::string& where) {
        const gui::Position now = workspace.playback()->position();
        std::uint64_t& seen = seen_[workspace.sharedRecording()];
        seen = std::max(seen, now.event.value);
        const QJsonArray windows =
            QJsonDocument::fromJson(gui::uiDump(window)).object().value(u"windows"_s).toArray();
        for (const QJsonValue& top : windows)
            for (const QJsonValue& widget : top[u"widgets"_s].toArray()) {
                // The second run of a comparison has a clock and numbers of its own.
                if (widget[u"name"_s].toString().endsWith(u"Beside"_s)) continue;
                for (const QJsonValue& entity : widget[u"canvas"_s][u"entities"_s].toArray())
                    entity_is_past(entity[u"id"_s].toString(), seen, where);
                if (widget[u"name"_s].toString() != u"events"_s) continue;
                for (const QJsonValue& row : widget[u"rows"_s].toArray())
                    EXPECT_LE(row.toString().section(u' ', 0, 0).toDouble(),
                              static_cast<double>(now.time.ns) / 1e9 + 0.0006)
                        << where << ": " << qPrintable(row.toString());
            }
    }
    void entity_is_past(const QString& id, std::uint64_t seen, const std::string& where) {
        const qulonglong number = id.section(u':', 1).toULongLong();
        std::uint64_t event = 0;
        if (id.startsWith(u"event:"_s)) event = number;
        if (id.startsWith(u"message:"_s)) {
            const sim::Flight* flight = workspace.recording().flights().find(
                core::trace::MessageId{static_cast<std::int64_t>(number)});
            if (flight != nullptr) event = flight->sent_event.value;
        }
        EXPECT_LE(event, seen) << where << ": " << qPrintable(id);
    }
    std::map<gui::RecordingPtr, std::uint64_t> seen_;  // how far each run was seen

    /// One step of a hasty student.
    void go_on() {
        gui::LessonPanel& panel = window.lesson();
        if (panel.player()->phase() != Phase::asking) {
            ASSERT_TRUE(panel.goOn());
            return;
        }
        switch (panel.player()->lesson().steps[panel.player()->step()].question()->kind) {
            case QuestionKind::choice: ASSERT_TRUE(panel.chooseAnswer(1)); break;
            case QuestionKind::several:
                panel.chooseAnswer(1);
                line(u"click button:submit"_s);
                break;
            case QuestionKind::number: lines({"type 1", "click button:submit"}); break;
            case QuestionKind::point: ASSERT_TRUE(panel.offerPoint(u"node:broker-1"_s)); break;
        }
    }
};

TEST_F(LessonFuture, no_dump_at_any_stop_of_any_lesson_knows_what_is_later) {
    for (const sim::lesson::Lesson& one : window.lesson().library().lessons) {
        if (test::measures_speed(one.path)) continue;
        line(u"lesson "_s + gui::toQt(one.id));
        lines({"wait idle", "key V", "key E"});
        const auto& player = *window.lesson().player();
        for (int acts = 0; acts < 100 && player.challenge() == nullptr && !player.finished();
             ++acts) {
            nothing_is_later(one.id + ", step " + std::to_string(player.step() + 1));
            go_on();
        }
        lines({"key V", "key E"});
    }
}

TEST_F(LessonFuture, what_is_right_is_nowhere_before_the_choice) {
    int questions = 0;
    for (const char* lesson : {"once-or-twice", "when-is-it-safe", "the-overtaker"}) {
        line(u"lesson "_s + QString::fromLatin1(lesson));
        line(u"wait idle"_s);
        gui::LessonPanel& panel = window.lesson();
        for (int acts = 0; acts < 100 && !panel.player()->finished(); ++acts) {
            const bool asks = panel.player()->phase() == Phase::asking;
            QString before = QString::fromUtf8(gui::uiDump(window));
            before.remove(QRegularExpression(u"<[^>]*>"_s));
            go_on();
            if (!asks) continue;
            while (panel.player()->phase() == Phase::going) go_on();
            ++questions;
            const auto* outcome = window.findChild<QLabel*>(u"lessonOutcome"_s);
            const QString told = QTextDocumentFragment::fromHtml(outcome->text()).toPlainText();
            for (const QString& sentence : told.split(QRegularExpression(u"[.?!\\n]"_s)))
                if (sentence.size() > 20) {
                    EXPECT_FALSE(before.contains(sentence))
                        << lesson << ": " << qPrintable(sentence);
                }
            EXPECT_FALSE(before.contains(u"incorrect"_s)) << lesson;
        }
    }
    EXPECT_GE(questions, 5);
}

TEST_F(LessonFuture, two_runs_that_part_later_look_the_same_until_then) {
    const auto first = recorded("dup-lost-response");
    constexpr core::Instant parting{25'000'000};
    sim::scenario::NodeRef leader;
    leader.name = "broker-1";
    const auto second =
        sim::Recording::act(*first, parting, sim::scenario::Action{sim::scenario::Crash{{leader}}});
    const auto dumps = [&](const gui::RecordingPtr& run) {
        workspace.open(run, "run");
        workspace.setRevealsAll(false);  // as a lesson has it
        lines({"click node:broker-1", "key V", "key E"});
        std::vector<std::string> all;
        for (const char* place : {"seek 3ms", "seek 12ms", "seek 21ms", "seek 25ms", "seek 9ms"}) {
            lines({place, "wait idle"});
            all.push_back(gui::uiDump(window).toStdString());
        }
        lines({"key V", "key E"});
        return all;
    };
    dumps(first);  // the mouse stands where it was left: from here on it does so each time
    EXPECT_EQ(dumps(first), dumps(second));
}

}  // namespace
}  // namespace brokerscope::tests
