#pragma once
// Writes a page or a picture that was generated from a library of lessons.

#include "sim/teach/lesson/model/load.h"

#include <expected>
#include <string>
#include <string_view>

namespace brokerscope::sim::lesson {

/// An error message if `path` is, under any name, a file that one of the lessons was read from.
std::expected<void, std::string> check_not_a_lesson_file(const Library& library,
                                                         const std::string& path);

/// Writes the whole file or leaves the old one in place. Never replaces a lesson file.
std::expected<void, std::string> write_output_file(const Library& library, const std::string& path,
                                                   std::string_view content);

}  // namespace brokerscope::sim::lesson
