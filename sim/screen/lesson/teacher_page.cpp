#include "sim/screen/lesson/teacher_page.h"

#include <fmt/format.h>

namespace brokerscope::sim::ui {

namespace {

using lesson::PageStep;
using lesson::plain;

void add_note(Block& article, const std::string& title, const std::string& text) {
    if (!text.empty()) article.add(Block::Kind::text, {}, text).label = title;
}

std::string subject_of(const PageStep& step) {
    return plain(step.question.empty() ? step.text : step.question);
}

int votes_for(const Votes& votes, std::size_t step, std::size_t answer) {
    const auto counted = votes.find(step);
    return counted != votes.end() && answer < counted->second.size() ? counted->second[answer] : 0;
}

void add_step(Block& article, const PageStep& step, const Speech& say) {
    article.add_text(subject_of(step), Tone::heading);
    for (int number = 1; const lesson::PageAnswer& answer : step.answers)
        add_note(article, fmt::format("{}.{}", number++, answer.right ? " ✓" : ""),
                 plain(answer.text) + (answer.why.empty() ? "" : " — " + plain(answer.why)));
    std::string correct = step.number ? std::to_string(*step.number) : "";
    for (const std::string& point : step.points)
        correct += (correct.empty() ? "" : ", ") + point.substr(point.find(':') + 1);
    add_note(article, say("Correct answer:"), correct);
    add_note(article, say("Outcome:"), plain(step.reveal));
    for (const lesson::Runs& hint : step.hints) add_note(article, say("Hint:"), plain(hint));
}

void add_results(Block& article, const lesson::LessonPage& lesson, const Votes& votes,
                 const Speech& say) {
    for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
        int all = 0;
        int correct = 0;
        for (std::size_t i = 0; const lesson::PageAnswer& answer : lesson.steps[step].answers) {
            const int count = votes_for(votes, step, i++);
            all += count;
            correct += answer.right ? count : 0;
        }
        if (all == 0) continue;
        article.add_text(subject_of(lesson.steps[step]));
        article.add_text(say("{} of {} votes were correct", correct, all), Tone::good);
    }
}

}  // namespace

Block teacher_page(const lesson::LessonPage& lesson, std::size_t step, const Votes& votes,
                   const Speech& say) {
    using Kind = Block::Kind;
    const std::vector<PageStep>& steps = lesson.steps;
    const bool is_over = step >= steps.size();
    Block page;
    Block& article = page.add(Kind::article, "teacherText");
    article.label = say("Teacher window");
    add_note(article, lesson.title,
             "· " + (is_over ? say("End") : fmt::format("{} / {}", step + 1, steps.size())));
    if (is_over) {
        article.add_text(plain(lesson.takeaway));
        add_results(article, lesson, votes, say);
    } else {
        add_step(article, steps[step], say);
    }
    if (step + 1 < steps.size()) add_note(article, say("Next:"), subject_of(steps[step + 1]));
    add_note(article, say("Notes:"), plain(lesson.notes));
    if (is_over || steps[step].question.empty() || steps[step].answers.empty()) return page;
    page.add_text(say("Enter the votes for each answer. The class sees them with the result."));
    for (std::size_t i = 0; i < steps[step].answers.size(); ++i) {
        const std::string text = plain(steps[step].answers[i].text);
        const int count = votes_for(votes, step, i);
        Block& row = page.add(Kind::row, fmt::format("votes-{}-{}", step, i));
        row.add_text(fmt::format("{}  {}", i + 1, text));
        row.add_field(Kind::number, fmt::format("hands{}", i + 1), "0",
                      {Verb::count_votes, {}, std::to_string(i)},
                      count > 0 ? std::to_string(count) : "")
            .label = text;
    }
    return page;
}

}  // namespace brokerscope::sim::ui
