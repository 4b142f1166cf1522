#include "sim/lessons/play/grading.h"

#include "sim/lessons/challenge/answer_actions.h"
#include "sim/lessons/model/challenge_words.h"
#include "sim/lessons/model/lab.h"
#include "sim/platform/crew.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <tuple>

namespace brokerscope::sim::lesson {

namespace {

/// Empty if the moves reach the goal.
std::string why_missed(const Lesson& lab, std::uint64_t variant, Moves moves,
                       std::string_view language) {
    if (!lab.is_own)
        moves.actions = upgraded_actions(moves.actions, lab.id, without_case(lab, variant));
    const auto attempt = replay(lab_variant(lab, variant), moves, [](double) { return true; });
    if (!attempt) return "it does not replay: " + attempt.error();
    if (attempt->judged.reached) return {};
    const bool has_old_times = std::ranges::any_of(
        moves.actions, [](const std::string& action) { return action.contains(", step: "); });
    for (const Finding& finding : attempt->judged.goal)
        if (!finding.holds)
            return goal_words(finding, language) +
                   (has_old_times ? " (the answer has the timing of an earlier release, so confirm "
                                    "this with that release)"
                                  : "");
    return "it uses more actions, or other targets, than the lab allows";
}

const StepRecord* task_record(const Mark& mark, const Lesson& lab) {
    const auto found = mark.answers.lessons.find(lab_key(lab.id, mark.student));
    return found == mark.answers.lessons.end() || found->second.steps.empty()
               ? nullptr
               : &found->second.steps.back();
}

std::uint64_t variant_done(const Lesson& lab, std::string_view student, const Moves& moves) {
    const std::uint64_t number = variant_number(lab, student);
    // A teacher's own lab has had its cases for as long as students have had the lab.
    return moves.had_cases || lab.is_own ? number : without_case(lab, number);
}

/// One student's record of one question or challenge.
struct Claim {
    std::size_t mark;
    std::size_t step;
    StepRecord* record;
    bool is_challenge = false;
};

const Try* challenge_at(const Lesson& lesson, std::size_t step) {
    return step < lesson.steps.size() ? std::get_if<Try>(&lesson.steps[step].what) : nullptr;
}

bool reaches_goal(const Lesson& lesson, const Try& challenge, const StepRecord& record) {
    if (!challenge.impossible.empty()) return record.said_impossible;
    const auto attempt = replay(lesson, challenge, record.moves, [](double) { return true; });
    return attempt && attempt->judged.reached;
}

/// For each claim: `1` if it is right, `0` if it is wrong, and `-` if the screen does not take it.
std::string results_of(const Lesson& lesson, const std::vector<Claim>& claims) {
    const auto prepared = prepare(lesson);
    std::string results(claims.size(), '-');
    // Many students make the same moves.
    std::map<std::tuple<std::size_t, Moves, bool>, bool> replayed;
    for (std::size_t i = 0; prepared && i < claims.size(); ++i) {
        const auto& [mark, step, record, is_challenge] = claims[i];
        if (step >= lesson.steps.size()) continue;
        if (is_challenge) {
            const Try* challenge = challenge_at(lesson, step);
            const auto [known, is_new] =
                replayed.try_emplace({step, record->moves, record->said_impossible}, false);
            if (is_new && challenge != nullptr)
                known->second = reaches_goal(lesson, *challenge, *record);
            results[i] = known->second ? '1' : '0';
            continue;
        }
        LessonPlayer player(*prepared);
        player.stand_at(step);
        if (player.answer(record->chosen) || (record->number && player.number(*record->number)) ||
            player.point(record->pointed))
            results[i] = player.records()[step].right.value_or(false) ? '1' : '0';
    }
    return results;
}

/// Earlier releases counted a lesson that the teacher does not have as the file states it, and
/// their files keep those marks. But a result without a choice or an attempt is none that they
/// wrote.
void drop_unknown_lessons(Mark& mark, const Library& library) {
    std::vector<std::string> dropped, kept;
    for (auto& [id, done] : mark.answers.lessons) {
        if (id.contains('@') || library.find(id) != nullptr) continue;
        std::size_t plausible = 0;
        for (StepRecord& record : done.steps) {
            if (answer_text(record).empty()) record.right.reset();
            record.reached &= record.lacks_moves || record.said_impossible;
            plausible += record.right || record.reached ? 1 : 0;
        }
        const bool is_kept =
            mark.answers.format == 1 && std::ranges::any_of(done.steps, &StepRecord::told);
        (is_kept ? kept : dropped).push_back(id);
        mark.unchecked += is_kept ? plausible : 0;
    }
    for (const std::string& id : dropped) mark.answers.lessons.erase(id);
    if (!kept.empty())
        mark.add_problem(fmt::format("give --course to check: {}", fmt::join(kept, ", ")));
    if (!dropped.empty())
        mark.add_problem(fmt::format("lessons that do not count, because --course lacks them: {}",
                                     fmt::join(dropped, ", ")));
}

/// What can be checked, by lesson.
std::map<std::string, std::vector<Claim>> claims_in(std::vector<Mark>& marks,
                                                    const Library& library) {
    std::map<std::string, std::vector<Claim>> claims;
    for (std::size_t mark = 0; mark < marks.size(); ++mark) {
        drop_unknown_lessons(marks[mark], library);
        for (auto& [id, done] : marks[mark].answers.lessons) {
            const Lesson* lesson = id.contains('@') ? nullptr : library.find(id);
            if (lesson == nullptr) continue;
            // An earlier release may have had its challenges at other steps.
            auto challenges = std::ranges::count_if(lesson->steps, [](const Step& step) {
                return std::holds_alternative<Try>(step.what);
            });
            for (std::size_t step = 0; step < done.steps.size(); ++step) {
                StepRecord& record = done.steps[step];
                if (record.right || !answer_text(record).empty())
                    claims[id].push_back({mark, step, &record});
                if (record.reached && record.lacks_moves && challenges-- > 0)
                    ++marks[mark].unchecked;
                else if (record.reached)
                    claims[id].push_back({mark, step, &record, true});
            }
        }
    }
    return claims;
}

}  // namespace

bool grade_quizzes(std::vector<Mark>& marks, const Library& library, const OnProgress& go_on) {
    const auto by_lesson = claims_in(marks, library);
    const std::vector work(by_lesson.begin(), by_lesson.end());
    std::vector<std::size_t> unconfirmed(marks.size()), unreached(marks.size());
    const auto use = [&](const std::vector<Claim>& claims, const std::string& results) {
        for (std::size_t i = 0; i < claims.size(); ++i) {
            const auto& [mark, step, record, is_challenge] = claims[i];
            const char result = i < results.size() ? results[i] : '-';
            if (is_challenge) {
                record->reached = result == '1';
                unreached[mark] += record->reached ? 0 : 1;
                continue;
            }
            if (record->right.value_or(false) && result != '1') ++unconfirmed[mark];
            // The student saw it marked wrong, even if the lesson has changed since.
            const bool is_right = result == '1' && record->right.value_or(true);
            record->right =
                result == '-' || record->revealed ? std::nullopt : std::optional(is_right);
        }
    };
    std::size_t finished = 0;
    do_apart(
        work.size(), workers_of_this_machine(),
        [&](std::uint64_t piece) {
            const Lesson& lesson = *library.find(work[piece].first);
            return lesson.lab ? "" : results_of(lesson, work[piece].second);
        },
        [&](const PieceDone* done) {
            if (done != nullptr) {
                ++finished;
                use(work[done->piece].second, done->died ? "" : done->text);
            }
            return go_on(static_cast<double>(finished) / static_cast<double>(work.size()));
        });
    for (std::size_t i = 0; i < marks.size(); ++i) {
        marks[i].count();
        for (const auto& [what, count] :
             {std::pair("answers that the file calls right, but your lessons do not",
                        unconfirmed[i]),
              std::pair("challenges that the file calls solved, but its actions do not solve",
                        unreached[i])})
            if (count > 0) marks[i].add_problem(fmt::format("{}: {}", what, count));
    }
    return finished == work.size();
}

bool grade_labs(std::vector<Mark>& marks, const std::vector<const Lesson*>& labs,
                const Glossary& glossary, std::string_view language, const OnProgress& go_on) {
    // By lab, variant and moves. Many students choose the same settings, whose search runs only
    // once.
    std::map<std::tuple<std::size_t, std::uint64_t, Moves>, std::vector<LabMark*>> waiting;
    for (Mark& mark : marks) {
        mark.labs.assign(labs.size(), {});
        for (std::size_t i = 0; i < labs.size(); ++i) {
            LabMark& result = mark.labs[i];
            result.id = labs[i]->id;
            const StepRecord* record = task_record(mark, *labs[i]);
            if (record == nullptr) continue;
            const Lesson own = for_student(*labs[i], mark.student);
            if (const Question* question = own.steps.back().question(); question == nullptr) {
                result.is_attempted = !record->moves.empty();
                if (result.is_attempted)
                    waiting[{i, variant_done(*labs[i], mark.student, record->moves), record->moves}]
                        .push_back(&result);
            } else if (record->revealed) {
                result = {own.id, true, false, "the answer was revealed"};
            } else if (record->chosen.size() == 1 && record->chosen[0] < question->answers.size()) {
                const Answer& answer = question->answers[record->chosen[0]];
                const bool is_right = std::holds_alternative<Always>(answer.right);
                result = {own.id, true, is_right,
                          is_right ? "" : plain(runs_of(answer.text, nullptr, glossary, language))};
            }
        }
    }
    const std::vector work(waiting.begin(), waiting.end());
    std::size_t finished = 0;
    do_apart(
        work.size(), workers_of_this_machine(),
        [&](std::uint64_t piece) {
            const auto& [lab, variant, moves] = work[piece].first;
            return why_missed(*labs[lab], variant, moves, language);
        },
        [&](const PieceDone* done) {
            if (done != nullptr) {
                ++finished;
                for (LabMark* result : work[done->piece].second) {
                    result->has_passed = !done->died && done->text.empty();
                    result->why = (done->died ? "it does not replay: " : "") + done->text;
                }
            }
            return go_on(static_cast<double>(finished) / static_cast<double>(work.size()));
        });
    return finished == work.size();
}

}  // namespace brokerscope::sim::lesson
