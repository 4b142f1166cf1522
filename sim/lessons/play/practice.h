#pragma once
// A lesson once more, for whoever has finished it: the same story with another seed. First some
// questions with other numbers each time (drills.h), then the lesson's own, with their answers in
// another order. What is right is read off that run, as always.
//
// Only what keeps the rules of `lesson test` with that seed is asked. Challenges are left out.

#include "sim/lessons/model/prepared_lesson.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <string>

namespace brokerscope::sim::lesson {

/// `round` counts from 1; the same round is the same practice. Of a few seeds it takes the one in
/// which most questions have another answer than in `finished`. Errors as those of `prepare`; also
/// if no question is left.
std::expected<std::shared_ptr<const PreparedLesson>, std::string> practise(
    const PreparedLesson& finished, std::uint64_t round, const std::function<bool()>& go_on = {});

}  // namespace brokerscope::sim::lesson
