#include "sim/lessons/play/controller.h"

#include "core/base/assert.h"
#include "sim/language/speech.h"
#include "sim/lessons/challenge/challenge.h"
#include "sim/lessons/play/solution.h"
#include "sim/lessons/play/staging.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim::lesson {

LessonController::LessonController(std::shared_ptr<const PreparedLesson> prepared, std::size_t step,
                                   LessonHost& host)
    : player_(std::move(prepared)), host_(host) {
    player_.stand_at(step);
}

bool LessonController::is_lessons_own(const LessonHost::Run& run) const {
    return std::ranges::count(player_.prepared().runs, run) > 0;
}

void LessonController::update() {
    const bool is_there = follow();
    if (player_.finished()) show_everything();
    host_.on_lesson_changed();
    if (is_there)
        reach_stop();
    else
        on_moved();
}

bool LessonController::follow() {
    const bool is_new_step = std::exchange(followed_step_, player_.step()) != player_.step();
    if (is_new_step) {
        cancel_work();
        has_shown_solution_ = false;
        searched_.clear();
    }
    // From the takeaway on, the student decides what is shown.
    if (player_.finished() && !is_new_step) {
        host_.playhead()->pause();
        return false;
    }
    const Target target = player_.target();
    const bool is_own = is_lessons_own(target.recording);
    const bool is_elsewhere =
        host_.playhead() == nullptr || host_.playhead()->shared() != target.recording;
    is_steering_ = true;
    host_.show_run(target.recording, is_new_step && is_own);
    ASSERT(host_.playhead()->shared() == target.recording);
    const bool is_there = steer(player_, *host_.playhead(),
                                {.starts_over = is_elsewhere && is_own,
                                 .shows_all = shows_everything_,
                                 .is_solution = target.recording == solution_});
    is_steering_ = false;
    return is_there;
}

void LessonController::reach_stop() {
    Playhead& playhead = *host_.playhead();
    if (is_playing_to_stop(player_) && arrive(player_, playhead, playhead.shared() == solution_))
        update();
}

/// A student also comes to a stop by single steps, or by End.
void LessonController::on_moved() {
    const Playhead* playhead = host_.playhead();
    if (!is_steering_ && playhead != nullptr && !playhead->playing() && playhead->at_end())
        reach_stop();
}

void LessonController::on_run_changed() {
    if (is_steering_ || host_.playhead() == nullptr) return;
    const LessonHost::Run run = host_.playhead()->shared();
    if (run == player_.target().recording) return;
    const auto searched =
        std::ranges::find(searched_, run, [](const auto& one) { return one.first.run; });
    if (is_lessons_own(run)) {
        player_.return_to_lesson();
    } else if (searched != searched_.end()) {
        player_.choose_settings(searched->second);
        player_.student_tried(searched->first);
    } else {
        player_.student_acted(run, run == solution_);
    }
    update();
}

void LessonController::toggle_play() {
    if (!host_.playhead()->playing() && is_playing_to_stop(player_))
        update();
    else
        host_.playhead()->toggle();
}

bool LessonController::swap_lines() {
    const SettingChoice* order =
        player_.phase() == Phase::trying ? order_of_lines(*player_.challenge()) : nullptr;
    if (order == nullptr) return false;
    const std::string swapped = order->path + "=" + order->values.back();
    std::vector<std::string> sets = player_.chosen_settings();
    if (std::erase(sets, swapped) == 0) {
        if (player_.challenge()->acts_max == 1) sets.clear();
        sets.push_back(swapped);
    }
    choose_settings(std::move(sets));
    return true;
}

bool LessonController::press(const std::string& entity) {
    if (entity.starts_with("button:swap:")) return swap_lines();
    if (!can_be_an_answer(entity) || !player_.point(entity)) return false;
    update();
    return true;
}

void LessonController::show_everything() {
    shows_everything_ = true;
    host_.playhead()->clear_horizon();
}

void LessonController::cancel_work() {
    host_.cancel_work();
    is_testing_claim_ = false;
}

void LessonController::choose_settings(std::vector<std::string> sets) {
    if (player_.challenge() == nullptr) return;
    cancel_work();
    if (sets.empty()) {
        player_.return_to_lesson();
        return update();
    }
    if (player_.challenge()->search) return search_with(std::move(sets));
    auto story = with_settings(player_.lesson(), *player_.challenge(), sets);
    if (!story) return host_.show_error({{{"en", story.error()}}});
    host_.start_work([this, changed = std::move(*story),
                      chosen = std::move(sets)](const LessonHost::Report& report) {
        return [this, chosen, run = Recording::make(changed, {}, [&] { return report(-1, {}); })] {
            show_changed(run, chosen);
        };
    });
}

void LessonController::repeat_attempt() {
    if (player_.phase() != Phase::trying) return;
    Moves moves = player_.stored_moves();
    if (moves.actions.empty() || player_.challenge()->search)
        return choose_settings(std::move(moves.settings));
    cancel_work();
    host_.start_work([this, prepared = player_.shared(), task = *player_.challenge(),
                      stored = std::move(moves)](const LessonHost::Report& report) {
        const auto go_on = [&](double) { return report(-1, {}); };
        auto run =
            replay(prepared->lesson, task, stored, go_on).transform([&](const Attempt& made) {
                return with_own_edits(*made.run, stored.actions.size(), go_on);
            });
        return [this, sets = stored.settings, again = std::move(run)] {
            if (!again) return host_.show_error({{{"en", again.error()}}});
            show_changed(*again, sets);
        };
    });
}

bool LessonController::may_move_ends() const {
    return player_.challenge() != nullptr && !player_.lesson().lab;
}

void LessonController::move_end(std::span<const std::int32_t> faults, core::Duration length) {
    if (!may_move_ends()) return;
    const LessonHost::Run base = host_.playhead()->shared();
    std::vector<scenario::Fault> edits = base->edits();
    core::Instant start = host_.playhead()->time();
    for (const std::int32_t number : faults) {
        ASSERT(std::cmp_greater_equal(number, base->scenario().faults.size()),
               "the lesson's own faults have no handle");
        scenario::Fault& edit =
            edits.at(static_cast<std::size_t>(number) - base->scenario().faults.size());
        edit.end = scenario::Latency::constant(length);
        start = std::min(start, std::get<scenario::AtInstant>(edit.trigger).at);
    }
    cancel_work();
    host_.start_work([this, base, start, changed = std::move(edits)](const auto& report) {
        auto made = Recording::make(base->scenario(), changed, [&] { return report(-1, {}); });
        return [this, start, run = std::move(made)] {
            if (!run->complaint().empty()) return host_.show_error({{{"en", run->complaint()}}});
            is_steering_ = true;
            host_.playhead()->seek(start);
            host_.add_branch(run, false);
            is_steering_ = false;
            on_run_changed();
        };
    });
}

void LessonController::show_changed(const LessonHost::Run& run,
                                    const std::vector<std::string>& sets) {
    // Its past is another one too, so it is shown from the start.
    is_steering_ = true;
    host_.playhead()->to_start();
    host_.add_branch(run, false);
    is_steering_ = false;
    player_.choose_settings(sets);
    on_run_changed();
}

void LessonController::search_with(std::vector<std::string> sets) {
    host_.start_work([this, prepared = player_.shared(),
                      chosen = std::move(sets)](const LessonHost::Report& report) {
        return [this, chosen,
                attempt = replay(prepared->lesson, {.settings = chosen},
                                 [&](double part) { return report(part, {}); })] {
            if (!attempt) {
                host_.on_lesson_changed();  // it shows the earlier settings again
                return host_.show_error({{{"en", attempt.error()}}});
            }
            searched_.emplace_back(*attempt, chosen);
            show_changed(attempt->run, chosen);
        };
    });
}

/// The solution continues the lesson's run, not one of the student's attempts.
void LessonController::branch_to_solution(const LessonHost::Run& solution) {
    const Target own = player_.own_target();
    solution_ = solution;
    is_steering_ = true;
    host_.show_run(own.recording, false);
    host_.playhead()->seek({own.begin.event, own.begin.time});
    host_.add_branch(solution, true);
    is_steering_ = false;
    player_.choose_settings(player_.challenge()->solution_sets);
    player_.student_acted(solution, true);
}

bool LessonController::show_solution() {
    const Try* challenge = player_.challenge();
    if (challenge == nullptr || player_.lesson().lab ||
        player_.records()[player_.step()].attempts > 0 || !challenge->impossible.empty() ||
        std::exchange(has_shown_solution_, true))
        return false;
    cancel_work();
    host_.start_work(
        [this, prepared = player_.shared(), step = player_.step()](const LessonHost::Report&) {
            return [this, run = run_solution(*prepared, step).counterexample] {
                if (player_.phase() != Phase::trying) return;
                if (run == nullptr)
                    return host_.show_error(
                        translations("The lesson's solution does not reach the goal in this run."));
                branch_to_solution(run);
                update();
            };
        });
    return true;
}

bool LessonController::may_claim_impossible() const {
    return player_.phase() == Phase::trying && !is_testing_claim_ && !player_.lesson().lab;
}

void LessonController::claim_impossible(const std::string& language) {
    if (!may_claim_impossible()) return;
    cancel_work();
    is_testing_claim_ = true;
    host_.start_work([this, prepared = player_.shared(), step = player_.step(),
                      language](const LessonHost::Report& report) {
        return [this, tested = test_claim(*prepared, step, language, report)] {
            is_testing_claim_ = false;
            if (tested.is_solution && player_.phase() == Phase::trying)
                branch_to_solution(tested.found.counterexample);
            player_.said_impossible(tested.found);
            update();
        };
    });
}

}  // namespace brokerscope::sim::lesson
