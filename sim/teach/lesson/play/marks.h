#pragma once
// What students handed in, as one line each: files of answers, from the window or from the pages.

#include "sim/teach/lesson/play/progress.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

struct Mark {
    std::string name;  ///< as the file says it; else the file's own
    std::size_t finished = 0;
    std::size_t answered = 0;  ///< questions
    std::size_t right = 0;     ///< of them, at the first try
    std::size_t hints = 0;
    std::size_t reached = 0;  ///< challenges
};

/// `path` names who wrote it, if the file does not.
Mark mark_of(const Progress& progress, std::string_view path);
std::string marks_table(const std::vector<Mark>& marks, std::string_view language);
/// For a spreadsheet: `name,finished,answered,right,hints,challenges`.
std::string marks_csv(const std::vector<Mark>& marks);

}  // namespace brokerscope::sim::lesson
