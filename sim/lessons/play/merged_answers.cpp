#include "sim/lessons/play/merged_answers.h"

#include "sim/language/speech.h"
#include "sim/lessons/model/lab.h"
#include "sim/lessons/play/progress_file.h"
#include "sim/lessons/play/progress_json.h"

#include <utf8proc.h>

#include <algorithm>
#include <cstdlib>
#include <memory>

namespace brokerscope::sim::lesson {

namespace {

bool is_decided(const StepRecord& record) {
    return record.right || record.reached || record.revealed;
}

void merge_step(StepRecord& own, const StepRecord& other) {
    StepRecord merged =
        is_decided(own) || (!is_decided(other) && own.attempts >= other.attempts) ? own : other;
    merged.told = own.told || other.told;
    merged.hints = std::max(own.hints, other.hints);
    merged.attempts = std::max(own.attempts, other.attempts);
    own = std::move(merged);
}

/// A merge of two students' answers cannot be undone, so a doubt counts as two.
bool is_same_student(const Progress& own, const Progress& saved) {
    for (const auto field : {&Progress::student, &Progress::name})
        if (!(own.*field).empty() && !(saved.*field).empty())
            return comparable_student_id(own.*field) == comparable_student_id(saved.*field);
    return std::ranges::none_of(own.lessons, [](const auto& lesson) {
        return std::ranges::any_of(lesson.second.steps, is_decided);
    });
}

}  // namespace

bool is_answer_file(std::string_view text) {
    const auto json = parse_progress_json(text);
    return json.is_object() && json.contains("version") && json.contains("lessons");
}

std::expected<Progress, std::string> with_saved_answers(Progress own, std::string_view text,
                                                        std::string_view language) {
    const Speech say(language);
    const auto saved = read_answers(text);
    if (!saved)
        return std::unexpected(
            say("This answer file is damaged, or from a later release. Save the answers again."));
    if (!is_same_student(own, *saved)) {
        const std::string& owner = saved->student.empty() ? saved->name : saved->student;
        std::string advice =
            say("To open another student's answers, choose Start as another student first.");
        if (!owner.empty())
            advice += say(" If you are {}, enter that on the course page instead.", owner);
        return std::unexpected(advice);
    }
    for (const auto field : {&Progress::name, &Progress::student, &Progress::track})
        if ((own.*field).empty()) own.*field = *saved.*field;
    for (const auto& [key, other] : saved->lessons) {
        LessonProgress& lesson = own.lessons[key];
        lesson.finished = lesson.finished || other.finished;
        lesson.step = std::max(lesson.step, other.step);
        lesson.steps.resize(std::max(lesson.steps.size(), other.steps.size()));
        for (std::size_t i = 0; i < other.steps.size(); ++i)
            merge_step(lesson.steps[i], other.steps[i]);
    }
    return own;
}

std::string comparable_student_id(std::string_view typed) {
    const std::string text(typed);
    const std::unique_ptr<char, decltype(&std::free)> folded(
        reinterpret_cast<char*>(
            utf8proc_NFKC_Casefold(reinterpret_cast<const utf8proc_uint8_t*>(text.c_str()))),
        &std::free);
    // It is null for text that is not UTF-8.
    return normal_student_id(folded ? folded.get() : typed);
}

}  // namespace brokerscope::sim::lesson
