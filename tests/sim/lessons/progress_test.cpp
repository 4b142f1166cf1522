// The file of what a person has done, across versions.

#include "sim/lessons/play/progress.h"
#include "sim/lessons/model/written_text.h"
#include "sim/lessons/play/marks.h"
#include "sim/lessons/play/progress_file.h"
#include "sim/tell/report/csv_field.h"
#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>

#include <array>
#include <fstream>
#include <iterator>
#include <string>

namespace brokerscope::sim::lesson {
namespace {

using testing::HasSubstr;
using testing::Not;

TEST(ProgressFile, of_the_first_version_comes_back_whole) {
    std::ifstream in(source_path("tests/compat/f6cb8ed/progress.json"));
    std::string text((std::istreambuf_iterator<char>(in)), std::istreambuf_iterator<char>());
    const auto progress = Progress::from_json(text);
    ASSERT_TRUE(progress.has_value()) << progress.error();
    text.at(text.find('1')) = '2';  // the version
    // Version 2 would have the moves of a solved challenge, so it says where they are missing.
    const std::string mark = ",\n          \"lacks_moves\": true";
    std::string written = progress->to_json();
    while (written.contains(mark)) written.erase(written.find(mark), mark.size());
    EXPECT_EQ(written, text);
    EXPECT_TRUE(progress->finished("crash-before-commit"));
    EXPECT_FALSE(progress->finished("from-outside"));
    Progress without_file = *progress;
    without_file.file.clear();
    EXPECT_EQ(without_file.to_json(), progress->to_json()) << "everything in it is known";
}

constexpr std::string_view newer = R"({"version": 3, "name": "Ann", "lessons": {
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
         {R"("version": 3)", R"("name": "Ann")", R"("seconds": 90)", R"("some")"})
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
    EXPECT_EQ(
        marks_csv({mark}),
        "name,finished,answered,right,hints,challenges,revealed,labs,student,problem,questions,"
        "unchecked\n"
        "\"Ada, the =1st\",1,2,1,2,1,0,0,,,0,0\n");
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

constexpr std::array damaged_files{
    R"({"version": 1, "lessons": {"a": {"steps": [{"told": tr)",
    R"({"version": "one", "lessons": {}})",
    R"({"version": 1})",
    R"({"version": 1, "name": 7, "lessons": {}})",
    R"({"version": 1, "lessons": {"a": 4}})",
    R"({"version": 1, "lessons": {"a": {"steps": "damaged"}}})",
    R"({"version": 1, "lessons": {"a": {"steps": [null]}}})",
    R"({"version": 1, "lessons": {"a": {"steps": [{"right": "yes"}]}}})",
    R"({"version": 1, "lessons": {"a": {"steps": [{"hints": -1}]}}})",
    R"({"version": 1, "lessons": {"a": {"steps": [{"chosen": ["B"]}]}}})",
    R"({"version": 3, "lessons": [{"id": "a"}]})"};

TEST(Marks, are_not_computed_from_a_damaged_or_newer_file) {
    for (const char* text : damaged_files) EXPECT_FALSE(read_answers(text).has_value()) << text;
    EXPECT_FALSE(read_answers(newer).has_value());
    const std::string deep = std::string(200'000, '[') + std::string(200'000, ']');
    EXPECT_FALSE(read_answers(R"({"a": )" + deep + R"(, "version": 1, "lessons": {}})"));
    EXPECT_TRUE(read_answers(
        R"({"version": 1, "lessons": {"a": {"steps": [{"number": 2.5, "doubt": "some"}]}}})"));
}

TEST(ProgressFile, that_cannot_be_read_in_full_is_backed_up_once) {
    const test::TemporaryFolder folder;
    const std::string path = folder.path() + "/progress.json";
    const auto backup = [&](int number) {
        return text_of_file(path + "." + std::to_string(number) + ".bak");
    };
    EXPECT_TRUE(back_up_unreadable_progress(path)) << "there is no file yet";
    int backups = 0;
    for (const char* text : damaged_files) {
        std::ofstream(path) << text;
        const Progress progress = Progress::from_json(text).value_or(Progress{});
        for (int save = 0; save < 2; ++save) {
            ASSERT_TRUE(back_up_unreadable_progress(path));
            std::ofstream(path) << progress.to_json();
        }
        EXPECT_EQ(backup(++backups), text);
        EXPECT_EQ(backup(backups + 1), std::nullopt) << text;
    }
    std::ofstream(path) << newer;
    EXPECT_TRUE(back_up_unreadable_progress(path));
    EXPECT_EQ(text_of_file(path), newer) << "its extra keys are written back";
}

TEST(ProgressFile, is_valid_json_for_any_name) {
    const Progress progress{.lessons = {}, .name = "Ren\xe9", .file = {}};
    EXPECT_TRUE(read_answers(progress.to_json()).has_value());
}

TEST(Marks, line_up_when_a_name_has_ideographs_or_accents) {
    const std::vector<Mark> marks{{.name = "王小明", .is_graded = false},
                                  {.name = "Zoe\u0308", .is_graded = false}};
    EXPECT_THAT(marks_table(marks, "en"),
                testing::HasSubstr("王小明  NOT GRADED\nZoe\u0308     NOT GRADED\n"));
}

}  // namespace
}  // namespace brokerscope::sim::lesson
