#include "sim/lessons/lint/wording.h"

#include "core/base/strings.h"
#include "sim/lessons/model/written_text.h"
#include "sim/tell/report/figure_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <string_view>

namespace brokerscope::sim::lesson {

namespace {

bool contains_any(std::string_view text, std::span<const std::string_view> words) {
    return std::ranges::any_of(words, [&](std::string_view word) { return text.contains(word); });
}

bool names_a_side(std::string_view text) {
    // `At the right` begins a sentence.
    static constexpr std::array<std::string_view, 8> sides = {
        "t the right", "t the left", "n the right", "n the left", "右边", "左边", "右侧", "左侧"};
    return contains_any(text, sides);
}

/// Do two pictures stand side by side while the question is put, or once the step is told?
bool has_sides(const PreparedLesson& prepared, std::size_t step) {
    return prepared.steps[step].beside && !prepared.lesson.steps[step].chart &&
           !prepared.lesson.has_table;
}

/// `text` begins with `word`, whatever the case of its letters.
bool begins_with(std::string_view text, std::string_view word) {
    const auto lower = [](char c) {
        return static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    };
    return !word.empty() && text.size() >= word.size() &&
           std::ranges::equal(text.substr(0, word.size()), word, {}, lower, lower);
}

/// The window has just said which number, or which thing, was right.
std::string echo_in(const PageStep& step) {
    const std::string reveal = plain(step.reveal);
    if (step.number) {
        const std::string number = fmt::format("{}", *step.number);
        const std::size_t after = number.size();
        const bool is_whole =
            reveal.size() <= after || std::isdigit(static_cast<unsigned char>(reveal[after])) == 0;
        if (begins_with(reveal, number) && is_whole) return number;
    }
    for (const std::string& point : step.points) {
        const std::string name = point.substr(point.find(':') + 1);
        if (begins_with(reveal, name)) return name;
    }
    return {};
}

}  // namespace

std::vector<std::string> misleading_in(const PreparedLesson& prepared, const LessonPage& page,
                                       std::size_t at) {
    std::vector<std::string> found;
    const PageStep& step = page.steps[at];
    if (const std::string echo = echo_in(step); !echo.empty())
        found.push_back(fmt::format(
            "the reveal repeats the answer, which is already shown: start with what {} means",
            echo));
    if (names_a_side(plain(step.question)) && (at == 0 || !has_sides(prepared, at - 1)))
        found.emplace_back(
            "the question refers to the left or right, but only one picture is shown");
    if (names_a_side(plain(step.reveal)) && !has_sides(prepared, at))
        found.emplace_back("the reveal refers to the left or right, but only one picture is shown");
    return found;
}

std::string untranslated_term(const Text& text) {
    if (!text.by_language.contains("en") || !text.by_language.contains("zh")) return {};
    std::string english = " " + text_of(text.in("en"));
    english = core::lowercase(english);
    for (const auto& term : {std::pair("idempoten", "幂等"), std::pair("transaction", "事务")}) {
        const std::size_t at = english.find(fmt::format(" {}", term.first));
        if (at == std::string::npos) continue;
        // The name of a setting, such as transactional.id, is the same in both.
        const std::string word = english.substr(at + 1, english.find(' ', at + 1) - at - 1);
        const bool is_setting = word.find('.') < word.find_last_of("abcdefghijklmnopqrstuvwxyz");
        if (!is_setting && std::ranges::none_of(text.in("zh"), [&](const Piece& piece) {
                return piece.text.contains(term.second) || piece.term.contains(term.first);
            }))
            return term.second;
    }
    return {};
}

std::vector<std::string> figures_without_words(const Step& step) {
    std::vector<std::string> names;
    if (step.chart) names.push_back(step.chart->figure);
    if (const auto* compare = std::get_if<Compare>(&step.what))
        names.insert(names.end(), compare->look.begin(), compare->look.end());
    if (const auto* attempt = std::get_if<Try>(&step.what))
        for (const scenario::Expectation& wanted : attempt->goal.metrics)
            names.push_back(wanted.name);
    // English has words that are their own names: `sent`.
    std::erase_if(names, [](const std::string& name) { return figure_words(name, "zh") != name; });
    return names;
}

}  // namespace brokerscope::sim::lesson
