// The first screen: what it starts, what it keeps to itself, and that keys are enough for it.

#include "gui/home/start_page.h"
#include "gui/lesson/lesson_panel.h"
#include "sim/lessons/play/grading.h"
#include "sim/session/library.h"
#include "tests/gui/support/scripted_window.h"

#include <QAbstractButton>
#include <QDir>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QInputDialog>
#include <algorithm>

namespace brokerscope::gui {
namespace {

class DoorsTest : public testing::Test, protected tests::ScriptedWindow {
protected:
    DoorsTest() {
        window.navigation().showStartPage();
        lines({"wait idle"});
    }
    StartPage& doors() { return *window.findChild<StartPage*>(); }
    QWidget* named(const char* name) {
        for (QWidget* one : doors().findChildren<QWidget*>(QString::fromLatin1(name)))
            if (one->isVisible()) return one;
        return doors().findChild<QWidget*>(QString::fromLatin1(name));
    }
    /// Every text that a person or a screen reader finds on the page in sight.
    QStringList texts() {
        QStringList all;
        for (QWidget* widget : doors().findChildren<QWidget*>()) {
            if (!widget->isVisible()) continue;
            if (const auto* label = qobject_cast<QLabel*>(widget)) all.append(label->text());
            if (const auto* button = qobject_cast<QAbstractButton*>(widget))
                all.append(button->text());
            all.append(widget->accessibleName());
            all.append(widget->accessibleDescription());
        }
        return all;
    }
};

TEST_F(DoorsTest, a_newcomer_meets_the_first_question_within_four_acts) {
    line(QStringLiteral("click button:next-lesson"));
    int acts = 1;
    ASSERT_TRUE(window.lesson().active());
    const auto asked = [&] {
        return window.lesson().player()->phase() == sim::lesson::Phase::asking;
    };
    for (; acts < 4 && !asked(); ++acts) lines({"wait paused", "key PgDown"});
    EXPECT_TRUE(asked()) << "after " << acts << " acts";
}

TEST_F(DoorsTest, optional_lessons_are_folded_and_a_track_decides_what_comes_next) {
    lines({"click button:door-course"});
    EXPECT_EQ(named("lesson-the-topic-grew"), nullptr);
    qobject_cast<QAbstractButton*>(named("optional-order"))->click();
    EXPECT_TRUE(named("lesson-the-topic-grew")->isVisible());
    lines({"click button:track-class", "expect 0–13 min"});
    EXPECT_EQ(doors().nextLesson()->id, "why-a-queue");
    lines({"click button:track-on-call"});
    EXPECT_EQ(doors().nextLesson()->id, "life-of-a-record");
}

TEST_F(DoorsTest, a_lab_asks_for_an_id_and_its_solution_passes_the_replay) {
    lines({"lesson lab-once-and-in-order"});
    auto* dialog = window.findChild<QInputDialog*>();
    ASSERT_NE(dialog, nullptr);
    dialog->setTextValue(QStringLiteral("s1234"));
    dialog->accept();
    lines({"wait idle", "click button:goOn", "refuse It cannot be done"});
    for (const auto& [place, value] :
         {std::pair(3, "200"), std::pair(2, "16384"), std::pair(0, "true")}) {
        QComboBox* box = window.lesson().findChildren<QComboBox*>().at(place);
        box->setCurrentText(toQt(value));
        Q_EMIT box->activated(box->currentIndex());
        lines({"wait idle", "wait paused"});
    }
    lines({"expect found nothing"});
    std::vector marks{mark_of(window.lesson().progress(), "Ada")};
    grade_labs(marks, {window.lesson().library().find("lab-once-and-in-order")}, {}, "en",
               [](double) { return true; });
    EXPECT_EQ(marks[0].labs_passed(), 1U) << marks[0].labs[0].why;
}

TEST_F(DoorsTest, whatever_shows_the_future_of_an_open_question_counts_as_revealed) {
    const std::pair<const char*, const char*> ways[] = {
        {"share", "why-a-queue"}, {"webPage", "send-and-retry"}, {"reveal", "why-so-fast"}};
    for (const auto& [command, id] : ways) {
        line(toQt(std::string("lesson ") + id));
        lines({"wait paused", "click button:goOn"});
        window.findChild<QAction*>(toQt(command))->trigger();
        if (command != std::string_view("reveal")) {
            EXPECT_FALSE(window.lesson().progress().lessons.at(id).steps.at(1).revealed);
            window.findChild<QMessageBox*>()->findChild<QAbstractButton*>(toQt("reveal"))->click();
        }
        EXPECT_TRUE(window.lesson().progress().lessons.at(id).steps.at(1).revealed) << command;
        for (QDialog* dialog : window.findChildren<QDialog*>()) delete dialog;
    }
}

TEST_F(DoorsTest, a_student_swaps_two_lines_of_code) {
    lines({"lesson commit-and-crash"});
    for (int i = 0; i < 20 && window.lesson().player()->step() < 4; ++i)
        lines({"wait paused", "key PgDown"});
    lines({"wait paused", "click button:swap:billing", "wait idle", "wait 30s",
           "expect Goal reached"});
}

TEST_F(DoorsTest, a_lesson_step_has_embed_code) {
    lines({"lesson once-or-twice"});
    window.findChild<QAction*>(QStringLiteral("share"))->trigger();
    window.findChild<QLineEdit*>(QStringLiteral("shareSite"))
        ->setText(QStringLiteral("https://example.org/k/"));
    window.findChild<QAbstractButton*>(QStringLiteral("shareEmbed"))->click();
    EXPECT_TRUE(fromQt(QApplication::clipboard()->text())
                    .starts_with("<iframe "
                                 "src=\"https://example.org/k/"
                                 "?embed&amp;lang=en#lesson=once-or-twice&amp;step=1\""));
}

TEST_F(DoorsTest, through_the_course_the_first_question_takes_four_acts_and_ten_seconds) {
    const std::string first = doors().nextLesson()->id;
    line(QStringLiteral("click button:door-course"));
    line(QStringLiteral("click button:lesson-") + toQt(first));
    int acts = 2;
    double waited = 0;
    const auto asked = [&] {
        return window.lesson().player()->phase() == sim::lesson::Phase::asking;
    };
    const auto wait = [&] {
        constexpr double frame = 1.0 / 60;
        for (; workspace.playback()->playing() && waited < 60; waited += frame)
            window.advance(frame);
    };
    for (wait(); acts < 4 && !asked(); wait()) {
        line(QStringLiteral("key PgDown"));
        ++acts;
    }
    EXPECT_TRUE(asked()) << "after " << acts << " acts";
    EXPECT_LE(waited, 10);
}

TEST_F(DoorsTest, keys_alone_open_a_lesson_and_a_scenario) {
    lines({"key Return"});
    EXPECT_TRUE(window.lesson().active()) << "Enter alone begins the next lesson";
    window.navigation().showStartPage();
    EXPECT_FALSE(window.lesson().active());
    window.commands().find(QStringLiteral("door-library"))->trigger();
    lines({"wait idle", "key Down", "key Right", "key Return"});
    EXPECT_FALSE(doors().isVisible()) << "a card is open";
    EXPECT_FALSE(workspace.playback()->playing()) << "it starts paused";
}

TEST_F(DoorsTest, escape_clears_the_search_and_then_returns_to_the_open_run) {
    lines({"open first-use", "click button:door-course", "type twice", "key Esc"});
    EXPECT_TRUE(named("lesson-why-a-queue")->isVisible());
    lines({"expect Back to the open scenario", "key Esc"});
    EXPECT_FALSE(doors().isVisible());
}

TEST_F(DoorsTest, the_course_names_lessons_by_their_titles_alone) {
    doors().showCourse();
    line(QStringLiteral("wait idle"));
    const QStringList all = texts();
    EXPECT_TRUE(all.contains(toQt(doors().nextLesson()->title.in("en"))));
    for (const sim::LibraryEntry& entry : sim::list_library(sim::library_folder()))
        for (const QString& text : all)
            EXPECT_FALSE(text.contains(toQt(entry.id))) << qPrintable(text);
}

TEST_F(DoorsTest, a_question_in_ones_own_words_finds_its_lesson) {
    lines({"type why did it come twice", "wait idle", "expect Why did it come twice?"});
    EXPECT_TRUE(named("found-once-or-twice")->isVisible());
    EXPECT_EQ(named("track-class"), nullptr) << "the answers have the room";
    line(QStringLiteral("key Down"));
    EXPECT_TRUE(QApplication::focusWidget()->objectName().startsWith(QStringLiteral("found-")));
    line(QStringLiteral("key Esc"));
    EXPECT_TRUE(named("track-class")->isVisible());
    lines({"language zh", "type 消息为什么重复", "wait idle"});
    EXPECT_TRUE(named("found-once-or-twice")->isVisible());
    lines({"key Return", "wait idle", "language en"});
    EXPECT_TRUE(window.lesson().active()) << "Enter opens the first";
}

TEST_F(DoorsTest, each_lesson_of_the_path_says_what_it_is_about) {
    doors().showCourse();
    line(QStringLiteral("wait idle"));
    const QStringList all = texts();
    for (const char* question : {"What happens between send() and processing?",
                                 "Which offsets do a log and its consumers keep track of?"})
        EXPECT_TRUE(all.contains(QString::fromUtf8(question))) << question;
}

TEST_F(DoorsTest, the_library_is_searched_by_words_and_by_concepts) {
    const std::vector<ui::LibraryCard> cards = ui::read_library_cards();
    ASSERT_GT(cards.size(), 10u);
    const auto count = [&](const char* search, const char* concept_id) {
        return std::ranges::count_if(
            cards, [&](const ui::LibraryCard& card) { return card.fits(search, concept_id); });
    };
    EXPECT_EQ(count("", ""), static_cast<std::ptrdiff_t>(cards.size()));
    EXPECT_EQ(count("dup-lost-response", ""), 1);
    EXPECT_EQ(count("DUP lost", ""), count("lost dup", ""));
    EXPECT_EQ(count("no such words", ""), 0);
    EXPECT_GT(count("", "high-watermark"), 0);
    EXPECT_LT(count("", "high-watermark"), static_cast<std::ptrdiff_t>(cards.size()));

    doors().showLibrary();
    lines({"type dup-lost", "wait idle"});
    EXPECT_NE(named("scenario-dup-lost-response"), nullptr);
    EXPECT_EQ(qobject_cast<QLineEdit*>(named("library-search"))->text(),
              QStringLiteral("dup-lost"));
    line(QStringLiteral("click button:scenario-dup-lost-response"));
    ASSERT_TRUE(workspace.isOpen());
    EXPECT_EQ(workspace.recording().scenario().id, "dup-lost-response");
}

/// Each in the words of somebody who does not know yet what the answer is called.
TEST_F(DoorsTest, the_library_is_searched_by_questions) {
    struct Asked {
        const char* question;
        const char* id;
    };
    constexpr Asked all[] = {
        {"why did it come twice?", "dup-lost-response"},
        {"How do messages stay in order?", "order-by-key"},
        {"acks=all lost", "repl-isr-shrink-2013"},
        {"which offset committed", "commit-off-by-one"},
        {"消息为什么重复", "dup-lost-response"},
        {"为什么会收到两次？", "dup-lost-response"},
        {"重复消费怎么办", "dup-crash-before-commit"},
        {"怎么保证有序", "order-by-key"},
        {"怎么保证消息有序", "order-by-key"},
        {"怎么保证全局有序", "order-global-triple"},
        {"消息丢失怎么办", "loss-acks1-crash"},
        {"消息积压怎么办", "flow-peak-shaving"},
        {"一直在重平衡", "group-rebalance-storm"},
    };
    const std::vector<ui::LibraryCard> cards = ui::read_library_cards();
    for (const Asked& asked : all) {
        const auto card = std::ranges::find(cards, asked.id, &ui::LibraryCard::id);
        ASSERT_NE(card, cards.end()) << asked.id;
        EXPECT_TRUE(card->fits(asked.question, "")) << asked.question;
    }
}

TEST_F(DoorsTest, the_library_shows_which_scenarios_kafka_has_confirmed) {
    line(QStringLiteral("language en"));
    doors().showLibrary();
    line(QStringLiteral("wait idle"));
    const auto is_confirmed = [this](const char* card) {
        const auto labels =
            doors().findChild<QWidget*>(QLatin1String(card))->findChildren<QLabel*>();
        return std::ranges::any_of(labels, [](const QLabel* label) {
            return label->text().contains(QStringLiteral("confirmed on Apache Kafka 4.1.2"));
        });
    };
    EXPECT_TRUE(is_confirmed("scenario-dup-lost-response"));
    EXPECT_FALSE(is_confirmed("scenario-disk-full"));
}

TEST_F(DoorsTest, both_languages_are_whole_and_nothing_is_cut_off) {
    for (const char* language : {"language zh", "language en"})
        for (const char* size : {"resize 1280x800", "resize 1024x640"}) {
            lines({language, size});
            for (const bool is_library : {false, true}) {
                is_library ? doors().showLibrary() : doors().showCourse();
                line(QStringLiteral("wait idle"));
                for (const QLabel* label : doors().findChildren<QLabel*>())
                    if (label->isVisible() && !label->text().isEmpty()) {
                        EXPECT_GE(label->height(), label->heightForWidth(label->width()))
                            << qPrintable(label->text()) << " at " << size;
                    }
                for (const QAbstractButton* button : doors().findChildren<QAbstractButton*>())
                    if (button->isVisible() && !button->text().isEmpty()) {
                        EXPECT_GE(button->width(),
                                  button->fontMetrics().horizontalAdvance(button->text()))
                            << qPrintable(button->text()) << " at " << size;
                    }
            }
        }
}

TEST_F(DoorsTest, nothing_talks_to_a_network) {
    lines({"wait idle", "click button:next-lesson", "wait idle"});
    window.navigation().showStartPage();
    doors().showLibrary();
    line(QStringLiteral("wait idle"));
    const QDir open_files(QStringLiteral("/proc/self/fd"));
    for (const QFileInfo& file : open_files.entryInfoList(QDir::System | QDir::Files))
        EXPECT_FALSE(file.symLinkTarget().contains(QStringLiteral("socket:")));
    QFile libraries(QStringLiteral("/proc/self/maps"));
    ASSERT_TRUE(libraries.open(QIODevice::ReadOnly));
    EXPECT_FALSE(libraries.readAll().contains("Qt6Network"));
}

}  // namespace
}  // namespace brokerscope::gui
