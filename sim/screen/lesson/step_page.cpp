#include "sim/screen/lesson/step_page.h"

#include "sim/lessons/play/outcome.h"
#include "sim/lessons/play/setting_names.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

namespace brokerscope::sim::ui {

namespace {

using lesson::Phase;
using lesson::QuestionKind;
using lesson::Runs;

class StepWriter {
public:
    StepWriter(const lesson::Screen& screen, const lesson::Glossary& glossary,
               const LessonInput& input, const StepState& state, const Speech& say)
        : screen_(screen), glossary_(glossary), input_(input), state_(state), say_(say) {}

    void text(Block& column, const lesson::Cursor& playhead) const {
        caption(column);
        add_runs(column, screen_.question, Tone::question, "lessonQuestion");
        if (is_asking() && screen_.kind == QuestionKind::point)
            column.add_text(say_("Click your answer in the diagram, or use Tab and Enter."));
        if (is_asking() && screen_.kind == QuestionKind::several)
            column.add_text(say_("Select all that apply."));
        for (Runs hint : screen_.phase == Phase::told ? std::vector<Runs>{} : screen_.hints) {
            hint.insert(hint.begin(), {say_("Hint:") + " ", {}});
            add_runs(column, hint, Tone::quiet, "lessonHint");
        }
        if (screen_.stop_missing)
            return column.add_text(
                say_("After your change, the event this step waits for no longer happens."),
                Tone::mistake, "lessonOutcome");
        const bool stands_alone = column.parts.empty();
        add_lines(column, outcome_lines(screen_, playhead, say_.language()), "lessonOutcome");
        if (stands_alone && !column.parts.empty()) column.parts.back().tone = Tone::caption;
        if (screen_.phase != Phase::finished) return;
        add_section(column, msg("Settings:"), listed(screen_.settings));
        add_section(column, msg("Log messages:"), listed(screen_.says));
    }

    void side(Block& column) const {
        side_buttons(column);
        answers(column);
        if (is_asking() && screen_.kind == QuestionKind::number) number(column);
        if (screen_.phase == Phase::trying) settings(column);
        add_lines(
            column,
            challenge_lines(
                screen_,
                say_(
                    "Step or seek to a moment. Then pick a fault above the stage, and its target."),
                state_.claim ? &state_.claim->second : nullptr, say_.language()),
            "lessonChallenge");
        if (state_.claim) {
            Block& progress = column.add(Kind::progress);
            progress.label = state_.claim->second;
            progress.value = std::to_string(static_cast<int>(state_.claim->first * 1000));
        }
        figures(column);
        if (screen_.phase != Phase::finished) return;
        // A class has no time to read the rest.
        if (!state_.discussion.empty())
            return column.add_text(say_("Discuss: {}", state_.discussion), Tone::question,
                                   "lessonDiscussion");
        add_section(column, msg("On a real cluster:"), screen_.signs);
        add_section(column, msg("Simplified here:"), screen_.simplified);
    }

    /// Each kind of button has its own place, so that a second click never hits another.
    void buttons(Block& column) const {
        const bool is_over = screen_.phase == Phase::finished;
        const std::string place =
            is_over ? say_("End") : say_("Step {} of {}", screen_.step + 1, screen_.steps);
        column.add_text((state_.is_practice ? say_("Practice · ") : "") + place, Tone::quiet,
                        "lessonPlace");
        main_button(column).tone = Tone::primary;
        column.add(Kind::button, "back", say_("Back"), {Verb::back}).is_enabled =
            screen_.can_go_back;
        if (is_over && state_.next != nullptr) course_button(column);
        if (screen_.hints_left > 0 && (is_asking() || screen_.phase == Phase::trying))
            column.add(Kind::button, "hint", say_("Hint ({})", screen_.hints_left), {Verb::hint});
    }

private:
    using Kind = Block::Kind;

    bool is_asking() const { return screen_.phase == Phase::asking; }
    static Runs listed(const std::vector<std::string>& all) {
        return {{fmt::format("{}", fmt::join(all, ", ")), {}}};
    }

    void add_phrase(Block& text, const Runs& runs, Tone tone) const {
        for (const lesson::TextRun& run : runs) {
            Block& phrase = text.add(Kind::text, {}, run.text);
            phrase.tone = tone;
            if (const lesson::Term* term = glossary_.find(run.term)) {
                phrase.action = {Verb::open_glossary, run.term};
                phrase.label = term->text(say_.language());
            }
        }
    }

    void add_runs(Block& column, const Runs& runs, Tone tone, std::string_view id) const {
        if (lesson::plain(runs).empty()) return;
        Block& text = column.add(Kind::text, id);
        text.tone = tone;
        add_phrase(text, runs, Tone::plain);
    }

    void add_lines(Block& column, const std::vector<lesson::Line>& lines,
                   std::string_view id) const {
        // In the order of `lesson::Tone`.
        constexpr std::array tones{Tone::plain, Tone::title, Tone::good, Tone::mistake};
        if (lines.empty()) return;
        Block& text = column.add(Kind::text, id);
        for (const lesson::Line& line : lines)
            for (const lesson::Phrase& phrase : line) {
                if (!text.parts.empty()) text.add_text(&phrase == line.data() ? "\n" : " ");
                add_phrase(text, phrase.runs, tones.at(std::to_underlying(phrase.tone)));
            }
    }

    void add_section(Block& column, const Translatable& title, const Runs& runs) const {
        if (lesson::plain(runs).empty()) return;
        Block& text = column.add(Kind::text);
        text.add_text(say_(title) + " ", Tone::title);
        add_phrase(text, runs, Tone::plain);
    }

    void caption(Block& column) const {
        if (screen_.phase == Phase::going && screen_.question.empty())
            return column.add_text(say_("▶ Watch…"), Tone::lead);
        Runs caption = screen_.phase == Phase::finished ? screen_.takeaway : screen_.caption;
        // The last line of a challenge is its goal.
        Runs goal;
        for (std::size_t i = caption.size(); screen_.tries && goal.empty() && i-- > 0;) {
            const std::size_t end = caption[i].text.rfind('\n');
            if (end == std::string::npos) continue;
            goal.assign(caption.begin() + static_cast<std::ptrdiff_t>(i), caption.end());
            goal.front().text.erase(0, end + 1);
            caption.resize(i + 1);
            caption.back().text.resize(end);
        }
        add_runs(column, caption, Tone::caption, "lessonCaption");
        add_runs(column, goal, Tone::title, "lessonGoal");
    }

    void side_buttons(Block& column) const {
        Block row{.kind = Kind::row, .id = "lessonChoices"};
        if (state_.claim)
            row.add(Kind::button, "stopExploring", say_("Stop search"), {Verb::stop_claim});
        else if (screen_.may_say_impossible)
            row.add(Kind::button, "impossible", say_("It cannot be done"),
                    {Verb::claim_impossible});
        if (screen_.tries && screen_.phase == Phase::trying) {
            if (screen_.may_repeat)
                row.add(Kind::button, "lastAttempt", say_("Repeat my last attempt"),
                        {Verb::start_over, "last"});
            else
                row.add(Kind::button, "again", say_("Start over"), {Verb::start_over}).is_enabled =
                    screen_.attempts > 0;
            row.add(Kind::button, "leaveChallenge", say_("Skip"), {Verb::skip});
        }
        if (screen_.phase == Phase::finished && !screen_.is_lab)
            row.add(Kind::button, "practise", say_("Practice with new numbers"), {Verb::practice});
        if (!row.parts.empty()) column.parts.push_back(std::move(row));
    }

    void answers(Block& column) const {
        const bool is_told = screen_.phase == Phase::told;
        for (std::size_t i = 0; i < screen_.answers.size(); ++i) {
            const lesson::AnswerRow& row = screen_.answers[i];
            // Figures need the room of the answers that are neither chosen nor correct.
            if (!screen_.figures.empty() && !row.chosen && !row.right) continue;
            Block& answer = column.add(Kind::answer, fmt::format("answer{}", i + 1),
                                       lesson::plain(row.text), {Verb::answer, std::to_string(i)});
            if (is_told && i < state_.votes.size() && state_.votes[i] > 0)
                answer.text += say_("   · votes: {}", state_.votes[i]);
            answer.is_on = row.chosen || (is_asking() && input_.is_ticked(i));
            answer.is_enabled = is_asking();
            answer.label = std::to_string(i + 1);
            if (!is_told || (!row.right && !row.chosen)) continue;
            answer.label = row.right ? "✓" : "✗";
            answer.tone = row.right ? Tone::good : Tone::mistake;
        }
    }

    void number(Block& column) const {
        Block& row = column.add(Kind::row, "lessonNumber");
        const auto add_step = [&](std::string_view id, std::string_view sign, int by,
                                  const Translatable& name) {
            const std::int64_t to = input_.number() ? *input_.number() + by : 0;
            row.add(Kind::button, id, sign, {Verb::enter_number, std::to_string(to)}).label =
                say_(name);
        };
        add_step("less", "−", -1, msg("Decrease"));
        row.add_field(Kind::number, "number", say_("Your answer"), {Verb::enter_number},
                      input_.typed());
        add_step("more", "+", 1, msg("Increase"));
    }

    void settings(Block& column) const {
        if (screen_.choices.empty()) return;
        Block& grid = column.add(Kind::grid, "lessonSettings");
        for (std::size_t place = 0; const lesson::SettingChoice& setting : screen_.choices) {
            std::size_t chosen = 0;
            for (std::size_t i = 0; i < setting.values.size(); ++i)
                if (std::ranges::contains(screen_.chosen, setting.path + "=" + setting.values[i]))
                    chosen = i;
            const std::string name = lesson::setting_name(setting.path);
            Block& row = grid.add(Kind::row, setting.path);
            row.add_text(name);
            row.add_choice("set:" + name.substr(name.rfind(' ') + 1), name,
                           {Verb::set, {}, std::to_string(place++)}, setting.values, chosen)
                .is_enabled = screen_.acts_max == 1 || chosen > 0 ||
                              std::ssize(screen_.chosen) < screen_.acts_max;
        }
    }

    void figures(Block& column) const {
        if (screen_.figures.empty()) return;
        const std::string& line = screen_.figures.front().line;
        Block& text = column.add(Kind::text, "lessonFigures");
        if (!line.empty()) text.add_text(line + "\n", Tone::title);
        // The earlier lines of a lesson's table are in its chart.
        for (bool is_first = true; const lesson::FigureRow& one : screen_.figures) {
            if (one.line != line) continue;
            text.add_text((std::exchange(is_first, false) ? "" : "   ·   ") +
                          say_("{}: {}", one.name, one.first) + " → ");
            text.add_text(one.second, Tone::title);
            if (!one.factor.empty()) text.add_text(" (" + one.factor + ")");
        }
    }

    Block& course_button(Block& column) const {
        Block& button = column.add(Kind::button, "toCourse", say_("Course"), {Verb::open_course});
        button.value = "#course";
        return button;
    }

    Block& main_button(Block& column) const {
        if (screen_.yours)
            return column.add(Kind::button, "returnToLesson", say_("Back to lesson"),
                              {Verb::start_over});
        if (screen_.phase == Phase::finished) {
            if (state_.next == nullptr) return course_button(column);
            Block& next = column.add(Kind::button, "next", say_("Next lesson"),
                                     {Verb::open_lesson, state_.next->id});
            next.label = say_("Next lesson: {}", state_.next->title.in(say_.language()));
            next.value = "#lesson=" + state_.next->id;
            return next;
        }
        if (is_asking() &&
            (screen_.kind == QuestionKind::number || screen_.kind == QuestionKind::several)) {
            Block& submit = column.add(Kind::button, "submit", say_("Submit"), {Verb::submit});
            submit.is_enabled = input_.can_submit();
            return submit;
        }
        Block& on = column.add(Kind::button, "goOn",
                               say_(screen_.being_judged            ? msg("Show result")
                                    : screen_.phase == Phase::going ? msg("Jump ahead")
                                                                    : msg("Next")),
                               {Verb::next});
        on.is_enabled =
            screen_.can_go_on && (screen_.phase != Phase::trying || screen_.being_judged);
        return on;
    }

    const lesson::Screen& screen_;
    const lesson::Glossary& glossary_;
    const LessonInput& input_;
    const StepState& state_;
    const Speech& say_;
};

}  // namespace

Block step_page(std::string_view notice) {
    Block page;
    for (const char* id : {"lessonText", "lessonSide", "lessonButtons"})
        page.add(Block::Kind::column, id);
    page.parts.front().add_text(notice, Tone::caption, "lessonCaption");
    return page;
}

Block step_page(const lesson::Screen& screen, const lesson::Cursor& playhead,
                const lesson::Glossary& glossary, const LessonInput& input, const StepState& state,
                const Speech& say) {
    Block page = step_page({});
    page.value = std::to_string(screen.step);
    page.action = {Verb::submit};
    const StepWriter writer(screen, glossary, input, state, say);
    writer.text(page.parts[0], playhead);
    writer.side(page.parts[1]);
    writer.buttons(page.parts[2]);
    return page;
}

}  // namespace brokerscope::sim::ui
