#include "sim/lessons/play/player.h"
#include "sim/screen/actions/acts.h"

#include <algorithm>

namespace brokerscope::sim::lesson {

LessonPlayer::LessonPlayer(std::shared_ptr<const PreparedLesson> prepared)
    : prepared_(std::move(prepared)), records_(prepared_->lesson.steps.size()) {
    enter(0);
}

const PreparedStep* LessonPlayer::now() const {
    if (step_ >= lesson().steps.size()) return nullptr;
    ASSERT(step_ < prepared_->steps.size(), "a step is prepared before the student comes to it");
    return &prepared_->steps[step_];
}

void LessonPlayer::extend(std::shared_ptr<const PreparedLesson> longer) {
    ASSERT(longer->runs.front() == prepared_->runs.front() &&
           longer->steps.size() >= prepared_->steps.size());
    prepared_ = std::move(longer);
}

const Try* LessonPlayer::challenge() const {
    return now() == nullptr ? nullptr : std::get_if<Try>(&lesson().steps[step_].what);
}

std::size_t LessonPlayer::pictured_step() const {
    if (now() != nullptr) return step_;
    const std::vector<Step>& steps = lesson().steps;
    for (std::size_t i = steps.size(); i-- > 0;)
        if (steps[i].is_recap) return i;
    for (std::size_t i = steps.size(); i-- > 0;)
        if (steps[i].until || steps[i].chart || std::holds_alternative<Compare>(steps[i].what))
            return i;
    return steps.size() - 1;
}

void LessonPlayer::enter(std::size_t step) {
    step_ = step;
    jump_ = false;
    yours_.reset();
    sets_.clear();
    stop_in_yours_.reset();
    judged_.reset();
    judged_seen_ = false;
    shown_ = false;
    exploration_.reset();
    const PreparedStep* prepared = now();
    if (prepared == nullptr) {
        phase_ = Phase::finished;
        return;
    }
    const Step& what = lesson().steps[step_];
    if (challenge() != nullptr) {
        phase_ = Phase::trying;
        return;
    }
    if (what.question() != nullptr && !records_[step_].told) {
        phase_ = Phase::asking;
        return;
    }
    const bool moves = prepared->stop && *prepared->stop != prepared->begin;
    if (moves || prepared->beside)
        phase_ = Phase::going;
    else
        tell();
}

void LessonPlayer::tell() {
    phase_ = Phase::told;
    StepRecord& record = records_[step_];
    record.told = true;
    if (lesson().steps[step_].question() != nullptr && !record.right) record.revealed = true;
}

void LessonPlayer::arrived() {
    if (phase_ == Phase::going && yours_ == nullptr) return tell();
    if (phase_ != Phase::trying || !judged_) return;
    judged_seen_ = true;
    if (!judged_->reached) return;
    if (!shown_) records_[step_].reached = true;
    solutions_[step_] = {yours_, *judged_, sets_};
    tell();
}

bool LessonPlayer::go_on() {
    if (yours_ != nullptr && challenge() == nullptr) {
        return_to_lesson();
        return true;
    }
    switch (phase_) {
        case Phase::asking:
        case Phase::finished: return false;
        case Phase::going: jump_ = true; return true;
        case Phase::trying:
            // A try that is on its way is judged first.
            if (judged_ && !judged_seen_) {
                jump_ = true;
                return true;
            }
            enter(step_ + 1);
            return true;
        case Phase::told: enter(step_ + 1); return true;
    }
    UNREACHABLE("a phase that is none");
}

bool LessonPlayer::leave_challenge() {
    if (phase_ != Phase::trying) return false;
    enter(step_ + 1);
    return true;
}

bool LessonPlayer::back() {
    const bool is_solved = phase_ == Phase::told && challenge() != nullptr;
    if (yours_ != nullptr && !is_solved) {
        return_to_lesson();
        return true;
    }
    if (step_ == 0) {
        const bool moved = phase_ == Phase::told && now()->stop && *now()->stop != now()->begin;
        if (moved) enter(0);
        return moved;
    }
    enter(step_ - 1);
    if (const auto solved = solutions_.find(step_); solved != solutions_.end()) {
        yours_ = solved->second.run;
        judged_ = solved->second.judged;
        sets_ = solved->second.sets;
        judged_seen_ = true;
    }
    if (records_[step_].told) tell();
    jump_ = true;
    return true;
}

void LessonPlayer::stand_at(std::size_t step) {
    step = std::min(step, lesson().steps.size() - 1);
    for (std::size_t i = 0; i < step; ++i) records_[i].told = true;
    enter(step);
    jump_ = true;
}

/// A reader's chip of a record stands for the record, wherever a log has it.
bool LessonPlayer::is_held(std::string_view pointed) const {
    const std::size_t at = pointed.find('@');
    const std::size_t sign = pointed.find('#');
    if (!pointed.starts_with("record:") || at > sign || sign == std::string_view::npos)
        return false;
    const std::string_view node = pointed.substr(at + 1, sign - at - 1);
    if (prepared_->runs[now()->run]->scenario().client(node) == nullptr) return false;
    const std::string_view offset = pointed.substr(sign, pointed.find('.', sign) - sign);
    return std::ranges::any_of(now()->points, [&](std::string_view right) {
        return right.starts_with(pointed.substr(0, at + 1)) &&
               right.substr(std::min(right.find('#'), right.size())) == offset;
    });
}

bool LessonPlayer::judge_answer() const {
    const Question& question = *lesson().steps[step_].question();
    const PreparedStep& prepared = *now();
    const StepRecord& record = records_[step_];
    switch (question.kind) {
        case QuestionKind::choice:
        case QuestionKind::several:
            for (std::size_t i = 0; i < prepared.right.size(); ++i)
                if (prepared.right[i] != std::ranges::contains(record.chosen, i)) return false;
            return true;
        case QuestionKind::number: {
            if (!record.number || !prepared.number) return false;
            const std::int64_t off = *record.number - *prepared.number;
            return off <= question.within && -off <= question.within;
        }
        case QuestionKind::point:
            return std::ranges::contains(prepared.points, record.pointed) ||
                   std::ranges::contains(prepared.points, node_under(record.pointed)) ||
                   is_held(record.pointed);
    }
    UNREACHABLE("a kind that is none");
}

bool LessonPlayer::answer(std::vector<std::size_t> chosen) {
    const Question* question = now() ? lesson().steps[step_].question() : nullptr;
    if (phase_ != Phase::asking || question == nullptr || chosen.empty()) return false;
    const bool one = question->kind == QuestionKind::choice;
    if (!one && question->kind != QuestionKind::several) return false;
    std::ranges::sort(chosen);
    const auto doubled = std::ranges::unique(chosen);
    chosen.erase(doubled.begin(), doubled.end());
    if (chosen.back() >= question->answers.size() || (one && chosen.size() != 1)) return false;
    records_[step_].chosen = std::move(chosen);
    set_out();
    return true;
}

bool LessonPlayer::number(std::int64_t value) {
    const Question* question = now() ? lesson().steps[step_].question() : nullptr;
    if (phase_ != Phase::asking || question == nullptr || question->kind != QuestionKind::number)
        return false;
    records_[step_].number = value;
    set_out();
    return true;
}

bool LessonPlayer::point(std::string entity) {
    const Question* question = now() ? lesson().steps[step_].question() : nullptr;
    if (phase_ != Phase::asking || question == nullptr || question->kind != QuestionKind::point ||
        entity.empty())
        return false;
    records_[step_].pointed = std::move(entity);
    set_out();
    return true;
}

bool LessonPlayer::pass() {
    if (phase_ == Phase::trying && !judged_ && !challenge()->impossible.empty()) {
        records_[step_].revealed = true;
        tell();
        return true;
    }
    if (phase_ != Phase::asking) return false;
    set_out();
    return true;
}

/// From an answer to its outcome.
void LessonPlayer::set_out() {
    // Now, because the outcome can be seen before the run reaches its stop.
    StepRecord& record = records_[step_];
    record.revealed |= record.chosen.empty() && !record.number && record.pointed.empty();
    if (!record.chosen.empty() || record.number || !record.pointed.empty())
        record.right = judge_answer();
    const PreparedStep& prepared = *now();
    jump_ = false;
    yours_.reset();
    const bool moves = prepared.stop && *prepared.stop != prepared.begin;
    if (moves || prepared.beside)
        phase_ = Phase::going;
    else
        tell();
}

bool LessonPlayer::has_open_question() const {
    const auto is_settled = [&](const std::vector<StepRecord>& records) {
        return step_ < records.size() && (records[step_].right || records[step_].revealed);
    };
    return phase_ == Phase::asking && !lesson().lab && !is_settled(records_) &&
           !is_settled(earlier_);
}

bool LessonPlayer::hint() {
    if (now() == nullptr || (phase_ != Phase::asking && phase_ != Phase::trying)) return false;
    if (records_[step_].hints >= lesson().steps[step_].hints.size()) return false;
    ++records_[step_].hints;
    return true;
}

void LessonPlayer::student_acted(std::shared_ptr<const Recording> branch, bool shown) {
    yours_ = std::move(branch);
    shown_ = shown;
    jump_ = false;
    const PreparedStep* prepared = now();
    if (prepared == nullptr) return;
    if (const Try* attempt = challenge()) {
        const std::size_t own = prepared_->runs[prepared->run]->scenario().faults.size();
        judged_ = judge(*attempt, *yours_, own, sets_.size());
        const auto untouched = hold_against(attempt->goal, *prepared_->runs[prepared->run]);
        for (std::size_t i = 0; i < untouched.size(); ++i)
            judged_->goal[i].untouched = untouched[i].found;
        exploration_.reset();
        judged_seen_ = false;
        phase_ = Phase::trying;
        StepRecord& record = records_[step_];
        if (!shown) ++record.attempts;
        record.revealed |= shown && !record.reached;
        if (!record.reached && (lesson().lab || !shown)) record.moves = moves_in(*yours_, sets_);
        record.reached |= lesson().lab && judged_->reached;
        return;
    }
    // With a harmless action, the branch shows the answer.
    if (phase_ == Phase::asking) records_[step_].revealed = true;
    const auto& until = lesson().steps[step_].until;
    stop_in_yours_ = until ? find_stop(*until, *yours_) : std::nullopt;
}

const Moves& LessonPlayer::stored_moves() const {
    const Moves& own = records_.at(step_).moves;
    return own.empty() && step_ < earlier_.size() ? earlier_[step_].moves : own;
}

void LessonPlayer::student_tried(const Attempt& attempt) {
    student_acted(attempt.run);
    judged_ = attempt.judged;
    records_[step_].reached |= attempt.judged.reached;
}

std::int32_t LessonPlayer::acts_done(core::Instant moment) const {
    auto done = static_cast<std::int32_t>(sets_.size());
    if (yours_ == nullptr || !judged_) return done;
    const std::vector<scenario::Fault>& edits = yours_->edits();
    const std::size_t before = judged_->acts.size() - edits.size();
    for (std::size_t i = 0; i < edits.size(); ++i) {
        const auto* at = std::get_if<scenario::AtInstant>(&edits[i].trigger);
        if (at != nullptr && at->at <= moment && !judged_->acts[before + i].vacuous) ++done;
    }
    return done;
}

void LessonPlayer::return_to_lesson() {
    sets_.clear();
    if (yours_ == nullptr) return;
    yours_.reset();
    stop_in_yours_.reset();
    judged_.reset();
    judged_seen_ = false;
    exploration_.reset();
    jump_ = phase_ != Phase::going;
}

void LessonPlayer::said_impossible(const Exploration& exploration) {
    const Try* attempt = challenge();
    if (attempt == nullptr) return;
    exploration_ = exploration;
    records_[step_].said_impossible = true;
    if (exploration.counterexample != nullptr || attempt->impossible.empty()) return;
    records_[step_].reached = true;
    tell();
}

Target LessonPlayer::at_step(std::size_t index, bool at_stop) const {
    const PreparedStep& step = prepared_->steps[index];
    Target target{.recording = prepared_->runs[step.run],
                  .beside = nullptr,
                  .variant = prepared_->variants[step.run],
                  .variant_beside = {},
                  .begin = step.begin,
                  .stop = at_stop ? step.stop.value_or(step.begin) : step.begin,
                  .stop_beside = {}};
    if (!step.beside || !at_stop) return target;
    target.beside = prepared_->runs[*step.beside];
    target.variant_beside = prepared_->variants[*step.beside];
    target.stop_beside = step.stop_beside.value_or(Stop{});
    return target;
}

Target LessonPlayer::where_asked() const {
    if (step_ == 0) return at_step(0, false);
    // The world stays where the step before left it.
    const PreparedStep& before = prepared_->steps[step_ - 1];
    const bool was_try = std::holds_alternative<Try>(lesson().steps[step_ - 1].what);
    const PreparedStep& here = *now();
    if (here.beside && !was_try) return at_step(step_ - 1, true);
    if (before.beside && here.run == before.run && here.begin == before.stop)
        return at_step(step_ - 1, true);
    return at_step(step_, false);
}

Target LessonPlayer::own_target() const {
    const bool compares =
        now() != nullptr && std::holds_alternative<Compare>(lesson().steps[step_].what);
    Target target;
    if (phase_ == Phase::finished) {
        target = at_step(pictured_step(), true);
        target.open = true;
    } else if (phase_ == Phase::asking && compares) {
        // The question is about these two runs, not about the picture of the step before.
        target = at_step(step_, true);
        target.stop = now()->opening;
        target.stop_beside = now()->opening_beside;
    } else if (phase_ == Phase::asking) {
        target = where_asked();
    } else if (phase_ == Phase::trying) {
        // A setting applies to the whole run, so there is no moment to pick: show what is wrong.
        target = at_step(step_, challenge()->allowed.empty());
        target.open = true;
    } else {
        target = at_step(step_, true);
        target.pace = lesson().steps[step_].pace;
    }
    if (compares && lesson().steps[step_].question() != nullptr) target.begin = now()->opening;
    target.jump = jump_;
    return target;
}

Target LessonPlayer::target() const {
    Target target = own_target();
    if (yours_ == nullptr) return target;
    target.recording = yours_;
    target.beside = nullptr;
    target.stop = stop_in_yours_.value_or(end_of(*yours_));
    if (judged_ && judged_->shown_at) target.stop = *judged_->shown_at;
    target.open = challenge() != nullptr || !stop_in_yours_;
    return target;
}

}  // namespace brokerscope::sim::lesson
