#pragma once
// Plays a lesson: which step it is, what may be seen, where the world goes. A state machine without
// clock or window; the window asks `screen` what to show and `target` where to go, and tells what
// the person did and that the world has arrived.
//
//   say      going ──arrived──▶ told ──go_on──▶ next
//   ask      asking ──answer──▶ going ──arrived──▶ told ──go_on──▶ next
//   compare  asking or told; as ask, with two runs
//   try      trying ──student_acted, arrived at the end of that run──▶ judged: told if the goal is
//            reached; go_on skips it
//   behind the last step: finished
//
// Nothing behind `target().stop` may be reached before the step is told.

#include "sim/lessons/challenge/challenge.h"
#include "sim/lessons/challenge/exploration.h"
#include "sim/lessons/challenge/lab_attempt.h"
#include "sim/picture/scene/charts/figure_chart.h"
#include "sim/picture/stage/options.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

inline constexpr Translatable reveals_the_answer =
    msg("This shows the answer to the open question, which then no longer counts.");

enum class Phase : std::uint8_t { asking, going, told, trying, finished };

/// Where the world is to be.
struct Target {
    std::shared_ptr<const Recording> recording;
    std::shared_ptr<const Recording> beside;  ///< the second run of a comparison; else null
    std::string variant, variant_beside;      ///< of the two, for their titles
    Stop begin;  ///< where playing starts, if the world is on another run
    Stop stop;   ///< where it stops; also the horizon: nothing behind it may be seen
    Stop stop_beside;
    Pace pace = Pace::normal;
    bool jump = false;  ///< be there at once: after `back`, or when nothing is to be played
    bool open = false;  ///< no horizon: a challenge, or the lesson is over
};

struct AnswerRow {
    Runs text;
    bool chosen = false;
    bool right = false;  ///< only once it is told
    Runs why;            ///< only once it is told, of what was chosen and is wrong
};

struct FigureRow {
    std::string name;
    std::string first, second;
    std::string line;    ///< in a table: what was changed; else empty
    std::string factor;  ///< in a table: how many times the first the second is
};

FigureRow row_of(const Figure& figure, std::string_view language);
scene::FigureChart chart_of(const PreparedLesson& prepared, const PreparedStep& step,
                            const Chart& chart, std::string_view language);

/// All that stands on the screen beside the pictures, in one language.
struct Screen {
    Phase phase = Phase::told;
    std::size_t step = 0;  ///< from 0
    std::size_t steps = 0;
    std::string title;
    Runs caption;   ///< of say; of a challenge; empty while the world goes on
    Runs question;  ///< empty: none
    QuestionKind kind = QuestionKind::choice;
    std::vector<AnswerRow> answers;
    std::optional<std::int64_t> number;        ///< what the person said
    std::string pointed;                       ///< entity that the person pointed at
    std::optional<std::int64_t> right_number;  ///< once it is told
    std::vector<std::string> right_points;     ///< once it is told
    std::optional<bool> right;                 ///< was the person right; once it is told
    bool moved = true;                         ///< the world went on to show it
    std::vector<Runs> hints;                   ///< given
    std::size_t hints_left = 0;
    Runs reveal;  ///< once it is told
    bool compares = false;
    std::vector<FigureRow> figures;  ///< of compare, once it is told
    scene::FigureChart chart;        ///< in place of the world; without bars: none
    std::vector<std::string> focus;  ///< ids of entities that are pointed at
    std::vector<std::string> kept;   ///< and of those that must be in sight besides
    // A challenge.
    bool tries = false;
    std::vector<std::string> allowed;    ///< words of actions
    std::vector<SettingChoice> choices;  ///< that may be changed
    std::vector<std::string> chosen;     ///< of them, `PATH=VALUE`
    std::int32_t acts_max = 0;
    std::optional<Judged> judged;  ///< of the last try
    std::int32_t attempts = 0;
    bool may_repeat = false;          ///< nothing is changed now, but an earlier attempt is stored
    bool being_judged = false;        ///< the last try plays to its end
    bool may_say_impossible = false;  ///< "it cannot be done" may be said
    std::string explored;             ///< what came of saying so
    Runs debrief;                     ///< of a challenge that is over
    // A branch of the person's own, in a step that is no challenge.
    bool yours = false;
    bool stop_missing = false;  ///< what the lesson waits for does not happen in it
    // The end.
    Runs takeaway, signs, simplified, notes;
    std::vector<std::string> settings, says;
    bool can_go_on = false;
    bool can_go_back = false;
    stage::Options staging;
    bool is_lab = false;
    std::string earlier;  ///< what is stored of this step from another sitting, and counts
};

/// What the person did in a step: for the file of progress.
struct StepRecord {
    bool told = false;
    std::vector<std::size_t> chosen;
    std::optional<std::int64_t> number;
    std::string pointed;
    std::optional<bool> right;
    std::size_t hints = 0;
    std::int32_t attempts = 0;
    bool reached = false;
    bool said_impossible = false;
    bool revealed = false;  ///< its answer or solution was shown before the student gave one
    Moves moves = {};       ///< of the first attempt that succeeded, or else of the last
    /// It was reached in release 0.4.0 or earlier, which kept the moves only in labs.
    bool lacks_moves = false;
};

class LessonPlayer {
public:
    explicit LessonPlayer(std::shared_ptr<const PreparedLesson> prepared);

    const PreparedLesson& prepared() const { return *prepared_; }
    const std::shared_ptr<const PreparedLesson>& shared() const { return prepared_; }
    /// Takes more steps of the same lesson, from `prepare_first`.
    void extend(std::shared_ptr<const PreparedLesson> longer);
    const Lesson& lesson() const { return prepared_->lesson; }
    std::size_t step() const { return step_; }
    /// The step whose picture is shown. A challenge explores a side case, so the takeaway returns
    /// to the last result before it.
    std::size_t pictured_step() const;
    Phase phase() const { return phase_; }
    /// The challenge of this step; null: it is none.
    const Try* challenge() const;
    /// Where the world is to be now. While it is yours: the branch, to its end.
    Target target() const;
    /// The same without a branch of the person's: where the lesson itself stands.
    Target own_target() const;
    /// Where the question of this step is put: its words have the values of that place for good.
    /// Pre: the lesson is not over.
    Target where_asked() const;
    /// The person is on a branch of their own; the lesson waits.
    bool waits() const { return yours_ != nullptr && challenge() == nullptr; }
    /// A challenge's run, which the person made, plays to its end, where it is judged.
    bool on_its_way() const { return phase_ == Phase::trying && judged_ && !judged_seen_; }
    /// Values come from `cursor`: the world as it stands on the screen.
    Screen screen(const Cursor& cursor, const Glossary& glossary, std::string_view language) const;

    /// The world has come to `target().stop`.
    void arrived();
    /// On from what was told, or past a challenge. While the world is on its way: be there at once.
    /// A question waits for its answer. False: nothing to do.
    bool go_on();
    /// Past a challenge, judged or not. False: this step is none.
    bool leave_challenge();
    /// To the stop before, with the world as it was there.
    bool back();
    /// To the beginning of a step, as somebody who has come so far; at most the last one.
    void stand_at(std::size_t step);

    // Answers. False: not asked now, or no such answer.
    bool answer(std::vector<std::size_t> chosen);
    bool number(std::int64_t value);
    bool point(std::string entity);
    /// Shows the outcome to whoever gave no answer here: a class that raised its hands. Of a
    /// challenge only why it cannot be met; else its solution has to be run first.
    bool pass();
    /// Gives one more hint. False: there is none.
    bool hint();

    /// The person acted: in a challenge the run is judged, else it is a branch called yours and the
    /// lesson waits. `shown`: it is the lesson's own solution, and nobody's merit.
    void student_acted(std::shared_ptr<const Recording> branch, bool shown = false);
    /// The same for an attempt that was checked with a fault search.
    void student_tried(const Attempt& attempt);
    /// Of a challenge: settings (`PATH=VALUE`) that the next run of the person's has otherwise.
    void choose_settings(std::vector<std::string> sets) { sets_ = std::move(sets); }
    const std::vector<std::string>& chosen_settings() const { return sets_; }
    /// Of a challenge: acts that count and were done up to `moment`, changed settings among them.
    std::int32_t acts_done(core::Instant moment) const;
    /// Back to the lesson's own run, at its place.
    void return_to_lesson();
    /// The person says that the challenge cannot be met, and `explore` has shown it or not.
    void said_impossible(const Exploration& exploration);

    /// What was stored when the lesson was opened. It is shown, and the steps are asked again.
    void recall(std::vector<StepRecord> earlier) { earlier_ = std::move(earlier); }
    /// Of the attempt at this step that is stored, also from another sitting.
    const Moves& stored_moves() const;
    /// Whether the student would give up an answer that still counts by seeing the whole run.
    bool has_open_question() const;
    const std::vector<StepRecord>& records() const { return records_; }
    bool finished() const { return phase_ == Phase::finished; }

private:
    void enter(std::size_t step);
    void tell();
    void set_out();
    const PreparedStep* now() const;
    Target at_step(std::size_t index, bool at_stop) const;
    bool judge_answer() const;
    bool is_held(std::string_view pointed) const;
    /// The step whose chart stands on the screen: this one, or the one before while a conceptual
    /// question is put, or the last word. Nothing: the world is there.
    std::optional<std::size_t> charted() const;
    void fill_chart(Screen& screen, std::string_view language) const;
    void fill_question(Screen& screen, const Cursor& cursor, const Glossary& glossary,
                       std::string_view language) const;
    void fill_challenge(Screen& screen, const Cursor& cursor, const Glossary& glossary,
                        std::string_view language) const;
    void fill_end(Screen& screen, const Cursor& cursor, const Glossary& glossary,
                  std::string_view language) const;

    std::shared_ptr<const PreparedLesson> prepared_;
    std::size_t step_ = 0;
    Phase phase_ = Phase::told;
    bool jump_ = true;
    std::vector<StepRecord> records_;
    std::vector<StepRecord> earlier_;
    std::shared_ptr<const Recording> yours_;
    std::optional<Stop> stop_in_yours_;
    std::vector<std::string> sets_;
    std::optional<Judged> judged_;  // of the branch, shown once it was played to its end
    bool judged_seen_ = false;
    bool shown_ = false;  ///< yours_ is the lesson's solution
    std::optional<Exploration> exploration_;
    /// The runs that reached the goal of a challenge, by step: who looks back sees them again.
    struct Solution {
        std::shared_ptr<const Recording> run;
        Judged judged;
        std::vector<std::string> sets;
    };
    std::map<std::size_t, Solution> solutions_;
};

}  // namespace brokerscope::sim::lesson
