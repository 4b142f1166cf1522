#pragma once
// Tracks: selections of a course.

#include "sim/lessons/model/load.h"

namespace brokerscope::sim::lesson {

/// Null: the course has no such track. It then stands for the whole course in the functions below.
const Track* find_track(const Course& course, std::string_view id);
/// The track that the course page marks: this one, or else that of the whole course, if any.
const Track* shown_track(const Course& course, std::string_view id);
const std::vector<Module>& modules_of(const Course& course, std::string_view track);
/// Lessons, optional lessons and labs.
std::vector<std::string> ids_in(const std::vector<Module>& modules);

/// The glossary terms that the lesson uses before it or an earlier lesson of the track explains
/// them.
std::vector<std::string> unexplained_terms(const Library& library, const Lesson& lesson,
                                           std::string_view track);
/// When each module starts, and then when the last one ends. Labs and optional lessons do not
/// count.
std::vector<std::int32_t> schedule_of(const Library& library, std::string_view track);

}  // namespace brokerscope::sim::lesson
