// The marks of a class for each question. See marks.h.
#include "core/base/printable.h"
#include "sim/lessons/play/marks.h"
#include "sim/lessons/play/progress_json.h"
#include "sim/tell/report/csv_field.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::lesson {

namespace {

constexpr std::size_t wrong_answers_max = 3;

void count_answer(QuestionMarks& row, bool is_right, const std::string& answer) {
    ++row.answered;
    if (is_right) {
        ++row.right;
        return;
    }
    const auto known =
        std::ranges::find_if(row.wrong, [&](const auto& one) { return one.first == answer; });
    ++(known != row.wrong.end() ? *known : row.wrong.emplace_back(answer, 0)).second;
}

}  // namespace

std::vector<QuestionMarks> by_question(const std::vector<Mark>& marks, const Library& library,
                                       std::string_view language) {
    const auto words = [&](const Text& text) {
        return plain(runs_of(text, nullptr, library.glossary, language));
    };
    std::map<std::pair<std::string, std::size_t>, QuestionMarks> rows;
    const auto row_of = [&](const std::string& id, std::size_t step) -> QuestionMarks& {
        return rows.try_emplace({id, step}, QuestionMarks{id, step}).first->second;
    };
    for (const Mark& mark : marks) {
        for (const auto& [id, done] : mark.answers.lessons)
            for (std::size_t i = 0; i < done.steps.size() && !id.contains('@'); ++i) {
                const StepRecord& record = done.steps[i];
                const Lesson* lesson = library.find(id);
                const Question* question = lesson != nullptr && i < lesson->steps.size()
                                               ? lesson->steps[i].question()
                                               : nullptr;
                if (!record.right && !(record.revealed && question != nullptr)) continue;
                QuestionMarks& row = row_of(id, i + 1);
                std::string answer;
                if (question != nullptr) row.question = words(question->text);
                for (std::size_t k = 0; question != nullptr && k < question->answers.size(); ++k)
                    if (std::ranges::contains(record.chosen, k))
                        answer += (answer.empty() ? "" : " + ") + words(question->answers[k].text);
                if (record.right)
                    count_answer(row, *record.right, answer.empty() ? answer_text(record) : answer);
                else
                    ++row.revealed;
            }
        for (const LabMark& lab : mark.labs) {
            if (!lab.is_attempted) continue;
            const Lesson& lesson = *library.find(lab.id);
            QuestionMarks& row = row_of(lab.id, lesson.steps.size());
            row.question = lesson.title.in(language);
            count_answer(row, lab.has_passed, lab.why);
        }
    }
    std::vector<QuestionMarks> all;
    for (auto& [key, row] : rows) {
        std::ranges::stable_sort(row.wrong, std::greater{},
                                 [](const auto& one) { return one.second; });
        row.wrong.resize(std::min(row.wrong.size(), wrong_answers_max));
        all.push_back(std::move(row));
    }
    return all;
}

std::string questions_csv(const std::vector<QuestionMarks>& questions) {
    const auto field = [](const std::string& text) { return csv_field(core::printable(text)); };
    std::string table = "lesson,step,question,answered,right,revealed";
    for (std::size_t i = 1; i <= wrong_answers_max; ++i)
        table += fmt::format(",wrong_{0},count_{0}", i);
    for (const QuestionMarks& row : questions) {
        table += fmt::format("\n{},{},{},{},{},{}", field(row.lesson), row.step,
                             field(row.question), row.answered, row.right, row.revealed);
        for (const auto& [answer, count] : row.wrong)
            table += fmt::format(",{},{}", field(answer), count);
        table.append(2 * (wrong_answers_max - row.wrong.size()), ',');
    }
    return table + "\n";
}

std::string questions_json(const std::vector<QuestionMarks>& questions) {
    auto json = nlohmann::ordered_json::array();
    for (const QuestionMarks& row : questions) {
        auto wrong = nlohmann::ordered_json::array();
        for (const auto& [answer, count] : row.wrong)
            wrong.push_back({{"answer", answer}, {"count", count}});
        json.push_back({{"lesson", row.lesson},
                        {"step", row.step},
                        {"question", row.question},
                        {"answered", row.answered},
                        {"right", row.right},
                        {"revealed", row.revealed},
                        {"wrong", wrong}});
    }
    return document_text(json);
}

}  // namespace brokerscope::sim::lesson
