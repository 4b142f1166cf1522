#include "sim/lessons/model/tracks.h"

#include "sim/lessons/model/written_text.h"

#include <algorithm>
#include <cctype>
#include <utility>

namespace brokerscope::sim::lesson {

namespace {

/// Follows what a student reads. A glossary link in a statement introduces its term.
class Vocabulary {
public:
    explicit Vocabulary(const Glossary& glossary) {
        for (const Term& term : glossary.terms)
            unknown_.push_back({&term, words_in(term.short_name("en"))});
    }

    /// Returns the terms that the lesson takes for granted, which are known afterward too.
    std::vector<std::string> read(const Lesson& lesson) {
        for (const Step& step : lesson.steps) {
            if (const auto* say = std::get_if<Say>(&step.what)) read(say->text, true);
            if (const Question* question = step.question()) {
                read(question->text, false);
                for (const Answer& answer : question->answers) read(answer.text, false);
            }
            for (const Text& hint : step.hints) read(hint, false);
            if (const auto* ask = std::get_if<Ask>(&step.what)) read(ask->reveal, true);
            if (const auto* compare = std::get_if<Compare>(&step.what)) read(compare->reveal, true);
            if (const Question* question = step.question())
                for (const Answer& answer : question->answers) read(answer.why, false);
            if (const auto* task = std::get_if<Try>(&step.what))
                for (const Text* text : {&task->text, &task->debrief, &task->impossible})
                    read(*text, text != &task->text);
        }
        read(lesson.takeaway, true);
        return std::exchange(granted_, {});
    }

private:
    struct Unknown {
        const Term* term;
        std::string words;
    };

    /// Lower-case words without a final `s`, each between spaces. Chinese text stays as it is.
    static std::string words_in(std::string_view text) {
        std::string words = " ";
        for (const char c : std::string(text) + ' ') {
            const auto byte = static_cast<unsigned char>(c);
            if (byte >= 0x80 || std::isalnum(byte) != 0) {
                words += byte >= 0x80 ? c : static_cast<char>(std::tolower(byte));
                continue;
            }
            if (words.ends_with('s')) words.pop_back();
            if (!words.ends_with(' ')) words += ' ';
        }
        return words;
    }

    void read(const Text& text, bool is_statement) {
        if (text.empty()) return;
        const Caption& caption = text.in("en");
        const std::string words = words_in(text_of(caption));
        std::erase_if(unknown_, [&](const Unknown& one) {
            const bool is_linked = std::ranges::count(caption, one.term->id, &Piece::term) > 0;
            const bool is_used =
                is_linked || words.contains(one.words) || words.contains(one.term->name("zh"));
            if (is_used && !(is_linked && is_statement)) granted_.push_back(one.term->id);
            return is_used;
        });
    }

    std::vector<Unknown> unknown_;
    std::vector<std::string> granted_;
};

}  // namespace

const Track* find_track(const Course& course, std::string_view id) {
    const auto found = std::ranges::find(course.tracks, id, &Track::id);
    return found == course.tracks.end() ? nullptr : &*found;
}

const Track* shown_track(const Course& course, std::string_view id) {
    if (const Track* found = find_track(course, id)) return found;
    const auto whole =
        std::ranges::find_if(course.tracks, [](const Track& one) { return one.modules.empty(); });
    return whole == course.tracks.end() ? nullptr : &*whole;
}

const std::vector<Module>& modules_of(const Course& course, std::string_view track) {
    const Track* found = find_track(course, track);
    return found == nullptr || found->modules.empty() ? course.modules : found->modules;
}

std::vector<std::string> ids_in(const std::vector<Module>& modules) {
    std::vector<std::string> ids;
    for (const Module& module : modules)
        for (const auto* list : {&module.lessons, &module.further, &module.labs})
            for (const std::string& id : *list)
                if (!std::ranges::contains(ids, id)) ids.push_back(id);
    return ids;
}

std::vector<std::string> unexplained_terms(const Library& library, const Lesson& lesson,
                                           std::string_view track) {
    if (lesson.lab) return {};
    Vocabulary vocabulary(library.glossary);
    for (const Module& module : modules_of(library.course, track)) {
        for (const std::string& id : module.lessons) {
            if (id == lesson.id) break;
            if (const Lesson* earlier = library.find(id)) vocabulary.read(*earlier);
        }
        if (std::ranges::contains(module.lessons, lesson.id) ||
            std::ranges::contains(module.further, lesson.id))
            break;
    }
    return vocabulary.read(lesson);
}

std::vector<std::int32_t> schedule_of(const Library& library, std::string_view track) {
    std::vector<std::int32_t> starts{0};
    for (const Module& module : modules_of(library.course, track)) {
        starts.push_back(starts.back() + module.discuss_minutes);
        for (const std::string& id : module.lessons)
            if (const Lesson* lesson = library.find(id)) starts.back() += lesson->minutes;
    }
    return starts;
}

}  // namespace brokerscope::sim::lesson
