#pragma once
// The course and the library in the window. Everything on them can be reached with Tab, the arrow
// keys and Enter.

#include "gui/page/page_view.h"
#include "sim/screen/course/course_page.h"
#include "sim/screen/course/library_page.h"

#include <QStackedWidget>

namespace brokerscope::gui {

class CardPictures;

class StartPage : public QStackedWidget {
    Q_OBJECT
public:
    /// `library` and `progress` outlive it.
    StartPage(Workspace& workspace, const sim::lesson::Library& library,
              sim::lesson::Progress& progress, QWidget* parent);

    /// Call it when the library or the progress has changed.
    void refresh() { shown().refresh(); }
    bool showsLibrary() const { return currentIndex() == 1; }
    /// With the lessons for a question, if there is one, which the user can go on typing.
    void showCourse(const QString& question = {});
    /// `recent` has the names of the files that the user can continue.
    void showLibrary(std::vector<std::string> recent = {});
    /// Clears the search, or else returns to the open run.
    void goBack();
    /// Null: there is no course.
    const sim::lesson::Lesson* nextLesson() const { return ui::next_lesson(library_, progress_); }

Q_SIGNALS:
    void progressChanged();
    /// What only the window can do.
    void asked(const ui::Action& action);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    PageView& shown() const { return *static_cast<PageView*>(currentWidget()); }
    ui::Block withWayBack(ui::Block page) const;
    void focusSearch();
    bool walk(int key);

    Workspace& workspace_;
    const sim::lesson::Library& library_;
    sim::lesson::Progress& progress_;
    ui::CoursePage course_;
    ui::LibraryPage scenarios_;
    std::vector<std::string> recent_;
    CardPictures* pictures_;
    bool has_asked_for_cards_ = false;
};

}  // namespace brokerscope::gui
