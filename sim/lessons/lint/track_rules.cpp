#include "sim/lessons/lint/track_rules.h"

#include <algorithm>

#include "sim/lessons/model/tracks.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope::sim::lesson {

std::vector<std::string> unmet_needs(const Lesson& lesson, const Library& library) {
    std::vector<std::string> complaints;
    const auto check = [&](const std::vector<Module>& modules, const std::string& where) {
        std::vector<std::string> ids = ids_in(modules);
        const auto own = std::ranges::find(ids, lesson.id);
        if (own == ids.end()) return;
        ids.erase(own, ids.end());
        std::vector<std::string> missing = lesson.needs;
        std::erase_if(missing,
                      [&](const std::string& id) { return std::ranges::contains(ids, id); });
        if (!missing.empty())
            complaints.push_back(fmt::format(
                "this lesson needs {}, which {} does not have before it: change the order, or add "
                "the missing lessons",
                fmt::join(missing, ", "), where));
    };
    // A lab is homework, for which its `needs` are recommended reading.
    if (lesson.lab) return complaints;
    // A teacher's modules stand before the built-in ones, whose lessons any student can open.
    if (!lesson.is_own && std::ranges::none_of(library.lessons, &Lesson::is_own))
        check(library.course.modules, "the course");
    for (const Track& track : library.course.tracks)
        check(track.modules, fmt::format("the track \"{}\"", track.id));
    return complaints;
}

}  // namespace brokerscope::sim::lesson
