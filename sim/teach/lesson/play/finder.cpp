#include "sim/teach/lesson/play/finder.h"

#include "sim/teach/lesson/model/written_text.h"
#include "sim/teach/lesson/play/search_index.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope::sim::lesson {

namespace {

char lower(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }
bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); }
/// Within a word: `acks=all`, `min.insync.replicas`.
bool joins(char c) { return c == '.' || c == '_' || c == '=' || c == '-'; }

/// The sign that begins at `at`, of one to four bytes.
std::string_view sign_at(std::string_view text, std::size_t at) {
    std::size_t end = at + 1;
    while (end < text.size() && (static_cast<unsigned char>(text[end]) & 0xc0) == 0x80) ++end;
    return text.substr(at, end - at);
}

/// Quotes, dashes and the stops of Chinese: they part words.
bool parts_words(std::string_view sign) {
    return sign.starts_with("\xe2\x80") || sign.starts_with("\xe3\x80") ||
           sign.starts_with("\xef\xbc") || sign.starts_with("\xef\xbd");
}

/// Says nothing of what somebody wants to know.
bool is_idle(const std::string& term) {
    constexpr std::array<std::string_view, 6> everywhere = {"message", "messages", "record",
                                                            "records", "kafka",    "does"};
    const bool is_short = term.size() < 4 && std::ranges::all_of(term, is_letter);
    return is_short || std::ranges::find(everywhere, term) != everywhere.end();
}

std::string lowered(std::string words) {
    std::ranges::transform(words, words.begin(), lower);
    return words;
}

}  // namespace

std::string head_of(const Lesson& lesson) {
    std::string words;
    for (const std::string_view language : course_languages)
        words += " " + lesson.title.in(language) + " " + lesson.question.in(language);
    return lowered(std::move(words));
}

std::string words_of(const Lesson& lesson, const Module& module) {
    std::string words = lesson.id;
    for (const std::string_view language : course_languages) {
        words += " " + lesson.title.in(language) + " " + module.question.in(language) + " " +
                 lesson.question.in(language) + " " + lesson.summary.in(language);
        for (const Step& step : lesson.steps)
            if (const Question* question = step.question())
                words += " " + text_of(question->text.in(language));
    }
    return lowered(std::move(words));
}

std::vector<std::string> terms_of(std::string_view asked) {
    const std::string text = lowered(std::string(asked));
    std::vector<std::string> terms;
    const auto add = [&](std::string term) {
        if (std::ranges::find(terms, term) == terms.end()) terms.push_back(std::move(term));
    };
    for (std::size_t at = 0; at < text.size();) {
        if (is_letter(text[at])) {
            std::size_t end = at;
            while (end < text.size() && (is_letter(text[end]) || joins(text[end]))) ++end;
            std::string word = text.substr(at, end - at);
            while (joins(word.back())) word.pop_back();
            add(std::move(word));
            at = end;
            continue;
        }
        std::vector<std::string_view> run;
        for (; at < text.size() && static_cast<unsigned char>(text[at]) >= 0x80;
             at += run.back().size()) {
            run.push_back(sign_at(text, at));
            if (parts_words(run.back())) break;
        }
        if (at < text.size() && (run.empty() || parts_words(run.back())))
            at += run.empty() ? 1 : run.back().size();
        if (!run.empty() && parts_words(run.back())) run.pop_back();
        if (run.size() == 1) add(std::string(run.front()));
        for (std::size_t i = 1; i < run.size(); ++i)
            add(std::string(run[i - 1]) + std::string(run[i]));
    }
    if (!std::ranges::all_of(terms, is_idle)) std::erase_if(terms, is_idle);
    return terms;
}

std::vector<const Lesson*> lessons_about(const Library& library, std::string_view asked) {
    std::vector<const Lesson*> lessons;
    for (const std::string& id : index_of(library).find(asked)) lessons.push_back(library.find(id));
    return lessons;
}

}  // namespace brokerscope::sim::lesson
