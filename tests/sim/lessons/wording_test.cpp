// What a lesson says is held against what stands beside it on the screen.

#include "sim/lessons/lint/wording.h"
#include "tests/sim/lessons/lessons.h"

#include <gmock/gmock.h>

#include <utility>

namespace brokerscope::sim::lesson {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Text said(std::string_view words) {
    Text text;
    text.by_language["en"] = *parse_caption(words);
    return text;
}

/// What is found in step `at` of the lesson after `change`.
template <typename Change>
std::vector<std::string> found_in(std::size_t at, Change change) {
    Lesson lesson = the_lesson();
    change(lesson.steps[at]);
    const auto prepared = prepare(lesson);
    if (!prepared) return {prepared.error()};
    return misleading_in(**prepared, page_of(**prepared, the_glossary(), "en"), at);
}

TEST(Wording, a_number_that_the_window_has_said_is_not_said_again) {
    const auto with = [](std::string_view reveal) {
        return found_in(2, [&](Step& step) { std::get<Ask>(step.what).reveal = said(reveal); });
    };
    EXPECT_THAT(with("{leo(orders/0)}: one more than orders."),
                ElementsAre(HasSubstr("repeats the answer")));
    EXPECT_THAT(with("One more than orders: {leo(orders/0)}."), IsEmpty());
    EXPECT_THAT(with("{leo(orders/0)}000 would be many."), IsEmpty());
}

TEST(Wording, a_thing_that_the_window_has_named_is_not_named_again) {
    const auto with = [](std::string_view reveal) {
        return found_in(3, [&](Step& step) { std::get<Ask>(step.what).reveal = said(reveal); });
    };
    EXPECT_THAT(with("Broker-1, as the stage marks it."),
                ElementsAre(HasSubstr("repeats the answer")));
    EXPECT_THAT(with("The stage marks it."), IsEmpty());
}

TEST(Wording, nobody_is_sent_to_a_side_of_one_picture) {
    const auto asks = [](std::size_t at, std::string_view words) {
        return found_in(at, [&](Step& step) {
            if (auto* compare = std::get_if<Compare>(&step.what))
                compare->question->text = said(words);
            else
                std::get<Ask>(step.what).question.text = said(words);
        });
    };
    EXPECT_THAT(asks(4, "At the right batches are numbered. And now?"),
                ElementsAre(HasSubstr("only one picture")));
    EXPECT_THAT(asks(4, "Now batches are numbered. What comes of it?"), IsEmpty());
    EXPECT_THAT(found_in(4,
                         [](Step& step) {
                             std::get<Compare>(step.what).reveal = said("One copy at the right.");
                         }),
                IsEmpty());
}

TEST(Wording, figures_have_words) {
    Step step;
    step.what = Compare{.first = "",
                        .second = "",
                        .question = {},
                        .look = {"sent", "produce.latency.p50", "requests.metadata"},
                        .reveal = {},
                        .place = {}};
    EXPECT_THAT(figures_without_words(step), ElementsAre("requests.metadata"));
}

}  // namespace
}  // namespace brokerscope::sim::lesson
