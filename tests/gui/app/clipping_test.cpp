// No text of a control is cut off, in either language, in any theme, at any scale: CTest runs this
// file at three of them.

#include "gui/lesson/lesson_panel.h"
#include "sim/lessons/lint/sight.h"
#include "tests/gui/support/scripted_window.h"

#include <QAbstractButton>
#include <QLabel>
#include <QTabBar>

#include <algorithm>

namespace brokerscope::tests {

namespace {

/// Width that a text needs: its widest line.
int needed(const QFontMetrics& metrics, const QString& text) {
    int width = 0;
    for (const QString& line : text.split(QLatin1Char('\n')))
        width = std::max(width, metrics.horizontalAdvance(line));
    return width;
}

void nothingIsCut(QWidget& window, const std::string& where) {
    for (const QLabel* label : window.findChildren<QLabel*>()) {
        if (!label->isVisible() || label->text().isEmpty()) continue;
        if (label->wordWrap()) {
            EXPECT_LE(label->heightForWidth(label->width()), label->height())
                << where << ": " << qPrintable(label->text());
            continue;
        }
        if (label->textFormat() == Qt::RichText) continue;
        EXPECT_LE(needed(label->fontMetrics(), label->text()), label->width() + 1)
            << where << ": " << qPrintable(label->text());
    }
    for (const QAbstractButton* button : window.findChildren<QAbstractButton*>()) {
        if (!button->isVisible() || button->text().isEmpty()) continue;
        EXPECT_LE(needed(button->fontMetrics(), button->text()), button->width())
            << where << ": " << qPrintable(button->text());
        EXPECT_LE(button->fontMetrics().height(), button->height())
            << where << ": " << qPrintable(button->text());
    }
    for (const QTabBar* bar : window.findChildren<QTabBar*>())
        for (int i = 0; bar->isVisible() && i < bar->count(); ++i)
            EXPECT_LE(needed(bar->fontMetrics(), bar->tabText(i)), bar->tabRect(i).width())
                << where << ": " << qPrintable(bar->tabText(i));
}

}  // namespace

TEST(Clipping, every_text_fits_when_language_and_theme_change) {
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle", "seek 20ms", "key V", "key E"});
    for (const std::string theme : {"light", "dark", "projector"})
        for (const std::string language : {"en", "zh", "en"}) {
            it.workspace.setTheme(theme);
            it.workspace.setLanguage(language);
            it.line(QStringLiteral("wait idle"));
            nothingIsCut(it.window, std::string(theme).append(" ").append(language));
        }
}

TEST(Clipping, every_text_fits_from_a_lessons_first_words_to_its_first_outcome) {
    ScriptedWindow it;
    for (const char* language : {"language en", "language zh"}) {
        it.lines({language, "lesson once-or-twice"});
        const sim::lesson::LessonPlayer& player = *it.window.lesson().player();
        bool told = false;
        for (int acts = 0; acts < 20 && !told; ++acts) {
            it.lines({"wait paused", "wait idle"});
            nothingIsCut(it.window, language);
            told = player.phase() == sim::lesson::Phase::told;
            if (player.phase() == sim::lesson::Phase::asking)
                it.line(QStringLiteral("answer 1"));
            else
                it.line(QStringLiteral("key PgDown"));
        }
        EXPECT_TRUE(told) << language;
    }
}

/// `lesson test` draws its pictures in these sizes.
TEST(Displays, are_as_large_as_the_windows_pictures) {
    ScriptedWindow it;
    for (const sim::lesson::Display& display : sim::lesson::displays()) {
        if (display.stage.width < it.window.minimumWidth()) continue;  // a phone has the web app
        const bool presenting = display.theme == "projector";
        const std::string name(display.name.substr(display.name.rfind(' ') + 1));
        it.workspace.setPresenter(presenting);
        it.line(QStringLiteral("resize %1").arg(QString::fromStdString(name)));
        const auto close_to = [&](const gui::Canvas& canvas, sim::scene::Size size) {
            EXPECT_NEAR(canvas.width(), size.width, 4) << display.name;
            EXPECT_GE(canvas.height(), size.height) << display.name;
            EXPECT_LE(canvas.height(), size.height * 1.03) << display.name;
        };
        it.lines({"lesson store-then-ack", "wait idle"});
        close_to(it.window.world().stage(), display.stage);
        it.lines({"lesson once-or-twice", "wait idle"});
        while (it.window.lesson().beside() == nullptr) it.line(QStringLiteral("key PgDown"));
        close_to(it.window.world().stage(), display.half);
    }
}

TEST(Clipping, every_command_has_words_in_both_languages) {
    ScriptedWindow it;
    for (const gui::Command& command : it.window.commands().all()) {
        EXPECT_FALSE(command.name.english.empty()) << qPrintable(command.id);
        // That one names each language in its own words.
        if (command.id == QLatin1String("language")) continue;
        EXPECT_NE(command.name.in("zh"), command.name.english) << qPrintable(command.id);
    }
}

TEST(Clipping, every_control_has_a_name_for_a_screen_reader) {
    ScriptedWindow it;
    it.lines({"open dup-lost-response", "wait idle", "key V", "key E"});
    for (const QAbstractButton* button : it.window.findChildren<QAbstractButton*>())
        if (button->isVisible() && button->focusPolicy() != Qt::NoFocus) {
            EXPECT_FALSE(button->text().isEmpty() && button->accessibleName().isEmpty())
                << qPrintable(button->objectName());
        }
}

}  // namespace brokerscope::tests
