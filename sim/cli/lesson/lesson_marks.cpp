// lesson marks: grades what students have handed in.
#include "sim/cli/lesson/lesson_options.h"
#include "sim/cli/lesson/roster.h"
#include "sim/cli/output_files.h"
#include "sim/lessons/model/lab.h"
#include "sim/lessons/model/tracks.h"
#include "sim/lessons/play/grading.h"
#include "sim/lessons/play/merged_answers.h"
#include "sim/lessons/play/progress_file.h"
#include "sim/scenario/input/input_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace brokerscope::sim::cli {

namespace {

/// The whole course takes about a tenth of it.
constexpr std::size_t submission_bytes_max = 1 << 20;

struct MarksOptions {
    OwnCourse own;
    std::vector<std::string> files;
    std::string student;
    std::string gradescope;
    std::string roster;
    bool as_csv = false;
    bool by_question = false;
};

std::expected<lesson::Progress, std::string> read_submission(const std::string& path) {
    const auto text = read_input_start(path, submission_bytes_max + 1);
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

/// A file is graded out of the track's lessons, its former ones, or both if it has answers to both.
std::size_t questions_for(const lesson::Mark& mark, const lesson::Library& library,
                          const std::vector<std::string>& present,
                          const std::vector<std::string>& former) {
    const auto has_taken = [&](const std::vector<std::string>& ids) {
        return std::ranges::any_of(
            ids, [&](const std::string& id) { return mark.answers.lessons.contains(id); });
    };
    std::set<std::string> ids;
    if (has_taken(former)) ids.insert(former.begin(), former.end());
    if (ids.empty() || has_taken(present)) ids.insert(present.begin(), present.end());
    std::size_t questions = 0;
    for (const std::string& id : ids)
        if (const lesson::Lesson* one = library.find(id); one != nullptr && !one->lab)
            for (const lesson::Step& step : one->steps)
                questions += step.question() != nullptr ? 1 : 0;
    return questions;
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
        } else if (!own.empty() && lesson::comparable_student_id(mark.student) !=
                                       lesson::comparable_student_id(own)) {
            mark.student = own;
            mark.problem = fmt::format(
                "the file has another student ID; only labs that were done as {} count", own);
        }
        if (mark.problem.empty()) mark.problem = doubt_about_id(mark);
        ++uses[lesson::comparable_student_id(mark.student)];
    }
    for (lesson::Mark& mark : marks)
        if (!mark.student.empty() && uses[lesson::comparable_student_id(mark.student)] > 1)
            mark.problem = "another file has the same student ID";
    return marks;
}

bool use_roster(std::vector<lesson::Mark>& marks, const std::string& path) {
    const auto bytes = read_input_file(path);
    const auto compared =
        bytes ? compare_with_roster(marks, *bytes) : std::unexpected(bytes.error());
    if (!compared) report_problem(path + ": " + compared.error());
    return compared.has_value();
}

/// Without a byte order mark, Excel reads a CSV file in the system's legacy encoding.
std::string for_spreadsheets(const std::string& csv) {
    const bool is_ascii =
        std::ranges::all_of(csv, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
    return is_ascii ? csv : "\xEF\xBB\xBF" + csv;
}

void print_marks(const Common& common, const MarksOptions& options,
                 const std::vector<lesson::Mark>& marks, const lesson::Library& library) {
    if (options.by_question) {
        const auto questions = lesson::by_question(marks, library, common.language);
        print(common.json ? lesson::questions_json(questions)
                          : for_spreadsheets(lesson::questions_csv(questions)));
    } else {
        print(common.json      ? lesson::marks_json(marks)
              : options.as_csv ? for_spreadsheets(lesson::marks_csv(marks))
                               : lesson::marks_table(marks, common.language));
    }
}

int grade(const Common& common, const MarksOptions& options) {
    if (options.files.size() > 1 && !(options.gradescope.empty() && options.student.empty())) {
        report_problem("--gradescope and --student are for one student. Name one answer file.");
        // Otherwise the student sees only that the autograder has failed.
        if (!options.gradescope.empty())
            std::ignore = write_output_file(
                options.gradescope,
                lesson::gradescope_json(
                    {.problem = "Submit only one answer file, the one that you saved last.",
                     .is_graded = false}));
        return exit_bad_input;
    }
    const auto library = library_told(options.own);
    // A lab that does not load would be missing from every grade.
    if (!library || !library->errors.empty()) return exit_bad_input;
    const std::vector<std::string> assigned = lesson::ids_in(library->course.modules);
    std::vector<const lesson::Lesson*> labs;
    for (const std::string& id : assigned)
        if (const lesson::Lesson* one = library->find(id); one->lab) labs.push_back(one);
    const lesson::Track* track = lesson::find_track(library->course, options.own.track);
    const auto former = track != nullptr ? track->formerly : std::vector<std::string>();
    std::vector<std::string> graded = assigned;
    graded.insert(graded.end(), former.begin(), former.end());
    std::vector<lesson::Mark> marks = read_marks(options, graded);
    if (!options.roster.empty() && !use_roster(marks, options.roster)) return exit_bad_input;
    std::ranges::stable_sort(marks, {}, &lesson::Mark::name);
    for (lesson::Mark& mark : marks)
        mark.questions = questions_for(mark, *library, assigned, former);
    {
        Progress progress(common, "marks");
        const auto showing = [&](double start, const char* what) {
            return [&progress, start, what](double share) {
                progress.show(start + (share / 2), what);
                return !was_interrupted();
            };
        };
        if (!lesson::grade_quizzes(marks, *library, showing(0, "checking the answers")) ||
            !lesson::grade_labs(marks, labs, library->glossary, common.language,
                                showing(0.5, "replaying the labs")))
            return exit_interrupted;
    }
    print_marks(common, options, marks, *library);
    if (!options.gradescope.empty() &&
        !write_output_file(options.gradescope, lesson::gradescope_json(marks.front())))
        return exit_not_as_expected;
    const auto is_damaged = [](const lesson::Mark& mark) {
        return !mark.is_graded && !mark.is_missing;
    };
    return std::ranges::any_of(marks, is_damaged) ? exit_bad_input : exit_ok;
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
    command
        ->add_option("--roster", options->roster,
                     "A CSV file of the class: also list missing and unknown students")
        ->excludes("--gradescope");
    command->callback([&common, &exit, options] { exit = grade(common, *options); });
}

}  // namespace brokerscope::sim::cli
