#pragma once
// The course: its tracks, the lessons and labs of the chosen one, a search, and the answers to hand
// in. Nothing on it names a lesson's outcome.

#include "sim/language/speech.h"
#include "sim/lessons/model/load.h"
#include "sim/lessons/play/progress.h"
#include "sim/lessons/play/search_index.h"
#include "sim/screen/page/page.h"

#include <optional>
#include <set>
#include <string>

namespace brokerscope::sim::ui {

class CoursePage {
public:
    Block describe(const lesson::Library& library, const lesson::Progress& progress,
                   const Speech& say);
    /// False: the action is for the front end. It must store `progress` if that has changed.
    bool perform(const Action& action, lesson::Progress& progress);

    const std::string& question() const { return question_; }

private:
    std::string question_;
    /// Only while there is a question, because the library may change between two searches.
    std::optional<lesson::SearchIndex> index_;
    std::set<std::string> unfolded_;
};

/// The first of the track that is not finished, or else its first. Null: it has none.
const lesson::Lesson* next_lesson(const lesson::Library& library, const lesson::Progress& progress);

}  // namespace brokerscope::sim::ui
