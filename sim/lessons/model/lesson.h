#pragma once
// A lesson, as plain values: what a person is told, asked and shown, bound to the events of a run
// and not to a clock.
//
// A step is one of
//   say      The world plays to the stop; there the sentence is told. Without a stop it is told
//            where the step before ended (the first step: at time 0).
//   ask      The question is put where the step before ended. After the answer the world plays to
//            the stop, and the outcome stands beside the choice. Without a stop it is told at once.
//   compare  As ask, on two runs with one clock; `until` is a stop of the second one, or the end.
//            Without `ask` the two runs are only shown. What is right is judged on the second run.
//   try      A challenge: the person acts, and the run that comes of it is judged.

#include "sim/lessons/model/caption.h"
#include "sim/scenario/scenario.h"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace brokerscope::sim::lesson {

using scenario::Place;

/// The languages of the course.
inline constexpr std::array<std::string_view, 2> course_languages = {"en", "zh"};

/// A text in every language that it is written in.
struct Text {
    std::map<std::string, Caption, std::less<>> by_language;
    Place place;

    bool empty() const { return by_language.empty(); }
    /// In `language`, else in English, else in any.
    const Caption& in(std::string_view language) const;
};
/// The text for a reader of `language`. One that is not there in it is wholly in another: its words
/// of the glossary, too.
Runs runs_of(const Text& text, const Cursor* cursor, const Glossary& glossary,
             std::string_view language);

/// `until`: where the world stops. No event: the end of the run.
struct StopAt {
    std::optional<scenario::EventMatch> event;
    std::int64_t nth = 1;  ///< counted from time 0
    Place place;
};

enum class Pace : std::uint8_t { normal, slow, express };
enum class QuestionKind : std::uint8_t { choice, several, number, point };

/// What makes an answer right.
struct Always {};
struct Occurs {  ///< by the stop
    scenario::EventMatch event;
    std::int64_t nth = 1;
};
struct ComesOut {  ///< of the whole run
    scenario::Expect expect;
};
using Right = std::variant<std::monostate, Always, Occurs, ComesOut>;

struct Answer {
    Text text;
    Right right;  ///< empty: wrong
    Text why;     ///< said if it was chosen and is wrong
    Place place;
    std::string variant = {};  ///< in a diagnosis, that which has this fault
};

/// A thing in the pictures, resolved at the cursor.
using Thing = std::variant<scenario::NodeRef, core::TopicPartition, scenario::RecordName>;

struct Question {
    QuestionKind kind = QuestionKind::choice;
    Text text;
    std::vector<Answer> answers;  ///< of choice and several
    std::optional<Value> number;  ///< number: what is right, at the stop
    std::int64_t within = 0;      ///< number: how far off is near enough
    std::vector<Thing> points;    ///< point: any of these, at the stop
    Place place;
};

struct Say {
    Text text;
};
struct Ask {
    Question question;
    Text reveal;
};
struct Compare {
    std::string first, second;  ///< variants; empty: the story
    std::optional<Question> question;
    std::vector<std::string> look;  ///< names of `expect`
    Text reveal;
    Place place;
    std::optional<StopAt> from = std::nullopt;  ///< where the question is asked
};
/// A setting that a challenge lets a person choose.
struct SettingChoice {
    std::string path;                 ///< as in a variant's `set`: `clients.shop.producer.acks`
    std::vector<std::string> values;  ///< the first is what the run has
};
/// What must hold in every run of a fault search.
struct Search {
    std::vector<scenario::FaultModel> models;
    std::uint64_t runs = 0;
    scenario::Expect expect;
};

struct Try {
    Text text;
    std::string variant;  ///< to act in; empty: the story
    scenario::Expect goal;
    std::vector<std::string> allowed;  ///< words of actions: `lose`
    std::vector<std::string> on;       ///< nodes that acts may strike; empty: all
    std::vector<SettingChoice> settings;
    std::int32_t acts_max = 1;  ///< a changed setting is one
    std::vector<scenario::Fault> solution;
    std::vector<std::string> solution_sets;  ///< `PATH=VALUE`
    Text debrief;
    Text impossible;  ///< not empty: it cannot be done, and why
    Place place;
    std::optional<Search> search = {};
};

/// One figure of several runs, drawn as bars in place of the world when the step is told.
struct Chart {
    std::string figure;           ///< a name of `expect`
    std::vector<std::string> of;  ///< variants; empty: the story
};

/// The layers of the stage that are switched on and off, by their words.
struct Layering {
    std::vector<std::string> shown, hidden;
};

struct Step {
    std::variant<Say, Ask, Compare, Try> what;
    std::optional<StopAt> until;
    std::vector<Thing> focus;
    std::vector<std::string> views;  ///< on screen from here on; empty: as before
    std::optional<Chart> chart;
    Pace pace = Pace::normal;
    std::vector<Text> hints;
    Place place;
    bool is_recap = false;                  ///< the takeaway shows its picture
    std::optional<Layering> layering = {};  ///< from here on; nothing: as before
    std::vector<Thing> kept = {};           ///< in view, but not highlighted

    /// Of Ask, and of Compare if it asks.
    const Question* question() const;
};

struct Practice {
    std::vector<std::string> settings;
    Text signs;
    std::vector<std::string> says;  ///< errors as clients and logs print them
};

/// Another form of a lab's task, which has another answer.
struct LabCase {
    std::vector<std::pair<std::string, std::string>> sets;  ///< paths and their values
    Try task;
};

/// What makes a lesson a lab (lab.h).
struct Lab {
    std::vector<SettingChoice> varied;
    std::vector<std::string> symptoms;  ///< names of `expect`
    // Of one student's variant.
    std::string student = {};
    std::vector<std::string> sets = {};  ///< `PATH=VALUE`
    std::vector<LabCase> cases = {};     ///< besides the task as it is written
};

struct Lesson {
    std::string id;
    std::string scenario;  ///< id of its scenario
    std::string path;      ///< of its file
    bool is_own = false;   ///< somebody's, beside the library's: one language is enough
    scenario::Text title;
    scenario::Text question;  ///< what it answers, in a sentence; empty: nobody wrote one
    scenario::Text summary;   ///< of its scenario; it may give answers away
    std::string variant;      ///< that it opens with; empty: the story
    std::int32_t minutes = 6;
    std::vector<std::string> needs;
    std::vector<std::string> terms;
    std::vector<std::string> views;  ///< on screen at first; empty: stage and logs
    std::vector<std::string> nodes;  ///< that it is about; empty: all
    std::vector<std::string> metrics;
    /// Its comparisons make one table, a line for each that was told.
    bool has_table = false;
    std::vector<Step> steps;
    Text takeaway;
    Practice practice;
    Text simplified;
    Text notes;
    Place place;
    Layering layering = {};
    std::optional<Lab> lab = {};
    // These two come from the course.
    bool is_chapter = false;      ///< of a story
    scenario::Text discuss = {};  ///< the question for the class that follows it

    /// On screen at a step, from 0.
    const std::vector<std::string>& views_at(std::size_t step) const;
    const Layering& layering_at(std::size_t step) const;
};

}  // namespace brokerscope::sim::lesson
