#include "sim/screen/lesson/chapters.h"

namespace brokerscope::sim::ui {

std::vector<stage::Chapter> chapters_around(std::string_view id, const lesson::Library& library,
                                            const lesson::Progress& progress,
                                            std::string_view language) {
    std::vector<stage::Chapter> chapters;
    if (const lesson::Module* story = library.story_of(id))
        for (const std::string& one : story->lessons)
            if (const lesson::Lesson* found = library.find(one))
                chapters.push_back({one, std::string(found->title.in(language)), one == id,
                                    progress.finished(one)});
    return chapters;
}

bool has_timeline(const lesson::LessonPlayer& player) {
    return !player.lesson().is_chapter || player.challenge() != nullptr;
}

}  // namespace brokerscope::sim::ui
