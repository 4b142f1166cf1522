#include "sim/lessons/play/outcome.h"

#include "sim/judge/view/records/record_at.h"
#include "sim/language/speech.h"
#include "sim/lessons/model/challenge_words.h"
#include "sim/screen/actions/acts.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace brokerscope::sim::lesson {

namespace {

class OutcomeWords {
public:
    OutcomeWords(const Screen& screen, std::string_view language)
        : screen_(screen), language_(language) {}

    std::vector<Line> of_answer(const Cursor& cursor) const {
        Line line;
        if (screen_.phase == Phase::going && screen_.number)
            line = {verbatim(say_("You answered {}.", *screen_.number))};
        if (screen_.phase == Phase::going && !screen_.pointed.empty())
            line = {verbatim(say_("You chose {}.", name_of(screen_.pointed, cursor)))};
        if (screen_.phase == Phase::told) line = judged_answer(cursor);
        std::vector<Line> lines;
        if (!screen_.earlier.empty()) line.push_back(verbatim(screen_.earlier));
        if (!line.empty()) lines.push_back(std::move(line));
        if (screen_.judged && is_full_of_settings()) add_attempt(lines, *screen_.judged);
        for (const Runs* runs : {&screen_.reveal, &screen_.debrief})
            if (!runs->empty()) lines.push_back({Phrase{*runs}});
        return lines;
    }

    std::vector<Line> of_challenge(std::string_view how_to_act,
                                   const std::string* searching) const {
        std::vector<Line> lines;
        // A claim that was refuted: the solution is playing, or has played.
        const bool refuted = !screen_.explored.empty() && (screen_.being_judged || screen_.judged);
        if (refuted)
            lines = {{toned(Tone::mistake, verbatim(say_("✗ Not quite."))),
                      toned(Tone::strong, verbatim(screen_.explored))}};
        else if (screen_.acts_max > 1 && screen_.phase == Phase::trying)
            lines = {{verbatim(say_("You have {} actions.", screen_.acts_max))}};
        if (screen_.attempts == 0 && screen_.phase == Phase::trying && !screen_.being_judged &&
            !screen_.allowed.empty())
            lines.push_back({verbatim(how_to_act)});
        if (screen_.judged && !is_full_of_settings()) add_attempt(lines, *screen_.judged);
        if (searching != nullptr)
            lines.push_back({verbatim(*searching)});
        else if (!screen_.explored.empty() && !refuted)
            lines.push_back({toned(Tone::strong, verbatim(screen_.explored))});
        return lines;
    }

private:
    /// Then the result goes below the task, where it needs no scrolling.
    bool is_full_of_settings() const {
        return screen_.is_lab && screen_.phase == Phase::trying && !screen_.choices.empty();
    }

    static Phrase verbatim(std::string_view text) { return {{{std::string(text), {}}}}; }
    static Phrase toned(Tone tone, Phrase phrase) { return {std::move(phrase.runs), tone}; }

    /// `record:orders/0@broker-1#2` is `order 3`.
    std::string name_of(std::string_view entity, const Cursor& cursor) const {
        const std::string_view id = entity.substr(entity.find(':') + 1);
        if (!entity.starts_with("record:")) return std::string(id);
        const std::string_view partition = id.substr(0, id.find('@'));
        const std::string_view place = id.substr(id.find('@') + 1);
        const std::string_view node = place.substr(0, place.find('#'));
        const std::string_view offset = place.substr(place.find('#') + 1);
        const auto number = [](std::string_view digits, auto value) {
            std::from_chars(digits.data(), digits.data() + digits.size(), value);
            return value;
        };
        const trace::NameTable& names = cursor.recording.names();
        const trace::Name* topic = names.find(partition.substr(0, partition.rfind('/')));
        const trace::Name* holder = names.find(node);
        std::optional<RecordId> record;
        if (topic != nullptr && holder != nullptr) {
            const auto index = number(partition.substr(partition.rfind('/') + 1), std::int32_t{0});
            record =
                record_at(cursor.view.log_at({*topic, index}, *holder),
                          core::Offset{number(offset, std::int64_t{0})}, cursor.recording.index());
        }
        if (!record) return plain(verbatim(say_("offset {1} on {0}", node, offset)).runs);
        if (!id.starts_with("orders/")) return to_string(*record, names);
        return plain(verbatim(say_("order {}", record->number.value)).runs);
    }

    /// The correct number, or the things to point at; empty for a choice.
    std::string correct_answer(const Cursor& cursor) const {
        if (screen_.kind == QuestionKind::number && screen_.right_number)
            return fmt::to_string(*screen_.right_number);
        std::string right;
        if (screen_.kind != QuestionKind::point) return right;
        for (const std::string& point : screen_.right_points) {
            if (point.starts_with("record:") && !right.empty()) break;
            right += (right.empty() ? "" : ", ") + name_of(point, cursor);
        }
        return right;
    }

    /// A student who means a broker may click what is stored on it.
    Phrase pointing(const std::string& right, const Cursor& cursor) const {
        const bool nodes = screen_.right_points.front().starts_with("node:");
        const std::string chosen =
            name_of(nodes ? node_under(screen_.pointed) : screen_.pointed, cursor);
        if (!screen_.right.value_or(false))
            return verbatim(say_("You chose {}. The correct answer is {}.", chosen, right));
        if (screen_.right_points.size() > 1)
            return verbatim(say_("You chose {}. The correct answers are {}.", chosen, right));
        return verbatim(say_("You chose {}.", chosen));
    }

    Line judged_answer(const Cursor& cursor) const {
        const std::string right = correct_answer(cursor);
        if (!screen_.right)
            return right.empty() ? Line{}
                                 : Line{verbatim(say_("The correct answer is {}.", right))};
        Line line{*screen_.right
                      ? toned(Tone::good, verbatim(say_("✓ Correct.")))
                      : toned(Tone::mistake,
                              verbatim(say_(screen_.moved
                                                ? msg("after the run has shown it", "✗ Not quite.")
                                                : msg("✗ Not quite."))))};
        if (screen_.number && !right.empty())
            line.push_back(verbatim(
                say_("You answered {}. The correct answer is {}.", *screen_.number, right)));
        if (!screen_.pointed.empty() && !right.empty()) line.push_back(pointing(right, cursor));
        for (const AnswerRow& row : screen_.answers)
            if (!row.why.empty()) line.push_back({row.why});
        return line;
    }

    void add_attempt(std::vector<Line>& lines, const Judged& judged) const {
        const auto add = [&](Phrase phrase) { lines.push_back({std::move(phrase)}); };
        // After a wrong "It cannot be done", the run is not the student's.
        const Translatable reached = screen_.explored.empty()
                                         ? msg("✓ Goal reached.")
                                         : msg("✓ This solution reaches the goal.");
        add(judged.reached ? toned(Tone::good, verbatim(say_(reached)))
                           : toned(Tone::mistake, verbatim(say_("✗ Not yet."))));
        if (judged.searched_runs > 0)
            lines.back().push_back(verbatim(say_(
                judged.goal_holds ? msg("The fault search found nothing in {} runs.")
                                  : msg("The stage shows run {} of the fault search, which fails."),
                judged.searched_runs)));
        for (const Finding& finding : judged.goal)
            if (!finding.holds || !is_full_of_settings())
                lines.push_back({finding.holds ? toned(Tone::good, verbatim("✓"))
                                               : toned(Tone::mistake, verbatim("✗")),
                                 verbatim(goal_words(finding, language_))});
        for (const ActUse& act : judged.acts) {
            if (act.vacuous)
                add(verbatim(say_("This action had no effect and does not count: {}.",
                                  act_words(act.word, language_))));
            if (!act.allowed)
                add(verbatim(say_("Not allowed here: {}.", act_words(act.word, language_))));
        }
        if (std::ranges::any_of(judged.acts, &ActUse::is_undone) && !judged.shown_at)
            add(verbatim(say_("The fault ended when the run came to rest.")));
        if (judged.used > judged.acts_max)
            add(verbatim(say_("Too many actions: you used {}, and the limit is {}.", judged.used,
                              judged.acts_max)));
    }

    const Screen& screen_;
    std::string_view language_;
    Speech say_{language_};
};

}  // namespace

std::vector<Line> outcome_lines(const Screen& screen, const Cursor& playhead,
                                std::string_view language) {
    return OutcomeWords(screen, language).of_answer(playhead);
}

std::vector<Line> challenge_lines(const Screen& screen, std::string_view how_to_act,
                                  const std::string* searching, std::string_view language) {
    if (!screen.tries) return {};
    return OutcomeWords(screen, language).of_challenge(how_to_act, searching);
}

}  // namespace brokerscope::sim::lesson
