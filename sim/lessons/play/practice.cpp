#include "sim/lessons/play/practice.h"

#include "sim/lessons/play/drills.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace brokerscope::sim::lesson {

namespace {

using Prepared = std::expected<std::shared_ptr<const PreparedLesson>, std::string>;

constexpr std::uint64_t seeds_a_round = 4;
constexpr std::size_t drills_a_round = 4;

Question* question_of(Step& step) {
    if (auto* ask = std::get_if<Ask>(&step.what)) return &ask->question;
    auto* compare = std::get_if<Compare>(&step.what);
    return compare != nullptr && compare->question ? &*compare->question : nullptr;
}

/// Does the step keep the rules in this run?
bool is_sound(const PreparedLesson& prepared, std::size_t index) {
    const PreparedStep& step = prepared.steps[index];
    if (!step.stop || step.stop->event < step.begin.event) return false;
    const Question* question = prepared.lesson.steps[index].question();
    return question == nullptr || fault_of(*question, step).empty();
}

/// The lesson without those steps that do not keep the rules with `seed`.
Prepared prepare_sound(Lesson lesson, std::uint64_t seed, const std::function<bool()>& go_on) {
    for (;;) {
        Prepared prepared = prepare(lesson, seed, go_on);
        if (!prepared) return prepared;
        std::vector<Step> sound;
        for (std::size_t i = 0; i < lesson.steps.size(); ++i)
            if (is_sound(**prepared, i)) sound.push_back(lesson.steps[i]);
        if (sound.size() == lesson.steps.size()) return prepared;
        if (std::ranges::none_of(sound,
                                 [](const Step& step) { return step.question() != nullptr; }))
            return std::unexpected(
                "none of this lesson's questions can be practiced with a different seed");
        // What follows begins elsewhere now.
        lesson.steps = std::move(sound);
    }
}

/// What would be a right answer: of two runs it is the same, or another.
struct RightAnswer {
    std::vector<bool> right;
    std::optional<std::int64_t> number;
    std::vector<std::string> points;
    friend bool operator==(const RightAnswer&, const RightAnswer&) = default;
};

std::size_t changed(const PreparedLesson& now, const PreparedLesson& before) {
    std::size_t count = 0;
    for (std::size_t i = 0; i < now.steps.size(); ++i) {
        const Place place = now.lesson.steps[i].place;
        if (now.lesson.steps[i].question() == nullptr) continue;
        for (std::size_t k = 0; k < before.steps.size(); ++k) {
            const PreparedStep& a = now.steps[i];
            const PreparedStep& b = before.steps[k];
            if (before.lesson.steps[k].place == place &&
                RightAnswer{a.right, a.number, a.points} !=
                    RightAnswer{b.right, b.number, b.points})
                ++count;
        }
    }
    return count;
}

}  // namespace

Prepared practise(const PreparedLesson& finished, std::uint64_t round,
                  const std::function<bool()>& go_on) {
    Lesson lesson = finished.lesson;
    std::erase_if(lesson.steps,
                  [](const Step& step) { return std::holds_alternative<Try>(step.what); });
    const std::uint64_t first = finished.runs.front()->scenario().seed + round * seeds_a_round;
    Prepared best = std::unexpected("");
    std::size_t most = 0;
    for (std::uint64_t seed = first; seed < first + seeds_a_round; ++seed) {
        Prepared one = prepare_sound(lesson, seed, go_on);
        if (!one && one.error().empty()) return one;  // interrupted
        const std::size_t others = one ? changed(**one, finished) : 0;
        if (!best || others > most) {
            if (one || !best) best = std::move(one);
            most = others;
        }
    }
    if (!best) return best;
    // The runs are the same: only the answers move, each with what is right of it.
    auto shuffled = std::make_shared<PreparedLesson>(**best);
    for (std::size_t i = 0; i < shuffled->steps.size(); ++i) {
        Question* question = question_of(shuffled->lesson.steps[i]);
        if (question == nullptr || question->answers.size() < 2) continue;
        const auto by = static_cast<std::ptrdiff_t>((round + i) % question->answers.size());
        std::ranges::rotate(question->answers, question->answers.begin() + by);
        std::vector<bool>& right = shuffled->steps[i].right;
        std::rotate(right.begin(), right.begin() + by, right.end());
    }
    const Recording& recording = *shuffled->runs.front();
    std::vector<Drill> drills = draw_drills(recording, recording.scenario().seed, drills_a_round);
    for (std::size_t i = 0; i < drills.size(); ++i) {
        const auto at = static_cast<std::ptrdiff_t>(i);
        shuffled->lesson.steps.insert(shuffled->lesson.steps.begin() + at, drills[i].step);
        shuffled->steps.insert(shuffled->steps.begin() + at, drills[i].prepared);
    }
    return shuffled;
}

}  // namespace brokerscope::sim::lesson
