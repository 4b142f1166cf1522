#include "sim/judge/trace/files/trace_difference.h"
#include "sim/lessons/challenge/answer_actions.h"
#include "sim/lessons/model/lab.h"
#include "sim/lessons/play/grading.h"
#include "sim/lessons/play/merged_answers.h"
#include "sim/lessons/play/progress_file.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/stored_text.h"
#include "sim/screen/actions/aim.h"
#include "sim/screen/playback/playhead.h"
#include "tests/sim/lessons/lessons.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::lesson {

namespace {

using testing::HasSubstr;

bool always(double) { return true; }

/// Through an answer file, as a teacher gets it.
Mark handed_in(const std::string& lab, const std::string& student, const StepRecord& record) {
    Progress progress{.student = student};
    progress.lessons[lab_key(lab, student)] = {.finished = true, .steps = {{}, record}};
    return mark_of(read_answers(progress.to_json()).value(), student);
}

LabMark graded(const std::string& lab, const StepRecord& record,
               const std::string& student = "ada") {
    std::vector marks{handed_in(lab, student, record)};
    EXPECT_TRUE(grade_labs(marks, {built_in_course().find(lab)}, {}, "en", always));
    return marks[0].labs.at(0);
}

StepRecord solved_by(const Lesson& lab, const std::string& student) {
    const Lesson own = for_student(lab, student);
    const Question* question = own.steps.back().question();
    if (question == nullptr) return {.moves = solution_moves(own).value()};
    return {.chosen = {static_cast<std::size_t>(
                std::ranges::find(question->answers, own.variant, &Answer::variant) -
                question->answers.begin())}};
}

TEST(Labs, skipping_the_task_does_not_show_the_solution) {
    LessonPlayer player(
        prepare(for_student(*built_in_course().find("lab-keep-every-order"), "ada")).value());
    player.stand_at(SIZE_MAX);
    ASSERT_TRUE(player.leave_challenge());
    const Target target = player.target();
    const StandingRun standing(*target.recording, target.stop.event);
    const Screen screen = player.screen(standing.cursor, built_in_course().glossary, "en");
    EXPECT_THAT(plain(screen.takeaway), HasSubstr("not solved this lab yet"));
    EXPECT_THAT(screen.settings, testing::IsEmpty());
}

TEST(SavedAnswers, add_to_those_of_the_device_and_replace_none) {
    Progress phone{.student = "É１"}, laptop;
    phone.lessons["a"].steps = {{.chosen = {1}, .right = true}, {.chosen = {0}, .right = true}};
    phone.lessons["lab@é1"] = {.finished = true, .steps = {{.reached = true, .moves = {{"x"}}}}};
    laptop.lessons["a"].steps = {{.revealed = true}};
    laptop.lessons["lab@é1"].steps = {{.attempts = 3, .moves = {{"y"}}}};
    EXPECT_FALSE(with_saved_answers(laptop, phone.to_json(), "en")) << "it may be somebody else's";
    phone.name = laptop.name = "Ana";
    Progress merged = with_saved_answers(laptop, phone.to_json(), "en").value();
    EXPECT_EQ(merged.student, phone.student);
    EXPECT_EQ(mark_of(merged, "").right, 1U);
    EXPECT_EQ(mark_of(merged, "").revealed, 1U);
    EXPECT_THAT(merged.lessons["lab@é1"].steps.at(0).moves.actions, testing::ElementsAre("x"));
    EXPECT_EQ(with_saved_answers(merged, phone.to_json(), "en").value().to_json(),
              merged.to_json());

    laptop.student = " e\u03011\u3000";
    EXPECT_TRUE(with_saved_answers(laptop, phone.to_json(), "en").has_value());
    laptop.student = "e1";
    EXPECT_THAT(with_saved_answers(laptop, phone.to_json(), "en").error(),
                HasSubstr("If you are É１"));
    EXPECT_FALSE(with_saved_answers({.name = "Ben"}, phone.to_json(), "en"));
}

TEST(StudentIds, are_the_same_in_every_script_however_they_are_typed) {
    for (const auto& [one, other] : {std::pair("Nguy\u1EC5n", "NGUYE\u0302\u0303N"),
                                     {"\uAE40", "\u1100\u1175\u11B7"},
                                     {"\u0160imon", "s\u030Cimon\u200B"},
                                     {"Stra\u00DFe", "STRASSE"}})
        EXPECT_EQ(comparable_student_id(one), comparable_student_id(other)) << one;
    EXPECT_NE(comparable_student_id("Nguy\u1EC5n"), comparable_student_id("Nguyen"));
}

/// The lab as later releases might run it: a little earlier, later, faster or slower.
std::vector<Lesson> with_other_timings(const Lesson& lab) {
    std::vector<Lesson> all;
    for (const char* change :
         {"clients.shop.start=1ms", "cluster.network.latency=450us",
          "cluster.network.latency=700us", R"(cluster.config."replica.fetch.wait.max.ms"=499)",
          R"(cluster.config."broker.heartbeat.interval.ms"=700)"}) {
        all.push_back(lab);
        all.back().lab.value().sets.emplace_back(change);
    }
    return all;
}

TEST(Labs, an_answer_keeps_its_mark_when_the_timing_changes) {
    for (const char* id : {"lab-charge-twice", "lab-lose-two", "lab-no-quorum", "lab-reorder"})
        for (const char* student : {"ada", "bob", "cy"}) {
            const Lesson own = for_student(*built_in_course().find(id), student);
            const Moves moves = solution_moves(own).value();
            for (const Lesson& later : with_other_timings(own))
                EXPECT_TRUE(replay(later, moves, always).value().judged.reached)
                    << id << " " << moves.actions.front() << " " << sets_of(later).back();
        }
}

TEST(Labs, so_does_an_answer_of_release_0_3_0_or_0_4_0) {
    std::size_t count = 0;
    for (const char* file : {"4fb680f/class/answers-with-labs.json", "4d70437/class/progress.json",
                             "4d70437/class/answers-from-browser.json"}) {
        const Progress answers =
            read_answers(read_file(source_path("tests/compat/") + file)).value();
        for (const Lesson& lab : built_in_course().labs) {
            const auto done = answers.lessons.find(lab_key(lab.id, answers.student));
            if (done == answers.lessons.end()) continue;
            Moves moves = done->second.steps.back().moves;
            if (moves.actions.empty()) continue;
            const std::uint64_t number = variant_number(lab, answers.student);
            moves.actions = upgraded_actions(moves.actions, lab.id, without_case(lab, number));
            for (const Lesson& later : with_other_timings(
                     lab_variant(lab, moves.had_cases ? number : without_case(lab, number))))
                EXPECT_TRUE(replay(later, moves, always).value().judged.reached)
                    << lab.id << " " << moves.actions.front() << " " << sets_of(later).back();
            ++count;
        }
    }
    EXPECT_EQ(count, 4U);
}

TEST(Labs, an_old_message_number_becomes_a_description) {
    EXPECT_THAT(
        upgraded_actions({"{at: 1.693201294s, step: 539, do: {lose: {message: 363}}}"},
                         "lab-reorder", 3),
        testing::ElementsAre("{after: {message.sent: {api: Produce, kind: request}, nth: 3, by: "
                             "1ns}, do: {lose: {}}}"));
}

TEST(Labs, twenty_students_solve_each_and_fail_by_doing_nothing_or_stopping_all_traffic) {
    const StepRecord claims{.right = true, .reached = true};
    const StepRecord stops{
        .reached = true,
        .moves = {{"{at: 1ns, do: {crash: broker-1}}", "{at: 2ns, do: {crash: broker-2}}",
                   "{at: 3ns, do: {crash: broker-3}}"}}};
    ASSERT_EQ(built_in_course().labs.size(), 10U);
    for (const Lesson& lab : built_in_course().labs) {
        std::vector<Mark> marks;
        std::set<std::uint64_t> variants;
        for (int i = 1; i <= 20; ++i) {
            const std::string student = "s" + std::to_string(i);
            variants.insert(variant_number(lab, student));
            for (const StepRecord& record : {solved_by(lab, student), claims, stops})
                marks.push_back(handed_in(lab.id, student, record));
        }
        EXPECT_GE(variants.size(), 4U) << lab.id;
        ASSERT_TRUE(grade_labs(marks, {&lab}, {}, "en", always));
        for (std::size_t i = 0; i < marks.size(); ++i)
            EXPECT_EQ(marks[i].labs[0].has_passed, i % 3 == 0)
                << lab.id << " " << i << ": " << marks[i].labs[0].why;
    }
}

TEST(Labs, an_id_selects_the_same_variant_however_it_is_typed_and_copied_actions_miss) {
    const Lesson& lab = *built_in_course().find("lab-lose-two");
    EXPECT_EQ(variant_number(lab, " ADA "), variant_number(lab, "ada"));
    // Stored submissions rely on these.
    EXPECT_EQ(for_student(*built_in_course().find("lab-slow-writes"), "ada").variant, "case-1");
    EXPECT_EQ(for_student(*built_in_course().find("lab-slow-writes"), "bob").variant, "case-5");
    ASSERT_NE(variant_number(lab, "bob"), variant_number(lab, "ada"));
    EXPECT_FALSE(graded(lab.id, solved_by(lab, "ada"), "bob").has_passed);
}

TEST(Labs, an_edited_file_gets_no_move_that_the_screen_lacks) {
    for (const std::string action :
         {"{at: 1s, do: {crash: [controller-1, controller-2]}}",
          "{when: {record.sent: {}}, do: {crash: broker-1}}",
          "{after: {record.sent: {}, nth: all, by: 1ms}, do: {crash: broker-1}}",
          "{at: 1s, do: {isolate: broker-1}}", "{{"})
        EXPECT_THAT(graded("lab-no-quorum", {.moves = {{action}}}).why, HasSubstr("does not offer"))
            << action;
    EXPECT_THAT(
        graded(
            "lab-reorder",
            {.moves =
                 {{"{at: 1ms, do: {lose: {api: Produce, kind: request, from: shop}}, for: 2s}"}}})
            .why,
        HasSubstr("does not offer"));
    EXPECT_THAT(graded("lab-keep-every-order", {.moves = {.settings = {"cluster.brokers=5"}}}).why,
                HasSubstr("does not offer"));
}

TEST(Labs, the_teacher_replays_the_very_run_of_any_action_on_the_stage) {
    std::size_t count = 0;
    for (const Lesson& lab : built_in_course().labs) {
        const Lesson own = for_student(lab, "ada");
        const auto* task = std::get_if<Try>(&own.steps.back().what);
        if (task == nullptr || task->search) continue;
        const auto run = prepare(own).value()->runs.front();
        scenario::EventMatch sent;
        sent.kind = static_cast<trace::KindIndex>(trace::Payload(trace::BatchSent{}).index());
        Playhead playhead(run);
        playhead.seek(find_stop({.event = sent}, *run)->time + core::microseconds(100));
        const Aim aim{*run, playhead.view()};
        std::vector<Act> acts;
        for (const std::string& node : run->scenario().node_ids()) {
            std::ranges::copy(aim.acts("node:" + node), std::back_inserter(acts));
            if (const auto drop = aim.act(stage::Tool::drop_response, "node:" + node))
                acts.push_back(*drop);
        }
        for (const MessageView& one : aim.view.in_flight())
            std::ranges::copy(aim.acts("message:" + std::to_string(one.message.message.value)),
                              std::back_inserter(acts));
        for (const Act& act : acts) {
            const ActChoice& choice = act.choices[count % act.choices.size()];
            if (!act.legal() || std::ranges::count(task->allowed, name_of(choice.action)) == 0)
                continue;
            const auto acted = Recording::act(*run, playhead.time(), choice.action, choice.end);
            const auto again = replay(own, moves_in(*acted, {}), always);
            ASSERT_TRUE(again) << lab.id << " " << act.id << ": " << again.error();
            // Not the hashes: a fault that follows a landmark has that event as its cause.
            TraceReader clicked(acted->store());
            TraceReader replayed(again->run->store());
            EXPECT_FALSE(compare(clicked, own_schema(), replayed).difference) << act.id;
            EXPECT_EQ(again->run->report().events, acted->report().events);
            ++count;
        }
    }
    EXPECT_GT(count, 30U);
}

TEST(Labs, half_a_fix_fails) {
    for (const Lesson& lab : built_in_course().labs) {
        const auto* task = std::get_if<Try>(&lab.steps.back().what);
        for (std::uint64_t number = 0;
             task != nullptr && task->search && number < variant_count(lab); ++number) {
            const Lesson own = lab_variant(lab, number);
            const Moves whole = solution_moves(own).value();
            for (const std::string& setting : whole.settings) {
                if (setting.contains("batch.size") || setting.contains("linger"))
                    continue;  // there are several ways to be fast
                Moves half = whole;
                std::erase(half.settings, setting);
                EXPECT_FALSE(replay(own, half, always).value().judged.reached)
                    << lab.id << " " << number << " without " << setting;
            }
        }
    }
}

TEST(Labs, the_solution_of_one_case_misses_the_others) {
    for (const Lesson& lab : built_in_course().labs) {
        if (lab.steps.back().question() != nullptr) continue;
        const std::uint64_t last = variant_count(lab) - 1;
        ASSERT_NE(without_case(lab, last), last) << lab.id;
        const Moves copied = solution_moves(lab_variant(lab, without_case(lab, last))).value();
        const auto attempt = replay(lab_variant(lab, last), copied, always);
        EXPECT_FALSE(attempt && attempt->judged.reached) << lab.id;
    }
}

TEST(Labs, an_answer_from_before_the_cases_keeps_its_mark) {
    const Lesson& lab = *built_in_course().find("lab-charge-twice");
    std::string student = "s";
    while (without_case(lab, variant_number(lab, student)) == variant_number(lab, student))
        student += "s";
    const Lesson old = lab_variant(lab, without_case(lab, variant_number(lab, student)));
    StepRecord record{.reached = true, .moves = solution_moves(old).value()};
    EXPECT_FALSE(graded(lab.id, record, student).has_passed);
    record.moves.had_cases = false;
    EXPECT_TRUE(graded(lab.id, record, student).has_passed);
}

TEST(Labs, a_published_lab_loads_without_its_solution) {
    for (const Lesson& lab : built_in_course().labs) {
        const std::string text = scenario::text_to_store(read_file(lab.path), lab.path);
        EXPECT_FALSE(text.contains("solution")) << lab.id;
        EXPECT_EQ(sets_of(for_student(load_lessons(text, "site").value().front(), "ada")),
                  sets_of(for_student(lab, "ada")));
    }
}

/// Opens the lesson again, and does this at its first question.
void visit(Progress& progress, const std::function<void(LessonPlayer&)>& act) {
    LessonPlayer player(prepare(*built_in_course().find("once-or-twice")).value());
    player.stand_at(3);
    progress.note(player);
    act(player);
    progress.note(player);
    progress = read_answers(progress.to_json()).value();
}

Mark graded_quizzes(const Progress& progress) {
    std::vector marks{mark_of(read_answers(progress.to_json()).value(), "a")};
    EXPECT_TRUE(grade_quizzes(marks, built_in_course(), always));
    return marks[0];
}

TEST(Challenges, count_only_if_their_actions_solve_them) {
    const Lesson& lesson = *built_in_course().find("once-or-twice");
    const auto is_challenge = [](const Step& step) {
        return std::holds_alternative<Try>(step.what);
    };
    const auto step = static_cast<std::size_t>(std::ranges::find_if(lesson.steps, is_challenge) -
                                               lesson.steps.begin());
    Lesson up_to_it = lesson;
    up_to_it.steps.resize(step + 1);
    Progress progress;
    progress.lessons[lesson.id].steps.assign(step + 1, {.attempts = 1, .reached = true});
    EXPECT_EQ(graded_quizzes(progress).reached, 0U);
    progress.lessons[lesson.id].steps.back().moves = solution_moves(up_to_it).value();
    EXPECT_EQ(graded_quizzes(progress).reached, 1U);
}

TEST(Challenges, the_player_keeps_what_the_teacher_replays) {
    std::size_t solved = 0;
    for (const Lesson& lesson : built_in_course().lessons)
        for (std::size_t step = 0; step < lesson.steps.size() && solved < 8; ++step) {
            const auto* task = std::get_if<Try>(&lesson.steps[step].what);
            if (task == nullptr || task->solution.size() != 1 || !task->solution_sets.empty())
                continue;
            LessonPlayer player(prepare(lesson).value());
            player.stand_at(step);
            const auto run = player.target().recording;
            const auto* at = std::get_if<scenario::AtInstant>(&task->solution[0].trigger);
            Lesson up_to_it = lesson;
            up_to_it.steps.resize(step + 1);
            const auto clicks = solution_moves(up_to_it);
            if (at == nullptr || !clicks) continue;
            const scenario::Fault click =
                *scenario::load_fault(clicks->actions[0], run->scenario());
            player.student_acted(Recording::act(*run, at->at, click.action, click.end));
            player.arrived();
            Progress progress;
            progress.note(player);
            const std::size_t seen = player.records()[step].reached ? 1 : 0;
            EXPECT_EQ(graded_quizzes(progress).reached, seen) << lesson.id;
            solved += seen;
        }
    EXPECT_GE(solved, 3U);
}

TEST(Quizzes, an_answer_counts_at_first_sight) {
    Progress peeks, errs;
    visit(peeks, &LessonPlayer::pass);
    visit(errs, [](LessonPlayer& player) { player.answer({1}); });
    for (Progress* progress : {&peeks, &errs})
        visit(*progress, [](LessonPlayer& player) {
            player.answer({0});
            player.arrived();
        });
    const std::vector marks{mark_of(peeks, "a"), mark_of(errs, "b"), mark_of(errs, "c")};
    EXPECT_THAT(marks_csv(marks), HasSubstr("\na,0,0,0,0,0,1,0,,,0,0\nb,0,1,0,0,0,0,0,,,0,0\n"));
    EXPECT_THAT(questions_csv(by_question(marks, built_in_course(), "en")),
                HasSubstr("shop do?,2,0,1,Ask the broker whether it has order 3,2,,,,\n"));
}

}  // namespace

}  // namespace brokerscope::sim::lesson
