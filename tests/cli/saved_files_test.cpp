// Files as people save and name them, and mistakes as they make them: what the command answers.

#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace brokerscope::test {
namespace {

namespace fs = std::filesystem;

/// A folder with the files of tests/cli/saved.
class SavedFiles : public ::testing::Test {
protected:
    SavedFiles() { fs::copy(source_path("tests/cli/saved"), folder_.path()); }

    Output run(const std::string& arguments) { return run_brokerscope(arguments, folder_.path()); }
    /// It prints this one line and exits with `exit`.
    void says(const std::string& arguments, int exit, const std::string& line) {
        const Output output = run(arguments);
        EXPECT_EQ(output.exit, exit) << arguments;
        EXPECT_EQ(output.text.substr(0, line.size()), line) << arguments;
        EXPECT_EQ(output.lines.size(), 1u) << arguments << ": " << output.text;
    }
    TemporaryFolder folder_;
};

TEST_F(SavedFiles, run_under_any_name_and_from_standard_input) {
    const Output good = run("run good.yml --json");
    EXPECT_EQ(good.exit, 0) << good.text;
    for (const char* name : {"good.json", "GOOD.YAML", "订单.txt", "a b", "plain"}) {
        fs::copy_file(folder_.path() + "/good.yml", folder_.path() + "/" + name);
        EXPECT_EQ(run("run '" + std::string(name) + "' --json").text, good.text) << name;
    }
    EXPECT_EQ(run("run - --json < good.yml").text, good.text);
    EXPECT_EQ(run("run - --all-variants < good.yml").exit, 0);
    EXPECT_EQ(run("run utf16.yaml").exit, 0) << run("run utf16.yaml").text;
    says("run gone.yaml", 2, "brokerscope: gone.yaml: there is no such file");
    says("run ./", 2, "brokerscope: ./: this is a directory, not a scenario file");
}

TEST_F(SavedFiles, name_the_cause_of_a_mistake) {
    says("run tab.yaml", 2, "tab.yaml:5:1: invalid YAML: indent with spaces, not tabs");
    says("run no-quotes.yaml", 2,
         "no-quotes.yaml:5:117: invalid YAML: did not find expected ',' or '}'; a value with \"{\" "
         "here needs quotes");
    says("run kill.yaml", 2,
         "kill.yaml:7:19: there is no action \"kill\", did you mean \"crash\"? The actions are");
    says("run good.yml --set clients.shp.send.count=3", 2,
         "--set clients.shp.send.count:1:1: there is no client \"shp\", did you mean \"shop\"?");
    for (const char* seed : {"-1", "99999999999999999999999", "1.5", "x"})
        EXPECT_EQ(run(std::string("run good.yml --seed=") + seed).exit, 2) << seed;
    EXPECT_EQ(run("run good.yml --seed 18446744073709551615").exit, 0);
}

TEST_F(SavedFiles, too_large_a_story_is_refused_at_once) {
    says(
        "run good.yml --set clients.shop.send.count=1000000000 "
        "--set clients.shop.send.every=0s",
        2, "good.yml:5:65: the run would send 1000000000 records, but the limit is 100000000");
}

TEST_F(SavedFiles, what_is_not_in_a_run_is_said_and_not_left_empty) {
    says("trace good.yml --node shpo", 2,
         "brokerscope: the run has no node \"shpo\", did you mean \"shop\"?");
    const std::string none = "brokerscope: the run has no record shop/99; it has shop/1 to shop/5";
    says("trace good.yml --record shop/99", 2, none);
    says("export good.yml --to dot --record shop/99", 2, none);
    EXPECT_EQ(run("export good.yml --to dot --record shop/5").exit, 0);
    EXPECT_EQ(run("trace good.yml --node world").exit, 0);
}

TEST_F(SavedFiles, show_as_json_is_a_scenario_that_runs_the_same) {
    ASSERT_EQ(run("show good.yml --json > shown.json").exit, 0);
    EXPECT_EQ(run("run shown.json --json").text, run("run good.yml --json").text);
    says("export good.yml --to svg --json", 2, "brokerscope: export has no --json");
}

TEST_F(SavedFiles, dump_reads_all_that_lies_in_a_log_directory) {
    says("dump partition.metadata", 0, "version=0 topic_id=KaI4lIE9Pa1wgFTzON3mzQ");
    ASSERT_EQ(run("disk good.yml --node broker-1 --at 1s --out image").exit, 0);
    const Output whole = run("dump image");
    EXPECT_EQ(whole.exit, 0) << whole.text.substr(0, 2000);
    EXPECT_NE(whole.text.find("==> image/orders-0/00000000000000000000.log <==\n"),
              std::string::npos);
    ASSERT_EQ(run_shell("printf x >> image/orders-0/00000000000000000000.log", folder_.path()).exit,
              0);
    const Output damaged = run("dump image");
    EXPECT_EQ(damaged.exit, 1);
    EXPECT_NE(damaged.text.find("image/orders-0/00000000000000000000.log: damaged at "),
              std::string::npos);
    fs::create_directory(folder_.path() + "/empty");
    says("dump empty", 2, "brokerscope: empty: there is no file in this folder");
}

}  // namespace
}  // namespace brokerscope::test
