#pragma once
// Finds lessons by what somebody asks, in either language: "why did it come twice", 消息为什么重复.
//
// `lessons_about` answers one question. For many, keep a SearchIndex (search_index.h). The search
// does not use the other functions here; they are released, and stay for those who call them.

#include "sim/teach/lesson/model/load.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

/// A lesson's titles, questions and summary, in lower case and both languages.
std::string words_of(const Lesson& lesson, const Module& module);

/// Its title and question alone.
std::string head_of(const Lesson& lesson);

/// Words, and pairs of ideographs; short and common words only if there are no others.
std::vector<std::string> terms_of(std::string_view asked);

/// Lessons of the course that answer it, the nearest first; none if no word of it is known.
std::vector<const Lesson*> lessons_about(const Library& library, std::string_view asked);

}  // namespace brokerscope::sim::lesson
