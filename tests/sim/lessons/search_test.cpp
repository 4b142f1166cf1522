// The lesson search puts the right lesson first for questions as people type them.

#include "sim/lessons/model/written_text.h"
#include "sim/lessons/play/search_index.h"
#include "sim/lessons/play/search_tokens.h"
#include "sim/session/library.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

namespace brokerscope::sim::lesson {
namespace {

const Library& searched_library() {
    static const Library all = load_library(library_folder());
    return all;
}

const SearchIndex& course_index() {
    static const SearchIndex index = index_of(searched_library());
    return index;
}

std::string first_for(std::string_view question) {
    const std::vector<std::string> found = course_index().find(question);
    return found.empty() ? "nothing" : found.front();
}

/// The expected lessons, and the question.
std::vector<std::pair<std::string, std::string>> kept_questions() {
    std::vector<std::pair<std::string, std::string>> all;
    std::ifstream file(source_path("tests/sim/lessons/questions.txt"));
    for (std::string line; std::getline(file, line);)
        if (const std::size_t space = line.find(' '); !line.empty() && !line.starts_with('#'))
            all.emplace_back(line.substr(0, space), line.substr(space + 1));
    return all;
}

TEST(Search, puts_the_right_lesson_first) {
    const auto questions = kept_questions();
    EXPECT_GE(questions.size(), 50U);
    for (const auto& [expected, question] : questions)
        EXPECT_THAT("|" + expected + "|", testing::HasSubstr("|" + first_for(question) + "|"))
            << question;
}

TEST(Search, finds_every_lesson_by_its_title) {
    for (const SearchIndex::Entry& entry : course_index().entries)
        for (const std::string_view language : course_languages) {
            const std::string title = searched_library().find(entry.lesson)->title.in(language);
            EXPECT_EQ(first_for(title), entry.lesson) << title;
        }
}

TEST(Search, the_vocabulary_is_valid_and_covers_the_course) {
    const std::string path = library_folder() + "/search.yaml";
    const auto words = load_search_words(text_of_file(path).value_or(""), path);
    ASSERT_TRUE(words) << words.error().lines().front();
    for (const auto& [id, phrases] : words->lessons)
        EXPECT_NE(searched_library().find(id), nullptr) << id;
    for (const SearchIndex::Entry& entry : course_index().entries)
        EXPECT_TRUE(words->lessons.contains(entry.lesson)) << entry.lesson;
    EXPECT_FALSE(load_search_words("synonyms: [[]]", "f"));
}

TEST(Search, every_lesson_of_the_course_says_which_question_it_answers) {
    for (const SearchIndex::Entry& entry : course_index().entries) {
        const Lesson& lesson = *searched_library().find(entry.lesson);
        EXPECT_TRUE(lesson.question.in("en").ends_with("?")) << lesson.id;
        EXPECT_TRUE(lesson.question.in("zh").ends_with("？")) << lesson.id;
    }
}

TEST(Search, works_without_a_vocabulary) {
    EXPECT_THAT(index_of(searched_library(), {}).find("tombstones"),
                testing::Contains("back-after-four-days"));
}

TEST(Search, an_unfinished_question_shows_the_course_and_nonsense_shows_nothing) {
    EXPECT_EQ(first_for("why is"), "why-a-queue");
    for (const char* nonsense : {"", " …？ ", "xyzzy", "\xff\x80"})
        EXPECT_EQ(first_for(nonsense), "nothing") << nonsense;
}

TEST(Search, reads_inflections_and_typos) {
    EXPECT_THAT(tokens_of("acks=All，会丢?"), testing::ElementsAre("acks", "all", "会", "丢"));
    for (const auto& [one, other] :
         {std::pair("rebalance", "rebalancing"), std::pair("retry", "retries"),
          std::pair("commit", "committed"), std::pair("process", "processes")})
        EXPECT_EQ(stem_of(one), stem_of(other)) << one;
    for (const char* typo : {"ofset", "offsett", "offsat", "offste"})
        EXPECT_TRUE(is_one_typo_apart(typo, "offset")) << typo;
    for (const char* other : {"offset", "onsat", "off", ""})
        EXPECT_FALSE(is_one_typo_apart(other, "offset")) << other;
}

}  // namespace
}  // namespace brokerscope::sim::lesson
