#include "sim/lessons/model/lab.h"

#include "core/base/assert.h"
#include "core/base/hash.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::lesson {

namespace {

constexpr std::uint64_t variants_max = 1000;

bool hides_fault(const Answer& answer) { return !answer.variant.empty(); }

/// The student starts from `value`, which may be one of the settings on offer.
void start_from(Try& task, const std::string& path, const std::string& value) {
    std::erase(task.solution_sets, path + "=" + value);
    for (SettingChoice& setting : task.settings) {
        if (setting.path != path) continue;
        std::erase(setting.values, value);
        setting.values.insert(setting.values.begin(), value);
    }
}

}  // namespace

std::string lab_mistake(const Lesson& lesson) {
    for (const Step& step : lesson.steps) {
        const auto* task = std::get_if<Try>(&step.what);
        const bool hides = step.question() != nullptr &&
                           std::ranges::any_of(step.question()->answers, hides_fault);
        if (!lesson.lab) {
            if (hides || (task != nullptr && task->search))
                return "`search`, and `variant` in an answer, need `lab`";
        } else if (&step != &lesson.steps.back()) {
            if (!std::holds_alternative<Say>(step.what))
                return "a lab has one task, so only `say` steps can come before its last step";
        } else if (task != nullptr) {
            if (!task->impossible.empty()) return "a lab cannot be `impossible`";
            if (task->search && !task->allowed.empty())
                return "with `search`, `acts` can have `set`, but not `allow`";
        } else if (!hides || !std::holds_alternative<Ask>(step.what) ||
                   step.question()->kind != QuestionKind::choice || lesson.lab->symptoms.empty()) {
            return "a lab ends with `try`, or it has `symptoms` and ends with a choice whose "
                   "answers each name a `variant`";
        }
    }
    if (lesson.lab && !lesson.steps.empty() && variant_count(lesson) > variants_max)
        return fmt::format("a lab can have at most {} variants, so that each can be tested",
                           variants_max);
    return {};
}

std::string normal_student_id(std::string_view typed) {
    std::string id(typed);
    id.erase(id.find_last_not_of(" \t\r\n") + 1).erase(0, id.find_first_not_of(" \t\r\n"));
    for (char& c : id)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    return id;
}

std::uint64_t variant_count(const Lesson& lab) {
    std::uint64_t count = 1;
    if (const Question* question = lab.steps.back().question())
        count = static_cast<std::uint64_t>(std::ranges::count_if(question->answers, hides_fault));
    if (!lab.lab) return count;
    for (const SettingChoice& one : lab.lab->varied)
        count = std::min(count * one.values.size(), variants_max + 1);
    return count * (lab.lab->cases.size() + 1);
}

std::uint64_t without_case(const Lesson& lab, std::uint64_t number) {
    ASSERT(lab.lab.has_value());
    return number % (variant_count(lab) / (lab.lab->cases.size() + 1));
}

std::uint64_t variant_number(const Lesson& lab, std::string_view student) {
    return core::hash64(lab.id + "@" + normal_student_id(student)) % variant_count(lab);
}

Lesson lab_variant(Lesson lab, std::uint64_t number) {
    ASSERT(lab.lab && lab.lab->sets.empty() && number < variant_count(lab));
    auto& task = lab.steps.back().what;
    std::vector<std::pair<std::string, std::string>> sets;
    for (const auto& [path, values] : lab.lab->varied) {
        sets.emplace_back(path, values[number % values.size()]);
        number /= values.size();
    }
    // The case is chosen last, so that more cases leave each student the same values of `vary`.
    if (std::holds_alternative<Try>(task) && number > 0) {
        const LabCase& own = lab.lab->cases.at(number - 1);
        sets.insert(sets.end(), own.sets.begin(), own.sets.end());
        task = own.task;
    }
    for (const auto& [path, value] : sets) {
        lab.lab->sets.push_back(fmt::format("{}={}", path, value));
        if (auto* challenge = std::get_if<Try>(&task)) start_from(*challenge, path, value);
    }
    if (auto* ask = std::get_if<Ask>(&task))
        for (std::uint64_t place = 0; Answer & answer : ask->question.answers) {
            const bool is_hidden = hides_fault(answer) && place++ == number;
            answer.right = is_hidden ? Right(Always{}) : Right();
            if (is_hidden) lab.variant = answer.variant;
        }
    return lab;
}

Lesson for_student(const Lesson& lab, std::string_view student) {
    Lesson own = lab_variant(lab, variant_number(lab, student));
    if (own.lab) own.lab->student = normal_student_id(student);
    return own;
}

std::vector<std::string> sets_of(const Lesson& lesson, const std::vector<std::string>& more) {
    std::vector<std::string> sets = lesson.lab ? lesson.lab->sets : std::vector<std::string>{};
    sets.insert(sets.end(), more.begin(), more.end());
    return sets;
}

}  // namespace brokerscope::sim::lesson
