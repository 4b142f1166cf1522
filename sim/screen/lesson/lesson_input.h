#pragma once
// What the controls of a lesson's page do, and the answer that a student is about to submit.

#include "sim/lessons/play/controller.h"
#include "sim/screen/page/page.h"

#include <optional>
#include <set>
#include <string>

namespace brokerscope::sim::ui {

class LessonInput {
public:
    /// False: the action is for the front end, or is not possible now.
    bool perform(const Action& action, lesson::LessonController& controller,
                 const std::string& language);
    /// Forgets what was entered for another step. Call it when the lesson has changed.
    void follow(const lesson::LessonPlayer& player);

    bool is_ticked(std::size_t answer) const { return ticked_.contains(answer); }
    const std::string& typed() const { return typed_; }
    /// Nothing unless a whole number was typed.
    std::optional<std::int64_t> number() const;
    bool can_submit() const { return !ticked_.empty() || number().has_value(); }

private:
    bool choose(std::size_t answer, lesson::LessonPlayer& player);

    std::size_t step_ = 0;
    std::set<std::size_t> ticked_;
    std::string typed_;
};

}  // namespace brokerscope::sim::ui
