#include "sim/teach/lesson/play/notes.h"

#include "sim/teach/lesson/challenge/acts_done.h"
#include "sim/teach/lesson/model/challenge_words.h"
#include "sim/teach/lesson/model/figure_value.h"
#include "sim/teach/lesson/model/find_stop.h"
#include "sim/teach/lesson/play/details.h"
#include "sim/teach/lesson/play/mentions.h"
#include "sim/teach/lesson/play/state_tags.h"
#include "sim/teach/lesson/play/tags.h"
#include "sim/teach/playback/views.h"
#include "sim/tell/scene/bilingual.h"
#include "sim/tell/scene/recap.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>

namespace brokerscope::sim::lesson {

namespace {

using scene::Happening;
using scene::NoteTag;

/// What both runs of a comparison have in common explains nothing about it.
constexpr int shared_penalty = 36;
constexpr int shared_harm_penalty = 8;

class NotesWriter {
public:
    NotesWriter(const NotesPlace& place, const Glossary& glossary, std::string_view language)
        : place_(place),
          glossary_(glossary),
          language_(language),
          lesson_(place.prepared.lesson),
          step_(lesson_.steps[place.step]),
          prepared_(place.prepared.steps[place.step]),
          is_told_(place.phase == Phase::told || place.phase == Phase::finished),
          texts_(texts_of(step_, is_told_)),
          words_(english_of(texts_)) {
        if (place.phase == Phase::finished) words_ += english_of(std::array{&lesson_.takeaway});
    }

    /// `second`: of the run on the right.
    scene::StopNotes write(bool second, Screen& screen) const {
        const Target& target = place_.target;
        const Recording& run = second ? *target.beside : *target.recording;
        const Stop& stop = second ? target.stop_beside : target.stop;
        scene::StopNotes notes;
        if (speaks_of_keys(lesson_)) notes.keys = scene::keys_of(run.scenario(), run.store());
        // A question that does not move the run may ask for this very state.
        const bool shows_state =
            is_told_ || step_.until || !std::holds_alternative<Ask>(step_.what);
        const bool asks_for_node = !shows_state && step_.question()->kind == QuestionKind::point;
        notes.keys.details =
            details_for(run, asks_for_node ? "" : earlier_words() + (shows_state ? words_ : ""));
        add_changes(notes.tags, run, second);
        if (is_at_rest()) {
            const StandingRun standing(run, stop.event);
            notes.happenings = happenings(run, stop, second, screen.focus);
            if (!notes.happenings.empty())
                add_inconsistencies(notes.happenings, standing.cursor, notes.keys.details,
                                    language_);
            add_measurements(notes.tags, standing.cursor, stop, second);
            add_keys(notes.tags, notes.keys, run, stop.event);
            add_tables(notes.tags, run, stop.event, language_);
            if (shows_state) {
                add_state(notes.tags, standing.cursor, words_, language_);
                add_producer_state(notes.tags, standing.cursor, words_, language_);
            }
            std::vector<Thing> named = records_named(texts_, run.scenario());
            if (is_told_ && step_.until && step_.until->event && step_.until->event->record)
                named.emplace_back(*step_.until->event->record);
            for (std::string& id : entities_of(named, run, standing.cursor.view))
                screen.kept.push_back(std::move(id));
        }
        add_background(notes.tags, lesson_, run.scenario(), words_, language_);
        return notes;
    }

    /// Each answer with its verdict and the reason.
    std::vector<Happening> answers(const Cursor& cursor) const {
        std::vector<Happening> lines;
        const std::vector<Answer>& all = step_.question()->answers;
        for (std::size_t i = 0; i < all.size(); ++i) {
            std::string text = plain(runs_of(all[i].text, &cursor, glossary_, language_));
            const std::string why = plain(runs_of(all[i].why, &cursor, glossary_, language_));
            if (!why.empty()) text += " — " + why;
            lines.push_back(
                {.kind = prepared_.right[i] ? Happening::Kind::right : Happening::Kind::wrong,
                 .text = std::move(text),
                 .weight = prepared_.right[i] ? 1 : 0});
        }
        return lines;
    }

private:
    std::string earlier_words() const {
        std::string words;
        for (std::size_t i = 0; i < place_.step; ++i)
            words += english_of(texts_of(lesson_.steps[i], true));
        return words;
    }

    /// False while the run plays toward its stop.
    bool is_at_rest() const {
        if (place_.is_yours) return place_.judged != nullptr;
        return place_.phase != Phase::going;
    }

    /// The latest step that has been told and ends where the picture stands.
    std::optional<std::size_t> source(const Recording& run, const Stop& stop, bool second) const {
        std::optional<std::size_t> found;
        for (std::size_t i = 0; i < place_.step + (is_told_ ? 1 : 0); ++i) {
            const PreparedStep& step = place_.prepared.steps[i];
            const bool moves =
                lesson_.steps[i].until || std::holds_alternative<Compare>(lesson_.steps[i].what);
            if (!moves || step.beside.has_value() != (place_.target.beside != nullptr)) continue;
            const Recording* own =
                place_.prepared.runs[second ? step.beside.value_or(0) : step.run].get();
            if (own == &run && (second ? step.stop_beside : step.stop) == stop) found = i;
        }
        return found;
    }

    std::vector<Happening> happenings(const Recording& run, const Stop& stop, bool second,
                                      const std::vector<std::string>& focus) const {
        // Any line may name the node that the student is asked to click.
        const Question* question = step_.question();
        if (place_.phase == Phase::asking && question->kind == QuestionKind::point && !step_.until)
            return {};
        scene::RecapSpan span{.until = stop.event, .words = words_};
        for (const std::string& id : focus)
            if (id.starts_with("node:")) span.nodes.push_back(id.substr(5));
        if (const auto at = source(run, stop, second)) {
            const Step& step = lesson_.steps[*at];
            const PreparedStep& prepared = place_.prepared.steps[*at];
            span.is_event = step.until && step.until->event && (second || !prepared.beside);
            if (!prepared.beside) span.since = prepared.begin.event;
        }
        if (const auto* compare = std::get_if<Compare>(&step_.what);
            compare != nullptr && compare->from && !is_told_)
            span.is_event = find_stop(*compare->from, run) == stop;
        if (is_told_ && question != nullptr && (second || !prepared_.beside))
            for (const Answer& answer : question->answers)
                if (const auto* occurs = std::get_if<Occurs>(&answer.right))
                    if (const auto event = find_event(occurs->event, occurs->nth, run))
                        span.evidence.push_back(event->event);
        return scene::recap({run.scenario(), run.store(), run.index(), run.flights(), run.harms()},
                            span, language_);
    }

    const Recording& own_run() const { return *place_.prepared.runs[prepared_.run]; }

    void add_changes(Tags& tags, const Recording& run, bool second) const {
        const Target& target = place_.target;
        if (target.beside != nullptr)
            return add_differences(tags, run.scenario(),
                                   (second ? target.recording : target.beside)->scenario(), words_);
        const auto* attempt = std::get_if<Try>(&step_.what);
        if (attempt == nullptr) return;
        for (const std::string& set : place_.sets) {
            const std::string act = act_of_setting(set).target;
            const std::size_t sign = act.find('=');
            const auto offered = std::ranges::find(attempt->settings, set.substr(0, set.find('=')),
                                                   &SettingChoice::path);
            const std::string before =
                offered == attempt->settings.end() ? "" : offered->values.front() + " ";
            add_tag(tags, {NoteTag::Kind::change, act.substr(0, sign) + ":",
                           fmt::format("{}→ {}", before, act.substr(sign + 1))});
        }
        if (place_.judged != nullptr)
            for (const ActDone& act : acts_done_in(run, own_run().scenario().faults.size()))
                add_tag(tags, {NoteTag::Kind::change, act_words(act.word, language_),
                               scene::target_in_words(act.target, language_)});
        // The variant's title may name the very setting that the student has changed.
        if (prepared_.run == 0 || !place_.sets.empty()) return;
        // A title such as "No failures" describes the run before the student's actions.
        const bool has_acted =
            place_.is_yours && !acts_done_in(run, own_run().scenario().faults.size()).empty();
        add_tag(tags,
                {NoteTag::Kind::change, has_acted ? say({"starting point:", "起点："}) : "",
                 title_of(place_.prepared, place_.prepared.variants[prepared_.run], language_)});
        Tags settings;
        add_differences(settings, own_run().scenario(), place_.prepared.runs[0]->scenario(),
                        words_);
        for (NoteTag& tag : settings) {
            tag.kind = NoteTag::Kind::setting;
            add_tag(tags, std::move(tag));
        }
    }

    std::string say(scene::Bilingual words) const { return std::string(words.in(language_)); }

    /// The goal's figures: without any action while the student tries, then before and after.
    void add_goal(Tags& tags, const Try& attempt) const {
        const std::vector<Finding> untouched = hold_against(attempt.goal, own_run());
        for (std::size_t i = 0; i < untouched.size(); ++i) {
            const Finding& before = untouched[i];
            const std::string name = before.name.substr(0, before.name.find(' '));
            const std::int64_t found =
                place_.judged != nullptr ? place_.judged->goal[i].found : before.found;
            NoteTag tag = figure_tag(name, found, language_);
            if (found != before.found)
                tag.value = fmt::format("{} → {}", figure_text(name, before.found), tag.value);
            if (!is_told_ && place_.judged == nullptr && !attempt.allowed.empty()) {
                tag.kind = NoteTag::Kind::figure;
                tag.name = say({"if you do nothing: ", "不做操作时："}) + tag.name;
            }
            add_tag(tags, std::move(tag));
        }
    }

    /// The figures that make the correct answer correct.
    void add_deciding_figures(std::vector<std::string>& names) const {
        const Question* question = step_.question();
        for (std::size_t i = 0; question != nullptr && i < question->answers.size(); ++i) {
            const auto* comes = std::get_if<ComesOut>(&question->answers[i].right);
            if (comes == nullptr || !prepared_.right[i]) continue;
            const scenario::Expect& expect = comes->expect;
            for (const auto* list : {&expect.checks, &expect.counts, &expect.metrics})
                for (const scenario::Expectation& one : *list) names.push_back(one.name);
            for (const scenario::Compared& one : expect.compare) names.push_back(one.metric);
        }
    }

    void add_measurements(Tags& tags, const Cursor& cursor, const Stop& stop, bool second) const {
        if (const auto* attempt = std::get_if<Try>(&step_.what)) return add_goal(tags, *attempt);
        const Recording& run = cursor.recording;
        const auto at = source(run, stop, second);
        const bool is_over = at && stop == end_of(run);
        std::vector<std::string> names;
        if (const auto* compare = at ? std::get_if<Compare>(&lesson_.steps[*at].what) : nullptr)
            names = compare->look;
        if (names.empty() && is_over && !step_.chart) names = lesson_.metrics;
        if (is_told_ && (is_over || !step_.until)) add_deciding_figures(names);
        // The question of a comparison has the values of the step before it.
        if (!at && place_.target.beside != nullptr) return;
        for (const Value& value : values_in(step_, is_told_))
            add_value(tags, value, cursor, language_);
        for (const std::string& name : names) {
            NoteTag tag = figure_tag(name, figure_of(name, run), language_);
            if (!is_over) tag.value += say({" at the end", "（最终）"});
            add_tag(tags, std::move(tag));
        }
    }

    const NotesPlace& place_;
    const Glossary& glossary_;
    std::string_view language_;
    const Lesson& lesson_;
    const Step& step_;
    const PreparedStep& prepared_;
    bool is_told_;
    std::vector<const Text*> texts_;  ///< that are on the screen
    std::string words_;               ///< of those, in English
};

void lighten_shared(std::vector<Happening>& own, const std::vector<Happening>& other) {
    for (Happening& line : own)
        if (std::ranges::count(other, line.text, &Happening::text) > 0)
            line.weight -=
                line.kind == Happening::Kind::harm ? shared_harm_penalty : shared_penalty;
}

/// The overview introduces one thing at a time, and some pictures tell their story themselves.
void shorten(scene::StopNotes& notes, View view, bool has_chart) {
    if (has_chart || view == View::ownership || view == View::durability) {
        notes.happenings.clear();
        notes.is_brief = true;
    } else if (view == View::overview) {
        const Happening* callout = notes.callout();
        notes = {
            .happenings = callout != nullptr ? std::vector{*callout} : std::vector<Happening>{},
            .is_brief = true};
    }
}

}  // namespace

bool is_conceptual(const Step& step) {
    const auto* ask = std::get_if<Ask>(&step.what);
    if (ask == nullptr || step.until || step.chart || ask->question.answers.empty()) return false;
    return std::ranges::all_of(ask->question.answers, [](const Answer& answer) {
        return std::holds_alternative<std::monostate>(answer.right) ||
               std::holds_alternative<Always>(answer.right);
    });
}

void fill_notes(Screen& screen, const NotesPlace& place, const Glossary& glossary,
                std::string_view language) {
    const NotesWriter writer(place, glossary, language);
    screen.notes_below = writer.write(false, screen);
    if (place.target.beside != nullptr) {
        screen.notes_beside = writer.write(true, screen);
        lighten_shared(screen.notes_below.happenings, screen.notes_beside->happenings);
        lighten_shared(screen.notes_beside->happenings, screen.notes_below.happenings);
    }
    const Step& step = place.prepared.lesson.steps[place.step];
    const View view = view_of(place.prepared.lesson.views_at(place.step));
    shorten(screen.notes_below, view, !screen.chart.bars.empty());
    if (screen.notes_beside) shorten(*screen.notes_beside, view, !screen.chart.bars.empty());
    if (place.phase == Phase::told && !place.is_yours && is_conceptual(step)) {
        const StandingRun standing(*place.target.recording, place.target.stop.event);
        screen.notes_below.happenings = writer.answers(standing.cursor);
        screen.notes_below.is_brief = false;
        // These would now seem to be about both runs.
        if (screen.notes_beside) screen.notes_below.tags.clear();
        screen.notes_beside.reset();
    }
}

}  // namespace brokerscope::sim::lesson
