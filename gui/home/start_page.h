#pragma once
// The home screen: two doors. *Course* is a path of lessons, each asking before it shows;
// *Library* holds the scenarios as cards, for those who look for one.
//
// In the course nothing names an outcome: a lesson is called by its title alone. Everything can be
// reached with Tab, arrows and Return; Escape goes back to the doors.

#include "gui/engine/workspace.h"
#include "gui/home/library_page.h"
#include "sim/lessons/model/load.h"
#include "sim/lessons/play/progress.h"

#include <QWidget>

#include <vector>

class QStackedWidget;

namespace brokerscope::gui {

class StartPage : public QWidget {
    Q_OBJECT

public:
    /// `library` and `progress` outlive it.
    StartPage(Workspace& workspace, const sim::lesson::Library& library,
              const sim::lesson::Progress& progress, QWidget* parent = nullptr);

    /// After a lesson: `progress` is another now.
    void refresh();
    enum class Page : int { doors, course, library };
    Page page() const;
    void showStartPage();
    void showCourse();
    void showLibrary();
    /// Shows the lessons for a question, which the user can go on typing.
    void search(const QString& text);
    /// From the path or the library to the two doors; from there to the open world, if there is
    /// one.
    void goBack();
    /// The lesson that the big button starts; null: there is no course.
    const sim::lesson::Lesson* nextLesson() const;

Q_SIGNALS:
    void turned();
    /// Back to what is open.
    void worldWanted();
    void lessonWanted(const QString& lesson);
    void trackWanted(const QString& track);
    /// `variant` empty: the story itself. `paused`: it opens at its beginning and waits.
    void scenarioWanted(const QString& scenario, const QString& variant, bool paused);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void rebuild();
    void restyle();
    QWidget* makeStartPage();
    QWidget* makeCourseDoor();
    QWidget* makeLibraryDoor();
    QWidget* makeCourse();
    // course_list.cpp
    QWidget* makeTracks();
    QWidget* makeModules();
    QWidget* makeRows(const std::vector<std::string>& ids);
    void fillLibrary();
    void turnTo(Page page);
    bool walk(int key);

    Workspace& workspace_;
    const sim::lesson::Library& library_;
    const sim::lesson::Progress& progress_;
    QStackedWidget* pages_;
    LibraryPage* library_page_ = nullptr;
    bool is_reading_cards_ = false;
    std::vector<LibraryCard> cards_;  ///< read when the library's door is first opened
};

}  // namespace brokerscope::gui
