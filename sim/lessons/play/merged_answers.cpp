#include "sim/lessons/play/merged_answers.h"

#include "sim/language/speech.h"
#include "sim/lessons/model/lab.h"
#include "sim/lessons/play/progress_file.h"
#include "sim/lessons/play/progress_json.h"

#include <fmt/format.h>

#include <algorithm>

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

/// Removes the first character. A byte that starts none counts as one.
char32_t take_character(std::string_view& text) {
    const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(text[i]); };
    std::size_t length = byte(0) >= 0xF0 ? 4 : byte(0) >= 0xE0 ? 3 : byte(0) >= 0xC0 ? 2 : 1;
    if (length > text.size()) length = 1;
    char32_t character = length == 1 ? byte(0) : byte(0) & (0xFFU >> (length + 1));
    for (std::size_t i = 1; i < length; ++i) character = (character << 6) | (byte(i) & 0x3FU);
    text.remove_prefix(length);
    return character;
}

/// Latin, Greek and Cyrillic, as in Unicode's CaseFolding.txt.
char32_t in_lower_case(char32_t c) {
    const auto is_in = [&](char32_t first, char32_t last) { return first <= c && c <= last; };
    if (is_in(U'A', U'Z') || (is_in(0xC0, 0xDE) && c != 0xD7) || is_in(0x391, 0x3AB) ||
        is_in(0x410, 0x42F))
        return c + 0x20;
    if (is_in(0x400, 0x40F)) return c + 0x50;
    if (is_in(0x100, 0x12F) || is_in(0x132, 0x137) || is_in(0x14A, 0x177)) return c | 1U;
    if (is_in(0x139, 0x148) || is_in(0x179, 0x17E)) return c + (c & 1U);
    return c == 0x3C2 ? 0x3C3 : c;
}

/// The letters of Latin-1 as a letter and a combining accent, as macOS writes them.
std::u32string decomposed(char32_t c) {
    constexpr std::u32string_view letters = U"aaaaaa?ceeeeiiii?nooooo??uuuuy?y";
    constexpr std::u32string_view accents =
        U"\u0300\u0301\u0302\u0303\u0308\u030A?\u0327\u0300\u0301\u0302\u0308\u0300\u0301\u0302"
        U"\u0308?\u0303\u0300\u0301\u0302\u0303\u0308??\u0300\u0301\u0302\u0308\u0301?\u0308";
    static_assert(letters.size() == 32 && accents.size() == 32);
    if (c < 0xE0 || c > 0xFF || letters[c - 0xE0] == U'?') return {c};
    return {letters[c - 0xE0], accents[c - 0xE0]};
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
    std::string id;
    while (!typed.empty()) {
        char32_t c = take_character(typed);
        if (c == 0xFEFF || (c >= 0x200B && c <= 0x200F)) continue;
        if (c == 0xA0 || c == 0x3000) c = U' ';
        if (c >= 0xFF01 && c <= 0xFF5E) c -= 0xFF01 - U'!';
        for (const char32_t part : decomposed(in_lower_case(c)))
            id += part < 0x80 ? std::string(1, static_cast<char>(part))
                              : fmt::format("\\u{:04x}", static_cast<std::uint32_t>(part));
    }
    return normal_student_id(id);
}

}  // namespace brokerscope::sim::lesson
