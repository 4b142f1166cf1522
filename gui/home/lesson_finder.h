#pragma once
// "What do you want to understand?": a question in somebody's own words finds the lessons that
// answer it. Enter opens the first.

#include "gui/engine/workspace.h"
#include "sim/lessons/model/load.h"
#include "sim/lessons/play/progress.h"
#include "sim/lessons/play/search_index.h"

#include <QWidget>

#include <optional>
#include <string>
#include <vector>

class QLineEdit;
class QVBoxLayout;

namespace brokerscope::gui {

class LessonFinder : public QWidget {
    Q_OBJECT

public:
    /// `library` and `progress` outlive it.
    LessonFinder(const Workspace& workspace, const sim::lesson::Library& library,
                 const sim::lesson::Progress& progress, QWidget* parent = nullptr);

    void focusSearch();
    /// False: nothing was asked.
    bool forget();

Q_SIGNALS:
    /// There is a question: its lessons need the room below.
    void searching(bool something);
    void lessonWanted(const QString& lesson);
    /// Enter, and no question.
    void nothingAsked();

private:
    void find();

    const Workspace& workspace_;
    const sim::lesson::Library& library_;
    const sim::lesson::Progress& progress_;
    /// Only while there is a question: the library may change between two searches.
    std::optional<sim::lesson::SearchIndex> index_;
    std::vector<std::string> lessons_;  ///< that were found, the best first
    QLineEdit* asked_;
    QWidget* found_ = nullptr;
    QVBoxLayout* column_;
};

}  // namespace brokerscope::gui
