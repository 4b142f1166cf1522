#pragma once
// What students handed in, as one line each: files of answers, from the window or from the pages.

#include "sim/lessons/play/progress.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

struct LabMark {
    std::string id;
    bool is_attempted = false;
    bool has_passed = false;
    std::string why = "not attempted";  ///< empty if it has passed
};

struct Mark {
    std::string name;  ///< as the file says it; else the file's own
    std::size_t finished = 0;
    std::size_t answered = 0;  ///< questions
    std::size_t right = 0;     ///< of them, at the first try
    std::size_t hints = 0;
    std::size_t reached = 0;  ///< challenges
    std::size_t revealed = 0;
    std::string student = {};
    std::vector<LabMark> labs = {};  ///< the same ones in every mark
    std::string problem = {};        ///< for the teacher to look into
    bool is_graded = true;
    Progress answers = {};
    std::size_t questions = 0;  ///< that were assigned
    bool is_missing = false;    ///< the roster has the student, and no file does
    /// Answers and challenges of an earlier release that count although they cannot be checked.
    std::size_t unchecked = 0;

    void add_problem(std::string_view text);
    /// Sets the counts from `answers`.
    void count();
    std::size_t labs_passed() const;
};

/// `path` names who wrote it, if the file does not.
Mark mark_of(const Progress& progress, std::string_view path);
std::string marks_table(const std::vector<Mark>& marks, std::string_view language);
/// For a spreadsheet: `name,finished,answered,right,hints,challenges`, and more.
std::string marks_csv(const std::vector<Mark>& marks);

std::string marks_json(const std::vector<Mark>& marks);
/// The `results.json` of a Gradescope autograder, with one point for each lab.
std::string gradescope_json(const Mark& mark);

struct QuestionMarks {
    std::string lesson;
    std::size_t step = 0;  ///< from 1
    std::string question = {};
    std::size_t answered = 0;
    std::size_t right = 0;
    std::size_t revealed = 0;
    std::vector<std::pair<std::string, std::size_t>> wrong = {};  ///< the most common answer first
};

/// Every question and lab that a student has come to.
std::vector<QuestionMarks> by_question(const std::vector<Mark>& marks, const Library& library,
                                       std::string_view language);
std::string questions_csv(const std::vector<QuestionMarks>& questions);
std::string questions_json(const std::vector<QuestionMarks>& questions);

}  // namespace brokerscope::sim::lesson
