#include "sim/lessons/lint/rules.h"

#include "core/base/utf8.h"
#include "sim/lessons/challenge/challenge.h"
#include "sim/lessons/challenge/exploration.h"
#include "sim/lessons/lint/fair_comparison.h"
#include "sim/lessons/lint/lab_rules.h"
#include "sim/lessons/lint/sight.h"
#include "sim/lessons/lint/spoilers.h"
#include "sim/lessons/lint/track_rules.h"
#include "sim/lessons/lint/wording.h"
#include "sim/lessons/model/find_stop.h"
#include "sim/lessons/model/lab.h"
#include "sim/lessons/model/written_text.h"
#include "sim/lessons/publish/page.h"
#include "sim/scenario/write/writer.h"
#include "sim/tell/report/report_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace brokerscope::sim::lesson {

namespace {

constexpr std::size_t length_max_en = 140;
constexpr std::size_t length_max_zh = 60;
constexpr double first_question_s_max = 60;
constexpr double hop_s = 1.2;   // of the screen
constexpr double idle_s = 0.6;  // that a gap without messages takes on the screen
constexpr double letters_a_second = 17;

/// How long playing from one stop to another takes on the screen, roughly.
double seconds_between(const Stop& from, const Stop& to, const Recording& recording) {
    const scenario::Latency& latency = recording.scenario().cluster.network.latency;
    const double hop = static_cast<double>(std::max<std::int64_t>(latency.first.ns, 1));
    TraceReader reader(recording.store());
    double sum = 0;
    core::Instant last = from.time;
    for (std::size_t place = reader.lower_bound(from.time); place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.id > to.event) break;
        const double hops = static_cast<double>((event.time - last).ns) / hop;
        sum += hops > 2 ? idle_s : hops * hop_s;
        last = event.time;
    }
    return sum;
}

class RuleBook {
public:
    RuleBook(const Lesson& lesson, const Library& library, const RuleOptions& options)
        : lesson_(lesson), library_(library), options_(options) {}

    RuleReport hold() {
        words();
        remarks();
        if (lesson_.lab) return hold_lab();
        look("the lesson's seed");
        const auto prepared = prepare(lesson_, {}, [&] { return !stopped_; });
        if (!prepared) {
            complain(lesson_.place, prepared.error());
            return std::move(report_);
        }
        run_as_expected(**prepared);
        stops(**prepared);
        figures(**prepared);
        answers(**prepared, "");
        texts(**prepared);
        first_question(**prepared);
        sight(**prepared);
        for (std::uint64_t seed = 1; seed <= options_.seeds && !stopped_; ++seed) {
            look(fmt::format("seed {}", seed));
            const auto other = prepare(lesson_, seed, [&] { return !stopped_; });
            if (other) answers(**other, fmt::format(" with seed {}", seed));
        }
        challenges(**prepared);
        summarise();
        return std::move(report_);
    }

private:
    RuleReport hold_lab() {
        const std::string fault = unsound_variant(lesson_, [&](double share) {
            look("its variants", share);
            return !stopped_;
        });
        if (!fault.empty()) complain(lesson_.steps.back().place, fault);
        if (const auto prepared = prepare(lab_variant(lesson_, 0))) {
            stops(**prepared);
            texts(**prepared);
        }
        report_.summary = fmt::format("a lab with {} variants", variant_count(lesson_));
        return std::move(report_);
    }

    void complain(Place place, std::string_view what) {
        std::string line =
            fmt::format("{}:{}:{}: {}", lesson_.path, place.line, place.column, what);
        if (!std::ranges::contains(report_.complaints, line))
            report_.complaints.push_back(std::move(line));
    }
    void unknown_word(Place place, std::string_view word) {
        complain(place, fmt::format("\"{}\" is not in the glossary{}", word,
                                    library_.glossary.did_you_mean(word)));
    }
    void look(std::string_view what, double share = 0) {
        if (options_.go_on && !options_.go_on(what, share)) stopped_ = true;
    }

    /// In the library every text is there in both languages. A lesson of one's own may begin with
    /// one.
    void in_both(const auto& by_language, Place place, std::string_view what) {
        for (const std::string_view language : course_languages) {
            const auto plain = by_language.find("");
            const std::string text = plain == by_language.end() ? "" : text_of(plain->second);
            const std::string_view written = language_of(text);
            const bool is_there =
                by_language.contains(language) ||
                (plain != by_language.end() && (written.empty() || written == language));
            if (!is_there && lesson_.is_own) ++missing_[language];
            if (!is_there && !lesson_.is_own)
                complain(place, fmt::format("{} has no \"{}\" translation", what, language));
        }
    }

    void words() {
        in_both(lesson_.title.by_language, lesson_.place, "the title");
        for (const std::string& term : lesson_.terms)
            if (library_.glossary.find(term) == nullptr) unknown_word(lesson_.place, term);
        for (const std::string& id : lesson_.needs)
            if (library_.find(id) == nullptr)
                complain(lesson_.place, fmt::format("there is no lesson \"{}\"", id));
        for (const std::string& line : unmet_needs(lesson_, library_))
            complain(lesson_.place, line);
        for (const Step& step : lesson_.steps) {
            std::visit([&](const auto& what) { words(what); }, step.what);
            // Who writes a lesson of their own may read the names of figures, too.
            if (!lesson_.is_own)
                for (const std::string& name : figures_without_words(step))
                    complain(step.place, fmt::format("the metric {} has no display name", name));
            for (const Text& hint : step.hints) words(hint);
        }
        words(lesson_.takeaway);
        words(lesson_.practice.signs);
        words(lesson_.simplified);
        words(lesson_.notes);
    }

    void words(const Text& text, bool of_two_runs = false) {
        if (text.empty()) return;
        in_both(text.by_language, text.place, "this text");
        if (const std::string term = untranslated_term(text); !term.empty() && !lesson_.is_own)
            complain(text.place, fmt::format("the \"zh\" text lacks the term {}", term));
        for (const auto& [language, caption] : text.by_language)
            for (const Piece& piece : caption) {
                if (!piece.term.empty() && library_.glossary.find(piece.term) == nullptr)
                    unknown_word(text.place, piece.term);
                if (piece.value && piece.value->beside && !of_two_runs)
                    complain(text.place,
                             "{right: …} is allowed only in the reveal of a compare step");
            }
    }
    void words(const Question& question) {
        words(question.text);
        for (const Answer& answer : question.answers) {
            words(answer.text);
            words(answer.why);
        }
    }
    void words(const Say& say) { words(say.text); }
    void words(const Ask& ask) {
        words(ask.question);
        words(ask.reveal);
    }
    void words(const Compare& compare) {
        if (compare.question) words(*compare.question);
        words(compare.reveal, true);
    }
    void words(const Try& attempt) {
        words(attempt.text);
        words(attempt.debrief);
        words(attempt.impossible);
    }

    /// The run decides the answers, so one that its author did not expect gives a wrong key.
    void run_as_expected(const PreparedLesson& prepared) {
        if (const Report& report = prepared.runs.front()->report();
            report.verdict != RunVerdict::as_expected)
            complain(lesson_.place,
                     "the run is not the one that the scenario describes, so the "
                     "answers may be wrong: " +
                         to_line(report, "en"));
    }

    void stops(const PreparedLesson& prepared) {
        for (std::size_t i = 0; i < prepared.steps.size(); ++i) {
            const Step& step = lesson_.steps[i];
            const PreparedStep& done = prepared.steps[i];
            const Place place = step.until ? step.until->place : step.place;
            if (!done.stop)
                complain(place, "the run never reaches this stop");
            else if (done.stop->event < done.begin.event)
                complain(
                    place,
                    fmt::format("this stop (event #{}) comes before the previous step's stop (#{})",
                                done.stop->event.value, done.begin.event.value));
            const auto* compare = std::get_if<Compare>(&step.what);
            if (compare == nullptr || !compare->from || !done.beside || !done.stop_beside) continue;
            const auto from = find_stop(*compare->from, *prepared.runs[*done.beside]);
            if (!from || from->event >= done.stop_beside->event)
                complain(compare->from->place,
                         "the second run does not reach this event before the step's stop");
        }
    }

    static const Text* told_at_stop(const Say& say) { return &say.text; }
    static const Text* told_at_stop(const Ask& ask) { return &ask.reveal; }
    static const Text* told_at_stop(const Compare& compare) { return &compare.reveal; }
    static const Text* told_at_stop(const Try&) { return nullptr; }

    /// A figure is known when its run is over: before that a dash stands in its place.
    void figures(const PreparedLesson& prepared) {
        const auto is_over = [&](const std::optional<Stop>& stop, std::size_t run) {
            return !stop || stop->event >= end_of(*prepared.runs[run]).event;
        };
        const auto has_figure = [](const Piece& piece) {
            return piece.value && piece.value->kind == Value::Kind::figure;
        };
        for (std::size_t i = 0; i < prepared.steps.size(); ++i) {
            const PreparedStep& done = prepared.steps[i];
            const Text* text = std::visit([](const auto& what) { return told_at_stop(what); },
                                          lesson_.steps[i].what);
            if (text == nullptr || text->empty() ||
                !std::ranges::any_of(text->by_language.begin()->second, has_figure))
                continue;
            if (!is_over(done.stop, done.run) ||
                (done.beside && !is_over(done.stop_beside, *done.beside)))
                complain(
                    text->place,
                    "a metric is known only at the end of the run: this step needs `until: end`");
        }
    }

    /// One wrong answer is told once, with the first seed that shows it.
    void wrong_answer(Place place, std::string_view what) {
        if (std::exchange(told_wrong_[{place.line, place.column}], true)) return;
        complain(place, what);
    }

    void answers(const PreparedLesson& prepared, std::string_view when) {
        for (std::size_t i = 0; i < prepared.steps.size(); ++i) {
            const Question* question = lesson_.steps[i].question();
            if (question == nullptr) continue;
            const std::string fault = fault_of(*question, prepared.steps[i]);
            if (!fault.empty()) wrong_answer(question->place, fault + std::string(when));
        }
    }

    void texts(const PreparedLesson& prepared) {
        for (const std::string_view language : course_languages) {
            const LessonPage page = page_of(prepared, library_.glossary, language);
            for (std::size_t i = 0; i < page.steps.size(); ++i) {
                const PageStep& step = page.steps[i];
                const Place place = lesson_.steps[i].place;
                for (const std::string& what : misleading_in(prepared, page, i)) {
                    const std::string where = fmt::format("{} ({})", what, language);
                    lesson_.is_own ? remark(place, where) : complain(place, where);
                }
                if (language == "en") comparison(prepared, step, place);
                caption(step.text, language, place);
                caption(step.question, language, place);
                caption(step.reveal, language, place);
                for (const Runs& hint : step.hints) caption(hint, language, place);
                for (const PageAnswer& answer : step.answers) {
                    caption(answer.text, language, place);
                    caption(answer.why, language, place);
                }
            }
        }
    }

    void comparison(const PreparedLesson& prepared, const PageStep& step, Place place) {
        if (!step.beside) return;
        const std::set<std::string> unnamed = unnamed_changes(
            prepared.runs[step.run]->scenario(), prepared.runs[*step.beside]->scenario(),
            fmt::format("{} {} {}", plain(step.question), step.variant, step.variant_beside));
        if (unnamed.empty()) return;
        const std::string what = fmt::format(
            "the two runs also differ in {}: use the same value in both, or name the setting in "
            "the question or a variant's title",
            fmt::join(unnamed, ", "));
        lesson_.is_own ? remark(place, what) : complain(place, what);
    }

    /// What is asked about is in the picture. One line a step: the others are of the same kind.
    void sight(const PreparedLesson& prepared) {
        look("the pictures");
        std::size_t last = SIZE_MAX;
        for (const Unseen& unseen : unseen_in(prepared)) {
            const Place place = lesson_.steps[unseen.step].place;
            const std::string what = fmt::format(
                "the picture does not show the subject of this step ({}): name it in show.keep, or "
                "hide a layer",
                unseen.what);
            if (unseen.step != last) lesson_.is_own ? remark(place, what) : complain(place, what);
            last = unseen.step;
        }
        for (std::size_t i = 0; i < lesson_.steps.size(); ++i) {
            const std::string spoiler = spoiler_in(prepared, i);
            if (spoiler.empty()) continue;
            const std::string what = fmt::format(
                "the picture gives the answer away ({}): end the step before at an earlier event",
                spoiler);
            if (lesson_.is_own)
                remark(lesson_.steps[i].place, what);
            else
                complain(lesson_.steps[i].place, what);
        }
    }

    void caption(const Runs& runs, std::string_view language, Place place) {
        const std::string text = plain(runs);
        const std::size_t length = core::count_characters(text);
        // Who asks for one language and gets the other has been told of that.
        const std::string_view written = language_of(text);
        const std::size_t most = written == "zh" ? length_max_zh : length_max_en;
        if (length > most && written == language)
            complain(place,
                     fmt::format("the \"{}\" text has {} characters, but the limit is {}: {}",
                                 language, length, most, text));
    }

    void first_question(const PreparedLesson& prepared) {
        double sum = 0;
        const LessonPage page = page_of(prepared, library_.glossary, "en");
        bool asks = false;
        double longest = 0;
        std::size_t slow = 0;
        for (std::size_t i = 0; i < prepared.steps.size() && !asks; ++i) {
            const PreparedStep& done = prepared.steps[i];
            sum += static_cast<double>(core::count_characters(plain(page.steps[i].text))) /
                   letters_a_second;
            asks = lesson_.steps[i].question() != nullptr || done.beside ||
                   std::holds_alternative<Try>(lesson_.steps[i].what);
            if (asks || !done.stop) continue;
            const double film =
                std::min(seconds_between(done.begin, *done.stop, *prepared.runs[done.run]) *
                             pace_factor(lesson_.steps[i].pace),
                         way_seconds_max(lesson_.steps[i].pace));
            sum += film;
            if (film <= longest) continue;
            longest = film;
            slow = i;
        }
        if (!asks)
            complain(lesson_.place, "the lesson has no question: add an ask, compare or try step");
        if (sum > first_question_s_max)
            complain(
                lesson_.steps[slow].place,
                fmt::format(
                    "the first question comes after {:.0f} s of playback, but the limit is {:.0f} "
                    "s. This step takes {:.0f} s: stop it earlier or use `pace: express`",
                    sum, first_question_s_max, longest));
        first_question_s_ = sum;
    }

    static double pace_factor(Pace pace) {
        switch (pace) {
            case Pace::normal: return 1;
            case Pace::slow: return 3;
            case Pace::express: return 0.1;
        }
        UNREACHABLE("a pace that is none");
    }

    /// The window goes faster where a way would take longer (gui/engine/playback_pace.cpp).
    static double way_seconds_max(Pace pace) {
        switch (pace) {
            case Pace::normal: return 20;
            case Pace::slow: return 40;
            case Pace::express: return 6;
        }
        UNREACHABLE("a pace that is none");
    }

    void challenges(const PreparedLesson& prepared) {
        for (std::size_t i = 0; i < prepared.steps.size() && !stopped_; ++i) {
            const auto* attempt = std::get_if<Try>(&lesson_.steps[i].what);
            if (attempt == nullptr) continue;
            const Recording& recording = *prepared.runs[prepared.steps[i].run];
            const std::size_t own = recording.scenario().faults.size();
            look("a challenge");
            const auto goal = hold_against(attempt->goal, recording);
            if (std::ranges::all_of(goal, &Finding::holds))
                complain(attempt->place, "the goal is already met without any action");
            if (attempt->impossible.empty())
                solved(*attempt, recording, own);
            else
                explored(*attempt, recording);
        }
    }

    void solved(const Try& attempt, const Recording& recording, std::size_t own) {
        settings(attempt, recording.scenario());
        scenario::Scenario story = recording.scenario();
        if (!attempt.solution_sets.empty()) {
            auto changed = with_settings(lesson_, attempt, attempt.solution_sets);
            if (!changed) return complain(attempt.place, changed.error());
            story = std::move(*changed);
        }
        const auto solved = solve(attempt, story);
        const Judged judged = judge(attempt, *solved, own, attempt.solution_sets.size());
        if (judged.reached) return;
        for (const Finding& finding : judged.goal)
            if (!finding.holds)
                complain(attempt.place, fmt::format("the solution does not reach the goal: {} must "
                                                    "be {}, found {}",
                                                    finding.name, finding.must, finding.found));
        for (const ActUse& act : judged.acts) {
            if (!act.allowed)
                complain(attempt.place,
                         fmt::format(
                             "the solution uses {}, which \"acts\" does not allow on this target",
                             act.word));
            if (act.vacuous)
                complain(attempt.place,
                         fmt::format("the solution's {} action has no effect", act.word));
        }
        if (judged.used > judged.acts_max)
            complain(attempt.place, "the solution uses more actions than \"at.most\" allows");
    }

    /// Every value on offer can be set, and the first is what holds already.
    void settings(const Try& attempt, const scenario::Scenario& story) {
        constexpr scenario::WriteOptions with_defaults{.configuration_defaults = true};
        const std::string present = scenario::to_yaml(story, with_defaults);
        for (const SettingChoice& setting : attempt.settings)
            for (const std::string& value : setting.values) {
                const std::string set = setting.path + "=" + value;
                const auto changed = with_settings(lesson_, attempt, {set});
                if (!changed) {
                    complain(attempt.place, changed.error());
                    continue;
                }
                const bool same = scenario::to_yaml(*changed, with_defaults) == present;
                if (same != (&value == &setting.values.front()))
                    complain(
                        attempt.place,
                        fmt::format(
                            "{}: the scenario's current value must be listed first, and only once",
                            set));
            }
        for (const std::string& set : attempt.solution_sets) {
            const bool offered = std::ranges::any_of(attempt.settings, [&](const auto& setting) {
                return std::ranges::any_of(setting.values, [&](const std::string& value) {
                    return setting.path + "=" + value == set;
                });
            });
            if (!offered)
                complain(attempt.place,
                         "the solution uses a setting that \"acts\" does not offer: " + set);
        }
    }

    void explored(const Try& attempt, const Recording& recording) {
        const Exploration found = explore(
            attempt, recording,
            [&](const Exploration& so_far) {
                const auto planned =
                    static_cast<double>(std::min(so_far.planned, options_.runs_max));
                look(fmt::format("{} of {} options", so_far.runs, so_far.planned),
                     static_cast<double>(so_far.runs) / planned);
                return !stopped_;
            },
            options_.runs_max);
        explored_ += found.runs;
        if (found.counterexample != nullptr) {
            std::string actions = found.acts;
            std::ranges::replace(actions, '\n', ' ');
            complain(attempt.place,
                     "the goal is marked impossible, but these actions reach it: " + actions);
        }
        bounds_ += fmt::format(", impossible: {} of {} options tried", found.runs, found.planned);
    }

    void remarks() {
        for (const auto& [language, count] : missing_)
            remark(
                lesson_.place,
                fmt::format("{} {} no \"{}\" translation, so the other language is shown instead",
                            count, count == 1 ? "text has" : "texts have", language));
        if (!lesson_.is_own) return;
        for (const Step& step : lesson_.steps) {
            const Question* question = step.question();
            if (question != nullptr && question->kind == QuestionKind::number && !step.until)
                remark(question->place,
                       "the answer is already on screen: add \"until\" to this step");
        }
    }
    void remark(Place place, std::string_view what) {
        report_.remarks.push_back(
            fmt::format("{}:{}:{}: {}", lesson_.path, place.line, place.column, what));
    }

    void summarise() {
        std::size_t questions = 0;
        std::size_t challenges = 0;
        for (const Step& step : lesson_.steps) {
            questions += step.question() != nullptr ? 1 : 0;
            challenges += std::holds_alternative<Try>(step.what) ? 1 : 0;
        }
        report_.summary =
            fmt::format("{} steps, {} questions, {} challenges, first question after {:.0f} s{}",
                        lesson_.steps.size(), questions, challenges, first_question_s_, bounds_);
    }

    const Lesson& lesson_;
    const Library& library_;
    const RuleOptions& options_;
    RuleReport report_;
    bool stopped_ = false;
    double first_question_s_ = 0;
    std::map<std::string_view, std::size_t> missing_;  ///< texts, by language
    std::map<std::pair<std::int32_t, std::int32_t>, bool> told_wrong_;
    std::uint64_t explored_ = 0;
    std::string bounds_;
};

}  // namespace

RuleReport hold_rules(const Lesson& lesson, const Library& library, const RuleOptions& options) {
    return RuleBook(lesson, library, options).hold();
}

}  // namespace brokerscope::sim::lesson
