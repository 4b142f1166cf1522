// A lesson by keys alone: whatever had the focus, no key leaves it, begins it anew or answers
// unasked.

#include "gui/lesson/lesson_panel.h"
#include "gui/panels/world_panel.h"
#include "tests/gui/support/scripted_window.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>

#include <map>

namespace brokerscope::tests {

namespace {

using namespace Qt::StringLiterals;
using sim::lesson::Phase;
using sim::lesson::QuestionKind;

class LessonKeys : public testing::Test, protected ScriptedWindow {
protected:
    const sim::lesson::LessonPlayer& player() { return *window.lesson().player(); }
    QuestionKind asked() { return player().lesson().steps[player().step()].question()->kind; }

    /// A key, and what must hold whatever it was: the same lesson, never further back, and the
    /// focus on something that a person sees.
    void press(const char* key) {
        const std::string lesson = player().lesson().id;
        const std::size_t step = player().step();
        line(u"key "_s + QString::fromLatin1(key));
        ASSERT_TRUE(window.lesson().player() != nullptr && window.lesson().isVisible())
            << key << " left the lesson";
        ASSERT_EQ(player().lesson().id, lesson) << key << " began another lesson";
        ASSERT_GE(player().step(), step) << key << " went back";
        const QWidget* focus = QApplication::focusWidget();
        ASSERT_NE(focus, nullptr) << key;
        EXPECT_TRUE(focus->isVisible()) << key << ": " << qPrintable(focus->objectName());
    }
    void answer() {
        switch (asked()) {
            case QuestionKind::choice: press("2"); break;
            case QuestionKind::several:
                press("1");
                press("Return");
                break;
            case QuestionKind::number:
                press("3");
                press("Return");
                EXPECT_EQ(player().records()[player().step()].number, 3);
                ++numbers;
                break;
            case QuestionKind::point:
                // Not everything on the way there is an answer.
                for (int i = 0; i < 40 && player().phase() == Phase::asking; ++i) {
                    press("Tab");
                    press("Return");
                }
                break;
        }
        EXPECT_NE(player().phase(), Phase::asking) << "no answer was taken";
    }
    /// To the end by answers, and `on` for everything else.
    void play_with(const char* on) {
        for (int acts = 0; acts < 200 && !player().finished() && !HasFatalFailure(); ++acts) {
            if (player().phase() == Phase::asking)
                answer();
            else
                press(player().challenge() != nullptr ? "PgDown" : on);
            line(u"wait paused"_s);
        }
        EXPECT_TRUE(player().finished()) << "stopped at step " << player().step() + 1;
    }

    int numbers = 0;
};

TEST_F(LessonKeys, return_alone_leads_from_the_first_screen_to_the_end) {
    window.navigation().showStartPage();
    lines({"key Return", "wait idle"});
    ASSERT_NE(window.lesson().player(), nullptr);
    play_with("Return");
    lines({"key Return", "wait idle"});
    ASSERT_EQ(player().lesson().id, "the-log");
    play_with("Return");
    EXPECT_GE(numbers, 1);
}

TEST_F(LessonKeys, space_leads_on_too) {
    window.navigation().showStartPage();
    lines({"lesson once-or-twice", "wait idle"});
    play_with("Space");
    EXPECT_GE(numbers, 1);
}

TEST_F(LessonKeys, space_stops_the_world_on_its_way_and_lets_it_arrive) {
    lines({"lesson once-or-twice", "wait idle"});
    while (player().phase() != Phase::going) {
        line(u"wait paused"_s);
        if (player().phase() == Phase::asking)
            answer();
        else
            press("PgDown");
    }
    line(u"wait 0.2s"_s);
    ASSERT_TRUE(workspace.playback()->playing());
    press("Space");
    EXPECT_FALSE(workspace.playback()->playing());
    EXPECT_EQ(player().phase(), Phase::going);
    press("Space");
    line(u"wait paused"_s);
    EXPECT_EQ(player().phase(), Phase::told);
}

TEST_F(LessonKeys, single_steps_arrive_too) {
    lines({"lesson once-or-twice", "wait idle"});
    for (int i = 0; i < 100 && player().phase() != Phase::asking; ++i) press("PgDown");
    answer();
    ASSERT_EQ(player().phase(), Phase::going);
    for (int i = 0; i < 1000 && player().phase() == Phase::going; ++i) press("Right");
    EXPECT_EQ(player().phase(), Phase::told);
}

TEST_F(LessonKeys, a_click_leaves_the_keys_with_the_lesson) {
    lines({"lesson life-of-a-record", "wait idle", "wait paused"});
    lines({"click button:goOn", "wait paused"});
    while (player().phase() != Phase::asking) press("PgDown");
    line(u"click button:hint"_s);
    press("Space");
    press("Return");
    EXPECT_EQ(player().phase(), Phase::asking) << "nothing was chosen";
    EXPECT_EQ(player().records()[player().step()].hints, 1u);
    press("Down");
    press("Down");
    press("Return");
    EXPECT_EQ(player().records()[player().step()].chosen, std::vector<std::size_t>{1});
}

TEST_F(LessonKeys, a_number_is_typed_wherever_the_focus_was) {
    lines({"lesson life-of-a-record", "wait idle"});
    while (player().phase() != Phase::asking || asked() != QuestionKind::number) {
        line(u"wait paused"_s);
        if (player().phase() == Phase::asking)
            answer();
        else
            press("PgDown");
    }
    press("Return");
    ASSERT_EQ(player().phase(), Phase::asking) << "an empty box is no answer";
    line(u"click node:broker-1"_s);
    press("1");
    press("2");
    press("Return");
    EXPECT_EQ(player().records()[player().step()].number, 12);
}

TEST_F(LessonKeys, one_key_says_that_it_cannot_be_done) {
    lines({"lesson crash-before-commit", "wait idle"});
    for (int i = 0; i < 100 && player().challenge() == nullptr; ++i) press("PgDown");
    ASSERT_TRUE(window.lesson().maySayImpossible());
    line(u"key n"_s);
    EXPECT_TRUE(player().records()[player().step()].said_impossible);
    line(u"expect It can be done: max.poll.records=1."_s);
}

TEST_F(LessonKeys, a_wrong_claim_is_refuted_by_playing_the_solution) {
    lines({"lesson pull-the-plug", "wait idle"});
    const auto is_solvable = [&] {
        return player().challenge() != nullptr && player().challenge()->impossible.empty();
    };
    for (int i = 0; i < 100 && !is_solvable(); ++i) press("PgDown");
    EXPECT_GT(workspace.playback()->time(), core::Instant{0});
    lines({"expect Goal: an acknowledged record is lost.", "expect pick a fault above the stage",
           "key End", "key n", "expect Not quite. It can be done: cut power"});
    EXPECT_TRUE(player().on_its_way());
    lines({"key Return", "expect This solution reaches the goal",
           "expect It can be done: cut power"});
    EXPECT_FALSE(player().records()[player().step()].reached);
}

TEST_F(LessonKeys, shift_and_enter_open_the_actions_of_what_is_marked) {
    lines({"lesson pull-the-plug", "wait idle"});
    for (int i = 0; i < 100 && player().challenge() == nullptr; ++i) press("PgDown");
    lines({"key Tab", "key Shift+Return"});
    EXPECT_NE(QApplication::activePopupWidget(), nullptr);
    lines({"key Esc"});
}

TEST_F(LessonKeys, the_picture_keeps_the_focus_when_the_view_changes) {
    lines({"open group-basics", "wait idle", "seek 3s"});
    for (const char* key : {"key V,M", "key V,D", "key V,M", "key V,S", "key V,C", "key V,L"}) {
        lines({key});
        ASSERT_NE(QApplication::focusWidget(), nullptr) << key;
        EXPECT_TRUE(QApplication::focusWidget()->inherits("brokerscope::gui::Canvas")) << key;
    }
}

TEST_F(LessonKeys, alt_and_a_letter_open_a_menu_in_both_languages) {
    lines({"open group-basics", "wait idle"});
    for (const char* language : {"language zh", "language en"}) {
        lines({language, "key Alt+A"});
        ASSERT_NE(QApplication::activePopupWidget(), nullptr) << language;
        EXPECT_EQ(QApplication::activePopupWidget()->objectName(), u"menu2"_s);
        lines({"key Esc", "key Esc"});
    }
}

TEST_F(LessonKeys, a_setting_is_opened_by_return_and_changed_by_a_choice) {
    lines({"lesson crash-before-commit", "wait idle"});
    for (int i = 0; i < 100 && player().challenge() == nullptr; ++i) press("PgDown");
    auto* box = window.lesson().findChild<QComboBox*>();
    ASSERT_NE(box, nullptr);
    box->setFocus(Qt::TabFocusReason);
    line(u"key Return"_s);
    ASSERT_NE(QApplication::activePopupWidget(), nullptr);
    EXPECT_FALSE(workspace.playback()->playing());
    QApplication::activePopupWidget()->close();
    EXPECT_EQ(box->currentIndex(), 0);
    EXPECT_FALSE(player().on_its_way());
}

/// What keys do, state by state: the other half of the table in sim/screen/lesson/lesson_keys.cpp.
///   .  nothing    >  on    <  back    |  stops the world or lets it go    v  walks to an answer
///   #  gives or ticks an answer    0  stands in the box of the number    N  begins the next lesson
///   S  shows how the challenge is met
struct Row {
    gui::LessonState state;
    const char* lesson;
    const char* acts;  ///< of the keys below
};
constexpr const char* all_keys[] = {"Return", "Space", "PgDown", "PgUp", "Up", "Down", "1"};
constexpr Row rows[] = {
    {gui::LessonState::choice, "once-or-twice", "..><vv#"},
    {gui::LessonState::several, "the-full-buffer", "..><vv#"},
    {gui::LessonState::number, "once-or-twice", "..><..0"},
    {gui::LessonState::point, "once-or-twice", "..><..."},
    {gui::LessonState::going, "once-or-twice", ">|><..."},
    {gui::LessonState::halted, "once-or-twice", ">|><..."},
    {gui::LessonState::told, "once-or-twice", ">>><..."},
    {gui::LessonState::trying, "once-or-twice", "||S<..."},
};

class LessonTable : public LessonKeys {
protected:
    /// On to where the lesson is in this state, from its beginning if that is over.
    void reach(const Row& row) {
        const auto* open = window.lesson().player();
        if (open == nullptr || open->lesson().id != row.lesson) begin(row.lesson);
        const auto there = [&] {
            return window.lesson().state() == row.state && player().step() > 0;
        };
        for (int acts = 0; acts < 200 && !there(); ++acts) {
            const auto now = window.lesson().state().value_or(gui::LessonState::going);
            if (now == gui::LessonState::finished)
                begin(row.lesson);
            else if (now == gui::LessonState::going && row.state == gui::LessonState::halted)
                window.lesson().press(gui::LessonKey::space);
            else
                window.lesson().press(gui::LessonKey::next);
        }
        ASSERT_TRUE(there()) << row.lesson;
    }
    void begin(const char* lesson) {
        line(u"lesson "_s + QString::fromLatin1(lesson));
        line(u"wait idle"_s);
    }

    struct Standing {
        std::string lesson;
        std::size_t step = 0;
        gui::LessonState state = gui::LessonState::told;
        bool playing = false;
        bool walked = false;
        std::size_t answers = 0;
        bool operator==(const Standing&) const = default;
    };
    Standing standing() {
        line(u"wait idle"_s);
        if (window.lesson().player() == nullptr) return {};
        std::size_t answers = 0;
        for (const auto* one : window.lesson().findChildren<QAbstractButton*>())
            answers += one->isVisible() && one->isChecked() ? 1 : 0;
        for (const auto& record : player().records()) answers += record.chosen.size();
        return {player().lesson().id,
                player().step(),
                window.lesson().state().value_or(gui::LessonState::going),
                workspace.playback()->playing(),
                QApplication::focusWidget()->objectName().startsWith(u"answer"_s),
                answers};
    }
    /// In the signs of the table.
    char done(const Standing& before, const Standing& now) {
        const auto* box = qobject_cast<const QLineEdit*>(window.lesson().numberBox());
        if (now.lesson != before.lesson) return 'N';
        if (now.answers > before.answers) return '#';
        if (now.step > before.step) return '>';
        if (now.step < before.step) return '<';
        if (box != nullptr && box->hasFocus() && box->text() == u"1"_s) return '0';
        if (before.state == gui::LessonState::trying && now.state == gui::LessonState::judging)
            return 'S';
        const bool halts = now.playing != before.playing;
        if (now.walked && !before.walked) return 'v';
        const bool waited = before.state <= gui::LessonState::halted;
        if (now.state == gui::LessonState::told && waited) return '>';
        if (before.state <= gui::LessonState::point && now.state != before.state) return '>';
        if (halts) return '|';
        return now.state == before.state ? '.' : '?';
    }
    void hold(bool presenting) {
        window.navigation().showStartPage();  // its big button is hidden from now on
        workspace.setPresenter(presenting);
        for (const Row& row : rows)
            for (std::size_t i = 0; i < std::size(all_keys); ++i) {
                reach(row);
                if (HasFatalFailure()) return;
                // Whatever has the focus: what is hidden has no keys.
                const QList<QWidget*> all = window.findChildren<QWidget*>();
                for (QWidget* one : all)
                    if (one->objectName() == u"next-lesson"_s) one->setFocus();
                // Enter would press the thing of the picture that arrows have led to.
                window.world().stage().walkTo({});
                const Standing before = standing();
                const bool rests = row.acts[i] == '|' && workspace.playback()->at_end();
                line(u"key "_s + QString::fromLatin1(all_keys[i]));
                const char is = done(before, standing());
                if (rests && is == '.') continue;  // nothing is left to be played
                EXPECT_EQ(is, row.acts[i])
                    << all_keys[i] << " in state " << static_cast<int>(row.state)
                    << (presenting ? ", presenting" : "") << ": " << is << ", not " << row.acts[i];
            }
    }
};

TEST_F(LessonTable, every_key_in_every_state) { hold(false); }
TEST_F(LessonTable, every_key_in_every_state_of_the_presenters_layout) { hold(true); }

TEST_F(LessonKeys, buttons_keep_their_places) {
    lines({"lesson once-or-twice", "wait idle"});
    std::map<QString, QPoint> places;
    for (int acts = 0; acts < 100 && !player().finished(); ++acts) {
        for (const char* name : {"goOn", "submit", "next", "returnToLesson", "back", "hint"}) {
            const auto* button = window.lesson().findChild<QPushButton*>(QString::fromLatin1(name));
            if (button == nullptr) continue;
            const QPoint at = button->mapTo(&window.lesson(), QPoint());
            const bool first = QByteArrayView(name) != "back" && QByteArrayView(name) != "hint";
            const auto [place, fresh] =
                places.try_emplace(first ? u"first"_s : QString::fromLatin1(name), at);
            EXPECT_EQ(place->second, at) << name << " in step " << player().step() + 1;
        }
        press("PgDown");
    }
    EXPECT_EQ(places.size(), 3u);
}

TEST_F(LessonKeys, titles_over_two_pictures_are_in_the_language_of_the_window) {
    lines({"lesson once-or-twice", "wait idle"});
    while (window.lesson().beside() == nullptr) press("PgDown");
    lines({"expect Original run", "language zh", "refuse Original run", "expect 原来的情形"});
    window.lesson().close();
    lines({"language en", "open dup-lost-response", "wait idle", "key Ctrl+D",
           "choose With an idempotent producer", "wait idle", "expect Base scenario", "language zh",
           "refuse With an idempotent producer", "refuse Base scenario"});
}

TEST_F(LessonKeys, a_remote_leads_a_class_through_every_lesson) {
    window.navigation().showStartPage();
    lines({"wait idle"});
    window.commands().find(u"presenter"_s)->trigger();
    ASSERT_TRUE(workspace.presenter());
    for (const char* lesson : {"life-of-a-record", "once-or-twice", "who-is-in-sync"}) {
        line(u"lesson "_s + QString::fromLatin1(lesson));
        line(u"wait idle"_s);
        for (int acts = 0; acts < 100 && !player().finished(); ++acts) press("PgDown");
        EXPECT_TRUE(player().finished()) << lesson << ", step " << player().step() + 1;
    }
}

}  // namespace

}  // namespace brokerscope::tests
