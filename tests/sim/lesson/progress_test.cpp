// The file of what a person has done, across versions.

#include "sim/lesson/play/progress.h"
#include "sim/lesson/play/marks.h"

#include <gmock/gmock.h>

#include <fstream>
#include <iterator>
#include <string>

namespace brokerscope::sim::lesson {
namespace {

using testing::HasSubstr;
using testing::Not;

TEST(ProgressFile, of_the_first_version_comes_back_whole) {
    std::ifstream in(std::string(BROKERSCOPE_SOURCE_DIR) + "/tests/compat/f6cb8ed/progress.json");
    const std::string text((std::istreambuf_iterator<char>(in)), std::istreambuf_iterator<char>());
    const auto progress = Progress::from_json(text);
    ASSERT_TRUE(progress.has_value()) << progress.error();
    EXPECT_EQ(progress->to_json(), text);
    EXPECT_TRUE(progress->finished("crash-before-commit"));
    EXPECT_FALSE(progress->finished("from-outside"));
    Progress without_file = *progress;
    without_file.file.clear();
    EXPECT_EQ(without_file.to_json(), text) << "everything in it is known";
}

constexpr std::string_view newer = R"({"version": 2, "name": "Ann", "lessons": {
    "a": {"finished": true, "step": 0, "seconds": 90, "steps": [
        {"told": true, "chosen": [1], "right": true, "doubt": "some"},
        {"told": true, "number": 3, "right": false, "doubt": "much"}]},
    "b": {"finished": false, "step": 1, "steps": []}}})";

TEST(ProgressFile, what_a_newer_product_noted_is_written_back) {
    auto progress = Progress::from_json(newer);
    ASSERT_TRUE(progress.has_value()) << progress.error();
    progress->lessons["b"].finished = true;
    progress->lessons["a"].steps[1].right = true;
    const std::string written = progress->to_json();
    for (const char* kept :
         {R"("version": 2)", R"("name": "Ann")", R"("seconds": 90)", R"("some")"})
        EXPECT_THAT(written, HasSubstr(kept));
    EXPECT_THAT(written, Not(HasSubstr("much"))) << "it was said of another answer";
    EXPECT_EQ(Progress::from_json(written)->to_json(), written);
    progress->lessons.erase("a");
    EXPECT_THAT(progress->to_json(), Not(HasSubstr("seconds")));
}

TEST(Marks, are_one_line_a_student) {
    const auto answers = Progress::from_json(
        R"({"version": 1, "name": "Ada, the =1st", "lessons": {"one": {"finished": true, "steps": [
            {"told": true, "right": true, "chosen": [1]}, {"told": true, "right": false, "hints": 2},
            {"told": true, "attempts": 1, "reached": true}]}}})");
    ASSERT_TRUE(answers);
    const Mark mark = mark_of(*answers, "folder/x.json");
    EXPECT_EQ(marks_csv({mark}),
              "name,finished,answered,right,hints,challenges\n\"Ada, the =1st\",1,2,1,2,1\n");
    EXPECT_EQ(mark_of({}, "folder/Grace.json").name, "Grace");
    EXPECT_EQ(csv_field("=1+1"), "'=1+1") << "a spreadsheet would compute it";
    const auto again = Progress::from_json(answers->to_json());
    ASSERT_TRUE(again);
    EXPECT_EQ(again->name, answers->name);
}

TEST(ProgressFile, strange_content_does_no_harm) {
    for (const char* text :
         {R"({"version": 1, "lessons": 3})", R"({"version": 1, "lessons": {"a": 4}})",
          R"({"version": 1, "lessons": {"a": {"steps": [1, {"told": 7}]}}})"}) {
        auto progress = Progress::from_json(text);
        ASSERT_TRUE(progress.has_value());
        progress->lessons["a"].steps.resize(2);
        EXPECT_TRUE(Progress::from_json(progress->to_json()).has_value());
    }
}

}  // namespace
}  // namespace brokerscope::sim::lesson
