// lesson marks: grades what students have handed in.
#include "sim/app/cli/lesson_options.h"
#include "sim/app/cli/output_files.h"
#include "sim/scenario/input/input_file.h"
#include "sim/teach/lesson/model/lab.h"
#include "sim/teach/lesson/model/tracks.h"
#include "sim/teach/lesson/play/grading.h"
#include "sim/teach/lesson/play/progress_file.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::cli {

namespace {

/// The whole course takes about a tenth of it.
constexpr std::size_t submission_bytes_max = 1 << 20;

struct MarksOptions {
    OwnCourse own;
    std::vector<std::string> files;
    std::string student;
    std::string gradescope;
    bool as_csv = false;
    bool by_question = false;
};

std::expected<lesson::Progress, std::string> read_submission(const std::string& path) {
    const auto text = read_input_file(path, submission_bytes_max + 1);
    if (!text)
        return std::unexpected(
            "cannot be read. Specify the students' answer files, such as answers/*.json.");
    if (text->size() > submission_bytes_max)
        return std::unexpected(
            "it is larger than 1 MiB, so it is not an answer file. Ask the student to save the "
            "answers again.");
    return lesson::read_answers(*text);
}

std::string doubt_about_id(const lesson::Mark& mark) {
    for (const auto& [key, done] : mark.answers.lessons) {
        const std::size_t at = key.find('@');
        if (at == std::string::npos || !done.finished) continue;
        if (key.substr(at + 1) != mark.student && !mark.answers.finished(key.substr(0, at)))
            return key + " was done with another student ID, and does not count";
        if (mark.student.empty()) return "its labs were done without a student ID";
    }
    return {};
}

std::vector<lesson::Mark> read_marks(const MarksOptions& options,
                                     const std::vector<std::string>& assigned) {
    std::vector<lesson::Mark> marks;
    std::map<std::string, int> uses;  // of each student ID
    for (const std::string& path : options.files) {
        auto answers = read_submission(path);
        if (answers && !options.own.track.empty())
            std::erase_if(answers->lessons, [&](const auto& one) {
                return std::ranges::count(assigned, one.first.substr(0, one.first.find('@'))) == 0;
            });
        lesson::Mark& mark =
            marks.emplace_back(lesson::mark_of(answers.value_or(lesson::Progress{}), path));
        mark.is_graded = answers.has_value();
        const std::string own = lesson::normal_student_id(options.student);
        if (!answers) {
            mark.problem = fmt::format("{}: {}", path, answers.error());
            report_problem(mark.problem);
        } else if (!own.empty() && std::exchange(mark.student, own) != own) {
            mark.problem = fmt::format(
                "the file has another student ID; only labs that were done as {} count", own);
        }
        if (mark.problem.empty()) mark.problem = doubt_about_id(mark);
        ++uses[mark.student];
    }
    for (lesson::Mark& mark : marks)
        if (!mark.student.empty() && uses[mark.student] > 1)
            mark.problem = "another file has the same student ID";
    std::ranges::stable_sort(marks, {}, &lesson::Mark::name);
    return marks;
}

int grade(const Common& common, const MarksOptions& options) {
    if (options.files.size() > 1 && !(options.gradescope.empty() && options.student.empty())) {
        report_problem("--gradescope and --student are for one student. Name one answer file.");
        return exit_bad_input;
    }
    const auto library = library_told(options.own);
    // A lab that does not load would be missing from every grade.
    if (!library || !library->errors.empty()) return exit_bad_input;
    const std::vector<std::string> assigned = lesson::ids_in(library->course.modules);
    std::vector<const lesson::Lesson*> labs;
    for (const std::string& id : assigned)
        if (library->find(id)->lab) labs.push_back(library->find(id));
    std::vector<lesson::Mark> marks = read_marks(options, assigned);
    if (Progress progress(common, "marks");
        !lesson::grade_labs(marks, labs, library->glossary, common.language, [&](double share) {
            progress.show(share, "replaying the labs");
            return !was_interrupted();
        }))
        return exit_interrupted;
    if (options.by_question) {
        const auto questions = lesson::by_question(marks, *library, common.language);
        print(common.json ? lesson::questions_json(questions) : lesson::questions_csv(questions));
    } else {
        print(common.json      ? lesson::marks_json(marks)
              : options.as_csv ? lesson::marks_csv(marks)
                               : lesson::marks_table(marks, common.language));
    }
    if (!options.gradescope.empty() &&
        !write_output_file(options.gradescope, lesson::gradescope_json(marks.front())))
        return exit_not_as_expected;
    return std::ranges::all_of(marks, &lesson::Mark::is_graded) ? exit_ok : exit_bad_input;
}

}  // namespace

void add_lesson_marks(CLI::App& lesson, const Common& common, int& exit) {
    CLI::App* command =
        lesson.add_subcommand("marks", "Grade students' answer files, and replay their labs");
    auto options = std::make_shared<MarksOptions>();
    command->add_option("FILE", options->files, "The answer files that students submitted")
        ->required();
    options->own.add_with_track(*command);
    command->add_flag("--csv", options->as_csv, "Print CSV for a spreadsheet");
    command->add_flag("--by-question", options->by_question,
                      "Print CSV with a row for each question, and its most common wrong answers");
    command->add_option("--gradescope", options->gradescope,
                        "Write Gradescope's results.json for one answer file");
    command->add_option("--student", options->student,
                        "Grade one answer file for this student ID, whatever ID it names");
    command->callback([&common, &exit, options] { exit = grade(common, *options); });
}

}  // namespace brokerscope::sim::cli
