#include "sim/cli/lesson/lesson_options.h"

#include "core/base/printable.h"
#include "sim/lessons/model/tracks.h"
#include "sim/session/library.h"

namespace brokerscope::sim::cli {

std::optional<lesson::Library> library_told(const OwnCourse& own) {
    lesson::Library library = lesson::load_library(library_folder());
    if (!own.path.empty()) lesson::add_own(library, own.path);
    for (const std::string& line : library.errors) complain(core::printable(line));
    if (library.lessons.empty() && library.labs.empty()) {
        const std::string why = why_no_library();
        report_problem(why.empty() ? "there is no lesson in " + library_folder() : why);
        return std::nullopt;
    }
    if (own.track.empty()) return library;
    lesson::Course& course = library.course;
    if (lesson::find_track(course, own.track) == nullptr) {
        std::string known;
        for (const lesson::Track& track : course.tracks) known += " " + track.id;
        report_problem("there is no track \"" + own.track + "\". The course has" +
                       (known.empty() ? " none" : ":" + known));
        return std::nullopt;
    }
    std::erase_if(course.tracks, [&](const lesson::Track& one) { return one.id != own.track; });
    if (auto& modules = course.tracks.front().modules; !modules.empty())
        course.modules = std::exchange(modules, {});
    return library;
}

}  // namespace brokerscope::sim::cli
