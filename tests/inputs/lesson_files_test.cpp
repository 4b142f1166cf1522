// The `lesson` commands against damaged answer files, awkward text and clashing file names.

#include "tests/inputs/input_files.h"
#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <utility>

namespace brokerscope::test {
namespace {

using testing::HasSubstr;
using testing::Not;

class LessonFiles : public testing::Test {
protected:
    std::string path(const std::string& name) const { return folder_.path() + "/" + name; }
    void write(const std::string& name, const std::string& text) const {
        std::ofstream(path(name), std::ios::binary) << text;
    }
    std::string read(const std::string& name) const {
        std::ifstream in(path(name), std::ios::binary);
        return {std::istreambuf_iterator<char>(in), {}};
    }
    Output run(const std::string& arguments) const {
        return run_brokerscope(arguments, folder_.path());
    }
    /// `text`, a YAML double-quoted string's content, is the title and every caption.
    void write_lesson(const std::string& name, const std::string& id,
                      const std::string& text) const {
        write(name, "scenario: " + id + R"(
title: A scenario
cluster: {brokers: 1, topics: {orders: {}}}
clients: {shop: {producer: {}, send: {topic: orders, count: 1}}}
expect: {acked: 1}
lesson:
  title: ")" + text + "\"\n  takeaway: \"" +
                        text + "\"\n  steps: [{until: end, say: \"" + text + "\"}]\n");
    }

private:
    TemporaryFolder folder_;
};

TEST_F(LessonFiles, marks_escapes_a_students_name) {
    for (const std::string format : {"", "--csv "}) {
        const Output marks = run("lesson marks " + format + input_file("marks-escape.json"));
        EXPECT_EQ(marks.exit, 0) << marks.text;
        EXPECT_THAT(marks.text, HasSubstr("\\u001b[31mAda"));
        EXPECT_THAT(marks.text, Not(HasSubstr("\x1b")));
    }
}

TEST_F(LessonFiles, marks_accepts_a_file_name_that_is_not_utf8) {
    write("Ren\xe9.json", R"({"version": 1, "lessons": {}})");
    for (const std::string format : {"", "--json "}) {
        const Output marks = run(format + "lesson marks Ren*.json");
        EXPECT_EQ(marks.exit, 0) << marks.text;
        EXPECT_THAT(marks.text, Not(HasSubstr("\xe9")));
    }
}

TEST_F(LessonFiles, marks_names_every_bad_file_and_grades_the_others) {
    write("good.json", R"({"version": 1, "name": "Grace", "lessons": {}})");
    write("steps.json", R"({"version": 1, "lessons": {"a\u001b": {"steps": "damaged"}}})");
    std::filesystem::create_directory(path("answers"));
    write("huge.json", std::string(2 << 20, ' '));
    const Output marks = run("lesson marks --csv good.json steps.json answers huge.json " +
                             input_file("marks-damaged.json"));
    EXPECT_EQ(marks.exit, 2);
    EXPECT_THAT(
        marks.lines,
        testing::ElementsAre(
            HasSubstr(R"(steps.json: the answer file is damaged (lesson "a\u001b": "steps")"),
            HasSubstr("answers: cannot be read"), HasSubstr("larger than 1 MiB"),
            HasSubstr("format version 99"), HasSubstr("name,finished"), HasSubstr("Grace,0,0"),
            HasSubstr("answers,,,"), HasSubstr("huge,,,"), HasSubstr("marks-damaged,,,"),
            HasSubstr("steps,,,")));
}

TEST_F(LessonFiles, marks_points_out_a_lab_without_the_students_own_id) {
    const std::string lab = R"("lessons": {"lab-reorder@": {"finished": true, "steps": []}}})";
    write("a.json", R"({"version": 1, )" + lab);
    write("b.json", R"({"version": 1, "student": "b", )" + lab);
    EXPECT_THAT(run("lesson marks a.json b.json").lines,
                testing::ElementsAre(HasSubstr("labs"), HasSubstr("without a student ID"),
                                     HasSubstr("another student ID")));
}

TEST_F(LessonFiles, marks_grades_the_choice_and_not_the_claim) {
    const Output marks =
        run("lesson marks --track class " + input_file("class/wrong-marked-right.json"));
    EXPECT_THAT(marks.text, HasSubstr(" 0 of 48 "));
    EXPECT_THAT(marks.text, HasSubstr("calls right, but your lessons do not: 1"));
}

TEST_F(LessonFiles, marks_flags_the_answers_to_a_lesson_that_it_does_not_have) {
    write("a.json", R"({"version": 1, "lessons": {"other": {"finished": false, "step": 0,
                        "steps": [{"told": true, "chosen": [0], "right": true}]}}})");
    EXPECT_THAT(run("lesson marks a.json").text,
                testing::AllOf(HasSubstr(" 1 of "), HasSubstr("give --course to check: other"),
                               HasSubstr("could not be checked: 1")));
    EXPECT_THAT(run("lesson marks --track class a.json").text, HasSubstr(" 0 of 20 "));
}

TEST_F(LessonFiles, marks_rejects_a_duration_that_no_screen_offers) {
    EXPECT_THAT(run("lesson marks " + input_file("class/quorum-without-controllers.json")).text,
                HasSubstr(" 0 of 10"));
}

TEST_F(LessonFiles, marks_takes_an_id_as_an_input_method_types_it) {
    const Output marks =
        run("lesson marks --csv --student 20231234 " + input_file("class/full-width-id.json"));
    EXPECT_THAT(marks.text, testing::StartsWith("\xEF\xBB\xBFname,"));
    EXPECT_THAT(marks.text, testing::Not(HasSubstr("another student ID")));
}

TEST_F(LessonFiles, marks_tells_a_student_who_submits_two_files) {
    write("a.json", R"({"version": 1, "lessons": {}})");
    EXPECT_EQ(run("lesson marks --gradescope results.json a.json a.json").exit, 2);
    EXPECT_THAT(read("results.json"), HasSubstr("Submit only one answer file"));
}

TEST_F(LessonFiles, marks_lists_missing_and_unknown_students_of_any_roster) {
    write("a.json", R"({"version": 1, "name": "Ada", "student": "007", "lessons": {}})");
    write("c.json", R"({"version": 1, "name": "Cy", "student": "s9", "lessons": {}})");
    for (const auto& [roster, missing] : std::initializer_list<std::pair<const char*, const char*>>{
             {"\xEF\xBB\xBFName,ID\r\nAda,7\r\n\"Bob, \"\"B\"\"\",s2\r\n,\r\n", "Bob, \"B\""},
             {"sep=;\nID;First Name;Last Name;SIS User ID\n1;Ada;L;007\n2;Bob;B;s2\n", "Bob B"},
             {"姓名\t学号\n阿达\t００７\n鲍勃\ts2", "鲍勃"},
             {"\xD1\xA7\xBA\xC5\n007\ns2\n", "s2"},
             {"Class list, term 2\n\nName;ID\nAda;7\nBob;s2\n", "Bob"},
             {"Course ID,CS-101\nStudent,\nName,ID\nPoints possible,\nBob,s2\nAda,7\n", "Bob"},
             {"OrgDefinedId,Name\n#007,Ada\n#s2,Bob\n", "Bob"},
             {"ID,Name\n=\"007\",Ada\n,Bob\n", "Bob"},
             {"s2\n007\n", "s2"}}) {
        write("roster.csv", roster);
        const Output marks = run("lesson marks --roster roster.csv a.json c.json");
        EXPECT_EQ(marks.exit, 0) << marks.text;
        EXPECT_THAT(marks.lines,
                    testing::UnorderedElementsAre(
                        HasSubstr("labs"), testing::EndsWith("0 of 10"),
                        testing::AllOf(testing::StartsWith(missing), HasSubstr("MISSING")),
                        HasSubstr("s9 is not on the roster")))
            << roster;
    }
    write("roster.csv", "Ada,Lovelace\n");
    const Output bad = run("lesson marks --roster roster.csv a.json");
    EXPECT_EQ(bad.exit, 2);
    EXPECT_THAT(bad.text, HasSubstr("roster.csv: no column has the students' IDs"));
}

TEST_F(LessonFiles, a_lesson_whose_run_misses_its_expectation_is_rejected) {
    const Output tested = run("lesson test --seeds 0 " + input_file("class/wrong-key.yaml"));
    EXPECT_EQ(tested.exit, 1);
    EXPECT_THAT(tested.text, HasSubstr("failed expected >= 1, found 0"));
    EXPECT_THAT(tested.text, HasSubstr("affected nothing"));
}

TEST_F(LessonFiles, marks_counts_nothing_that_a_file_only_claims) {
    EXPECT_THAT(run("lesson marks --csv " + input_file("edited-answers.json")).text,
                HasSubstr("\nStudent,1,0,0,0,0,"));
    const std::string lessons = R"(, "lessons": {
        "gone": {"steps": [{"told": true, "chosen": [0], "right": true}]},
        "why-a-queue": {"steps": [{"attempts": 1, "reached": true}]}}})";
    write("old.json", R"({"version": 1)" + lessons);
    write("new.json", R"({"version": 2)" + lessons);
    const Output marks = run("lesson marks --csv old.json new.json");
    EXPECT_THAT(marks.text, HasSubstr("\nold,0,1,1,0,1,"));
    EXPECT_THAT(marks.text, testing::EndsWith(",2\n")) << "the column unchecked";
    EXPECT_THAT(marks.text, HasSubstr("\nnew,0,0,0,0,0,"));
}

TEST_F(LessonFiles, marks_reads_a_file_from_the_first_release) {
    const Output marks =
        run("lesson marks --csv " + source_path("tests/compat/f6cb8ed/progress.json"));
    EXPECT_EQ(marks.exit, 0) << marks.text;
    EXPECT_THAT(marks.text, HasSubstr("progress,5,"));
}

TEST_F(LessonFiles, a_lessons_text_cannot_control_the_terminal) {
    // Long enough that `lesson test` quotes the caption.
    write_lesson("mine.yaml", "mine", R"(\e[31mred\nforged )" + std::string(140, 'x'));
    for (const std::string command :
         {"list --course mine.yaml", "show mine.yaml", "test --seeds 0 mine.yaml"}) {
        const Output output = run("lesson " + command);
        EXPECT_THAT(output.text, HasSubstr("\\u001b[31mred")) << command;
        EXPECT_THAT(output.text, Not(HasSubstr("\x1b"))) << command;
        EXPECT_THAT(output.text, Not(HasSubstr("\nforged"))) << command;
    }
    const Output handout = run("lesson show --handout mine.yaml");
    EXPECT_EQ(handout.exit, 0) << handout.text;
    EXPECT_THAT(handout.text, Not(HasSubstr("\x1b")));
}

TEST_F(LessonFiles, a_title_cannot_end_the_script_of_a_page) {
    write_lesson("mine.yaml", "mine", "<!--<script>");
    ASSERT_EQ(run("lesson site --recorded pages mine.yaml").exit, 0);
    for (const std::string page : {"pages/index.html", "pages/mine.html"})
        EXPECT_FALSE(read(page).contains("<!--<script")) << page;
}

TEST_F(LessonFiles, paths_that_are_not_utf8_give_valid_pages_and_json) {
    write_lesson("caf\xe9.yaml", "mine", "Text");
    for (const auto& [command, exit] : {std::pair{"site --recorded 'caf\xe9' caf*.yaml", 0},
                                        std::pair{"test --seeds 0 caf*.yaml", 1}}) {
        const Output output = run(std::string("--json lesson ") + command);
        EXPECT_EQ(output.exit, exit) << output.text;
        EXPECT_THAT(output.text, Not(HasSubstr("\xe9")));
    }
    EXPECT_TRUE(read("caf\xe9/mine.html").contains("--lesson 'caf\\xe9.yaml'"));
}

TEST_F(LessonFiles, no_output_overwrites_the_lesson_file) {
    write_lesson("mine.yaml", "mine", "Text");
    const std::string lesson = read("mine.yaml");
    std::filesystem::create_symlink("mine.yaml", path("mine.html"));
    std::filesystem::create_symlink("mine.yaml", path("mine-1.svg"));
    for (const std::string command : {"site . mine.yaml", "show --handout mine.yaml"}) {
        const Output output = run("lesson " + command);
        EXPECT_EQ(output.exit, 2) << command;
        EXPECT_THAT(output.text, HasSubstr("exists, and is not"));
        EXPECT_TRUE(read("mine.yaml") == lesson) << command;
    }
    EXPECT_FALSE(std::filesystem::exists(path("index.html"))) << "it would link to a missing page";
}

TEST_F(LessonFiles, the_home_page_does_not_overwrite_a_lesson_named_index) {
    write_lesson("index.yaml", "index", "Text");
    ASSERT_EQ(run("lesson site --recorded pages index.yaml").exit, 0);
    EXPECT_TRUE(std::filesystem::exists(path("pages/index.en.html")));
    EXPECT_TRUE(read("pages/index.html").contains("index.en.html"));
}

TEST_F(LessonFiles, new_keeps_a_dangling_link_and_accepts_any_file_name) {
    std::filesystem::create_symlink("missing", path("link.yaml"));
    EXPECT_EQ(run("lesson new link.yaml").exit, 2);
    EXPECT_TRUE(std::filesystem::is_symlink(path("link.yaml")));

    ASSERT_EQ(run("lesson new 'ID\ntwo.yaml'").exit, 0);
    EXPECT_THAT(read("ID\ntwo.yaml"), HasSubstr("lesson test ID\\ntwo.yaml"));
    EXPECT_EQ(run("lesson show ID*.yaml").exit, 0);
}

TEST_F(LessonFiles, a_course_folder_may_contain_a_folder_named_like_a_lesson) {
    std::filesystem::create_directories(path("course/old.yaml"));
    write_lesson("course/mine.yaml", "mine", "Text");
    const Output list = run("lesson list --course course");
    EXPECT_EQ(list.exit, 0) << list.text;
}

}  // namespace
}  // namespace brokerscope::test
