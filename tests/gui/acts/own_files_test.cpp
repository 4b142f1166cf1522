// Files that people bring and go on writing while the window is open.

#include "gui/home/start_page.h"
#include "gui/lesson/lesson_panel.h"
#include "sim/lessons/model/new_lesson.h"
#include "tests/gui/support/scripted_window.h"

#include <gmock/gmock.h>

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QDialog>
#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <algorithm>

namespace brokerscope::gui {
namespace {

class OwnFiles : public testing::Test, protected tests::ScriptedWindow {
protected:
    OwnFiles() { write(toQt(sim::lesson::new_lesson("mine.yaml", "en"))); }

    QString path() const { return folder_.filePath(QStringLiteral("mine.yaml")); }
    void write(const QString& text) {
        QFile file(path());
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text.toUtf8());
        text_ = text;
    }
    void replace(const char* what, const char* by) {
        QString text = text_;
        ASSERT_TRUE(text.contains(QLatin1StringView(what))) << what;
        write(text.replace(QLatin1StringView(what), QLatin1StringView(by)));
    }
    /// The system tells of a saved file when it likes.
    template <class Condition>
    bool comes(Condition condition) {
        for (QElapsedTimer clock = started(); clock.elapsed() < 10'000;) {
            QApplication::processEvents(QEventLoop::AllEvents, 20);
            if (condition()) return true;
        }
        return false;
    }
    QString troubles() { return window.findChild<QLabel*>(QStringLiteral("troubles"))->text(); }
    const sim::lesson::LessonPlayer* player() { return window.lesson().player(); }

private:
    static QElapsedTimer started() {
        QElapsedTimer clock;
        clock.start();
        return clock;
    }
    QTemporaryDir folder_;
    QString text_;
};

TEST_F(OwnFiles, a_scenario_with_a_lesson_offers_to_begin_it) {
    line(QStringLiteral("open ") + path());
    EXPECT_FALSE(window.lesson().active());
    line(QStringLiteral("click button:beginLesson"));
    line(QStringLiteral("wait idle"));
    ASSERT_NE(player(), nullptr);
    EXPECT_EQ(player()->lesson().id, "mine");
}

TEST_F(OwnFiles, a_saved_file_is_read_again_and_stands_at_the_same_step) {
    line(QStringLiteral("lesson ") + path());
    ASSERT_NE(player(), nullptr);
    lines({"wait paused", "key PgDown"});
    ASSERT_EQ(player()->step(), 1u);
    replace("Where will it resume?", "Where does it begin?");
    const auto asks_anew = [&] {
        return player() != nullptr &&
               player()->lesson().steps[1].question()->text.in("en").front().text.contains(
                   "Where does it begin?");
    };
    EXPECT_TRUE(comes(asks_anew));
    EXPECT_EQ(player()->step(), 1u);
}

TEST_F(OwnFiles, what_is_wrong_stays_in_sight_until_it_is_mended) {
    line(QStringLiteral("lesson ") + path());
    replace("kind: number", "kind: numbr");
    EXPECT_TRUE(comes([&] { return troubles().contains(QStringLiteral("mine.yaml:")); }));
    EXPECT_NE(player(), nullptr) << "what was good before is still there";
    replace("kind: numbr", "kind: number");
    EXPECT_TRUE(comes([&] { return troubles().isEmpty(); }));
}

TEST_F(OwnFiles, a_folder_of_lessons_stands_before_the_course) {
    window.opening().useLessonsOf(path());
    window.navigation().showStartPage();
    EXPECT_EQ(window.findChild<StartPage*>()->nextLesson()->id, "mine");
    window.opening().useLessonsOf({});
    EXPECT_NE(window.findChild<StartPage*>()->nextLesson()->id, "mine");
}

TEST_F(OwnFiles, a_stop_is_copied) {
    line(QStringLiteral("open ") + path());
    lines({"seek 3s", "key Ctrl+Shift+C"});
    EXPECT_THAT(fromQt(QApplication::clipboard()->text()), testing::StartsWith("until: {"));
}

TEST_F(OwnFiles, a_stretch_becomes_a_film_or_its_frames) {
    lines({"open dup-lost-response", "seek 50ms"});
    window.findChild<QAction*>(QStringLiteral("film"))->trigger();
    auto* dialog = window.findChild<QDialog*>(QStringLiteral("filmDialog"));
    ASSERT_NE(dialog, nullptr);
    const auto field = [&](const char* name) {
        return dialog->findChild<QLineEdit*>(QLatin1StringView(name));
    };
    EXPECT_EQ(field("filmTo")->text(), QStringLiteral("0.050s"));
    field("filmFrom")->setText(QStringLiteral("30ms"));
    field("filmTo")->setText(QStringLiteral("31ms"));
    const QString film = path().replace(QStringLiteral("mine.yaml"), QStringLiteral("lost.gif"));
    field("filmFile")->setText(film);
    dialog->findChild<QPushButton*>(QStringLiteral("filmMake"))->click();
    const QDir frames(path().replace(QStringLiteral("mine.yaml"), QStringLiteral("lost-frames")));
    // With ffmpeg the file, without it the frames and what makes a film of them.
    const bool has_ffmpeg = !QStandardPaths::findExecutable(QStringLiteral("ffmpeg")).isEmpty();
    const auto tells_the_command = [&] {
        return std::ranges::any_of(dialog->findChildren<QLabel*>(), [](const QLabel* label) {
            return label->text().contains(QStringLiteral("ffmpeg -y"));
        });
    };
    EXPECT_TRUE(comes([&] {  // with the film the dialog is gone
        return has_ffmpeg ? QFile::exists(film) && !frames.exists() : tells_the_command();
    }));
    const auto pictures = frames.entryList({QStringLiteral("*.png")}).size();
    EXPECT_EQ(pictures >= 2, !has_ffmpeg);
    EXPECT_EQ(workspace.playback()->time(), core::Instant{0} + core::milliseconds(50));
}

}  // namespace
}  // namespace brokerscope::gui
