// A finished lesson once more with other numbers: what is asked can be answered, and the answers
// are those of the new run.

#include "sim/lessons/play/practice.h"
#include "sim/judge/view/view_timeline.h"
#include "sim/lessons/model/load.h"
#include "sim/lessons/play/drills.h"
#include "sim/session/library.h"

#include <gtest/gtest.h>

#include <set>
#include <vector>

namespace brokerscope::sim::lesson {
namespace {

std::shared_ptr<const PreparedLesson> finished(const char* id) {
    static const Library library = load_library(library_folder());
    return *prepare(*library.find(id));
}

TEST(Practice, asks_only_what_can_be_answered_in_its_run) {
    for (const char* id : {"once-or-twice", "who-reads-what", "four-offsets"}) {
        const auto before = finished(id);
        const auto again = practise(*before, 1);
        ASSERT_TRUE(again) << id << ": " << again.error();
        std::size_t questions = 0;
        for (std::size_t i = 0; i < (*again)->steps.size(); ++i) {
            const Step& step = (*again)->lesson.steps[i];
            EXPECT_FALSE(std::holds_alternative<Try>(step.what)) << id;
            if (step.question() == nullptr) continue;
            ++questions;
            EXPECT_EQ(fault_of(*step.question(), (*again)->steps[i]), "") << id;
        }
        EXPECT_GT(questions, 0u) << id;
        EXPECT_NE((*again)->runs.front()->hash(), before->runs.front()->hash()) << id;
    }
}

TEST(Practice, begins_with_numbers_that_are_others_each_time) {
    const auto before = finished("who-reads-what");
    std::set<std::vector<std::int64_t>> seen;
    for (std::uint64_t round = 1; round <= 4; ++round) {
        const auto again = practise(*before, round);
        ASSERT_TRUE(again);
        std::vector<std::int64_t> numbers;
        for (const PreparedStep& step : (*again)->steps)
            if (step.number) numbers.push_back(*step.number);
        EXPECT_GE(numbers.size(), 3u);
        seen.insert(numbers);
    }
    EXPECT_EQ(seen.size(), 4u);
}

/// Each is the value that the world shows at the stop.
TEST(Practice, what_a_drill_asks_for_is_what_the_logs_then_show) {
    const auto before = finished("who-reads-what");
    const Recording& run = *before->runs.front();
    TraceReader reader(run.store());
    ViewTimeline timeline(reader);
    for (const Drill& drill : draw_drills(run, 7, 12)) {
        const auto partition = std::get<core::TopicPartition>(drill.step.focus.front());
        const auto numbers_at = [&](const Stop& stop) {
            timeline.seek_place(reader.lower_bound(trace::EventId{stop.event.value + 1}));
            const ClusterView& view = timeline.view();
            const trace::Partition place{*view.names().find(partition.topic), partition.partition};
            std::set<std::int64_t> numbers;
            for (const ReplicaView& replica : view.replicas())
                if (replica.partition == place && replica.role == ReplicaRole::leader)
                    numbers.insert({replica.hw.value, replica.log_end.value});
            for (const GroupView& group : view.groups())
                if (const auto* owned = group.partition(place); owned && owned->committed)
                    numbers.insert(owned->committed->value);
            return numbers;
        };
        EXPECT_TRUE(numbers_at(*drill.prepared.stop).contains(*drill.prepared.number));
        EXPECT_LT(drill.prepared.begin.event, drill.prepared.stop->event);
    }
}

TEST(Practice, moves_the_answers_with_what_is_right_of_them) {
    const auto before = finished("once-or-twice");
    const auto again = practise(*before, 1);
    ASSERT_TRUE(again);
    const auto right_words = [](const PreparedLesson& lesson, std::size_t step) {
        const Question& question = *lesson.lesson.steps[step].question();
        for (std::size_t i = 0; i < question.answers.size(); ++i)
            if (lesson.steps[step].right[i]) return question.answers[i].place;
        return Place{};
    };
    bool moved = false;
    for (std::size_t i = 0; i < (*again)->steps.size(); ++i) {
        const Question* question = (*again)->lesson.steps[i].question();
        if (question == nullptr || question->kind != QuestionKind::choice) continue;
        for (std::size_t k = 0; k < before->steps.size(); ++k)
            if (before->lesson.steps[k].place == (*again)->lesson.steps[i].place) {
                EXPECT_EQ(right_words(**again, i), right_words(*before, k));
                moved = moved || (*again)->steps[i].right != before->steps[k].right;
            }
    }
    EXPECT_TRUE(moved);
}

TEST(Practice, the_same_round_is_the_same_practice_and_the_next_is_another) {
    const auto before = finished("who-reads-what");
    const auto hash = [&](std::uint64_t round) {
        return (*practise(*before, round))->runs.front()->hash();
    };
    EXPECT_EQ(hash(1), hash(1));
    EXPECT_NE(hash(1), hash(2));
}

}  // namespace
}  // namespace brokerscope::sim::lesson
