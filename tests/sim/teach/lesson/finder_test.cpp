// A question in somebody's own words finds the lesson that answers it.

#include "sim/teach/lesson/play/finder.h"
#include "sim/session/library.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace brokerscope::sim::lesson {
namespace {

const Library& library() {
    static const Library all = load_library(library_folder());
    return all;
}

TEST(Finder, takes_a_question_apart_into_words_and_pairs_of_ideographs) {
    EXPECT_EQ(terms_of("With acks=all, is my message “Lost”?"),
              (std::vector<std::string>{"with", "acks=all", "lost"}));
    EXPECT_EQ(terms_of("a message"), (std::vector<std::string>{"a", "message"}));
    EXPECT_EQ(terms_of("用 acks=all，会丢吗？"),
              (std::vector<std::string>{"用", "acks=all", "会丢", "丢吗"}));
    EXPECT_TRUE(terms_of(" …？ ").empty());
}

TEST(Finder, finds_the_lesson_that_answers_a_question) {
    struct Asked {
        const char* question;
        const char* lesson;
    };
    constexpr Asked all[] = {
        {"Why did my message come twice?", "once-or-twice"},
        {"消息为什么会重复", "once-or-twice"},
        {"how do I get messages in order", "order-by-key"},
        {"怎么保证消息有序？", "order-by-key"},
        {"message lost although acknowledged", "when-is-it-safe"},
        {"is my message lost", "when-is-it-safe"},
        {"push or pull", "who-sets-the-pace"},
        {"推还是拉", "who-sets-the-pace"},
        {"流量高峰", "the-rush"},
        {"disk full", "no-space-left"},
        {"磁盘满了怎么办", "no-space-left"},
    };
    for (const Asked& asked : all) {
        const auto found = lessons_about(library(), asked.question);
        const auto at = std::ranges::find(found, asked.lesson, &Lesson::id);
        EXPECT_LT(at - found.begin(), 4) << asked.question;
        EXPECT_NE(at, found.end()) << asked.question;
    }
    EXPECT_TRUE(lessons_about(library(), "xyzzy").empty());
    EXPECT_TRUE(lessons_about(library(), "").empty());
}

TEST(Finder, every_lesson_of_the_course_says_which_question_it_answers) {
    for (const Module& module : library().course.modules)
        for (const auto* ids : {&module.lessons, &module.further})
            for (const std::string& id : *ids) {
                const Lesson* lesson = library().find(id);
                ASSERT_NE(lesson, nullptr) << id;
                EXPECT_TRUE(lesson->question.in("en").ends_with("?")) << id;
                EXPECT_TRUE(lesson->question.in("zh").ends_with("？")) << id;
            }
}

}  // namespace
}  // namespace brokerscope::sim::lesson
