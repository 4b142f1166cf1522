#include "sim/lessons/model/lesson.h"

#include "sim/lessons/model/written_text.h"

#include <algorithm>

namespace brokerscope::sim::lesson {

const Caption& Text::in(std::string_view language) const {
    static const Caption none;
    for (const std::string_view key : {language, std::string_view(), std::string_view("en")})
        if (const auto at = by_language.find(key); at != by_language.end()) return at->second;
    return by_language.empty() ? none : by_language.begin()->second;
}

Runs runs_of(const Text& text, const Cursor* cursor, const Glossary& glossary,
             std::string_view language) {
    const Caption& caption = text.in(language);
    const std::string words = text_of(caption);
    const std::string_view written =
        text.by_language.contains(language) ? language : language_of(words);
    return runs_of(caption, cursor, glossary, written.empty() ? language : written);
}

const Question* Step::question() const {
    if (const auto* ask = std::get_if<Ask>(&what)) return &ask->question;
    if (const auto* compare = std::get_if<Compare>(&what))
        return compare->question ? &*compare->question : nullptr;
    return nullptr;
}

const std::vector<std::string>& Lesson::views_at(std::size_t step) const {
    // Faults are injected on the stage, so a challenge with actions does not inherit another view.
    static const std::vector<std::string> on_stage{"stage"};
    if (const auto* challenge = step < steps.size() ? std::get_if<Try>(&steps[step].what) : nullptr;
        challenge != nullptr && !challenge->allowed.empty() && steps[step].views.empty())
        return on_stage;
    for (std::size_t i = std::min(step + 1, steps.size()); i-- > 0;)
        if (!steps[i].views.empty()) return steps[i].views;
    return views;
}

const Layering& Lesson::layering_at(std::size_t step) const {
    for (std::size_t i = std::min(step + 1, steps.size()); i-- > 0;)
        if (const std::optional<Layering>& own = steps[i].layering) return *own;
    return layering;
}

}  // namespace brokerscope::sim::lesson
