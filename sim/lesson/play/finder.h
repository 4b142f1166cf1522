#pragma once
// Finds lessons by what somebody asks, in either language: "why did it come twice", 消息为什么重复.
//
// A question is taken apart into terms: words, and pairs of ideographs, since Chinese has no
// spaces. A term counts the more, the fewer lessons have it, and three times where the title or
// the question of a lesson has it. Short words and what all lessons are about (`message`) count
// only alone. The pages of `lesson site` search by the same rule (sim/tell/export/page/course.js).

#include "sim/lesson/model/load.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

/// By what a lesson is found, in lower case: titles, questions and what its scenario is about, in
/// both languages.
std::string words_of(const Lesson& lesson, const Module& module);

/// Its title and question alone.
std::string head_of(const Lesson& lesson);

std::vector<std::string> terms_of(std::string_view asked);

/// Lessons of the course that answer it, the nearest first; none if no word of it is known.
std::vector<const Lesson*> lessons_about(const Library& library, std::string_view asked);

}  // namespace brokerscope::sim::lesson
