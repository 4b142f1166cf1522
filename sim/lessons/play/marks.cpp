#include "sim/lessons/play/marks.h"

#include "sim/language/speech.h"
#include "sim/tell/report/csv_field.h"

#include "core/base/printable.h"
#include "sim/lessons/model/caption.h"
#include "sim/lessons/model/lab.h"
#include "sim/lessons/play/progress_json.h"
#include "sim/tell/report/figure_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>

namespace brokerscope::sim::lesson {

Mark mark_of(const Progress& progress, std::string_view path) {
    Mark mark{
        .name = progress.name, .student = normal_student_id(progress.student), .answers = progress};
    if (mark.name.empty()) mark.name = std::filesystem::path(path).stem().generic_string();
    mark.count();
    return mark;
}

void Mark::add_problem(std::string_view text) {
    problem.append(problem.empty() ? "" : "; ").append(text);
}

void Mark::count() {
    finished = answered = right = hints = reached = revealed = 0;
    for (const auto& [id, lesson] : answers.lessons) {
        if (id.contains('@')) continue;  // a lab counts only by its replay
        if (lesson.finished) ++finished;
        for (const StepRecord& step : lesson.steps) {
            if (step.revealed) ++revealed;
            if (step.right) ++answered;
            if (step.right.value_or(false)) ++right;
            if (step.reached) ++reached;
            hints += step.hints;
        }
    }
}

std::string marks_table(const std::vector<Mark>& marks, std::string_view language) {
    const Speech say(language);
    std::size_t widest = 4;
    for (const Mark& mark : marks)
        widest = std::max(widest, columns_of(core::printable(mark.name)));
    const auto padded = [&](const std::string& raw_name) {
        const std::string name = core::printable(raw_name);
        return name + std::string(widest - std::min(widest, columns_of(name)), ' ');
    };
    std::string table =
        padded("") + say("  lessons  correct    hints  challenges  revealed  labs\n");
    for (const Mark& mark : marks) {
        if (!mark.is_graded) {
            table +=
                padded(mark.name) + (mark.is_missing ? say("  MISSING\n") : say("  NOT GRADED\n"));
            continue;
        }
        const std::string right = say("{} of {}", mark.right, mark.questions);
        table += say("{}  {:>7}  {:<9}  {:>5}  {:>10}  {:>8}", padded(mark.name), mark.finished,
                     right, mark.hints, mark.reached, mark.revealed);
        table += "  " + say("{} of {}", mark.labs_passed(), mark.labs.size());
        if (mark.unchecked > 0)
            table += say("  results of an earlier release that could not be checked: {}",
                         mark.unchecked);
        table += (mark.problem.empty() ? "" : "  " + core::printable(mark.problem)) + '\n';
    }
    return table;
}

std::size_t Mark::labs_passed() const {
    return static_cast<std::size_t>(std::ranges::count_if(labs, &LabMark::has_passed));
}

std::string marks_csv(const std::vector<Mark>& marks) {
    const auto field = [](const std::string& text) { return csv_field(core::printable(text)); };
    std::string table =
        "name,finished,answered,right,hints,challenges,revealed,labs,student,problem";
    if (!marks.empty())
        for (const LabMark& lab : marks.front().labs) table += "," + field(lab.id);
    table += ",questions,unchecked";
    for (const Mark& mark : marks) {
        table += "\n" + field(mark.name);
        // Empty cells, because a zero would look like a grade.
        for (const std::size_t count : {mark.finished, mark.answered, mark.right, mark.hints,
                                        mark.reached, mark.revealed, mark.labs_passed()})
            table += mark.is_graded ? fmt::format(",{}", count) : ",";
        table += fmt::format(",{},{}", field(mark.student), field(mark.problem));
        for (const LabMark& lab : mark.labs)
            table += !mark.is_graded ? "," : lab.has_passed ? ",1" : ",0";
        table += mark.is_graded ? fmt::format(",{},{}", mark.questions, mark.unchecked) : ",,";
    }
    return table + "\n";
}

std::string marks_json(const std::vector<Mark>& marks) {
    auto json = nlohmann::ordered_json::array();
    for (const Mark& mark : marks) {
        auto labs = nlohmann::ordered_json::array();
        for (const LabMark& lab : mark.labs)
            labs.push_back({{"id", lab.id}, {"passed", lab.has_passed}, {"why", lab.why}});
        json.push_back({{"name", mark.name},
                        {"finished", mark.finished},
                        {"answered", mark.answered},
                        {"right", mark.right},
                        {"hints", mark.hints},
                        {"challenges", mark.reached},
                        {"revealed", mark.revealed},
                        {"student", mark.student},
                        {"labs", labs},
                        {"graded", mark.is_graded},
                        {"problem", mark.problem},
                        {"questions", mark.questions},
                        {"missing", mark.is_missing},
                        {"unchecked", mark.unchecked}});
    }
    return document_text(json);
}

std::string gradescope_json(const Mark& mark) {
    auto tests = nlohmann::ordered_json::array();
    for (const LabMark& lab : mark.labs)
        tests.push_back({{"name", lab.id},
                         {"score", lab.has_passed ? 1 : 0},
                         {"max_score", 1},
                         {"status", lab.has_passed ? "passed" : "failed"},
                         {"output", mark.is_graded ? lab.why : "not graded"}});
    // Without "text", Gradescope would take a student's words for HTML.
    return document_text(
        {{"score", mark.labs_passed()},
         {"output",
          !mark.problem.empty()
              ? mark.problem
              : fmt::format(
                    "Student ID: {}. Quizzes, which earn no points: {} of {} correct, {} revealed.",
                    mark.student, mark.right, mark.questions, mark.revealed)},
         {"output_format", "text"},
         {"test_output_format", "text"},
         {"tests", tests}});
}

}  // namespace brokerscope::sim::lesson
