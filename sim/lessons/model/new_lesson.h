#pragma once
// What a person begins a lesson with: a scenario file that runs, with one step of each kind.

#include <string>
#include <string_view>

namespace brokerscope::sim::lesson {

/// The text of a file that will lie at `path`: it has the file's name as its id. `language`: of its
/// texts, en or zh.
std::string new_lesson(const std::string& path, std::string_view language);

}  // namespace brokerscope::sim::lesson
