// No recording is lost, and none that is partial passes for a whole one.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::HasSubstr;

class Recordings : public CommandFolder {
protected:
    /// Runs `script` while the server `$S` records to r.trace and prints to the file `log`.
    Output while_recording(const std::string& script, const std::string& limits = ":") const {
        return shell(
            "rm -f ready; (" + limits +
            "; exec brokerscope -q serve a.yaml --for 60s --control c --ready-file ready --trace "
            "r.trace 2>log) & S=$!; while kill -0 $S && ! test -e ready; do sleep 0.02; done; " +
            script + "; wait $S");
    }
    void expect_of_every_reader(const std::string& file, int exit, const std::string& text) const {
        for (const std::string command :
             {"replay ", "-q --json replay ", "explain ", "trace ", "export --to jsonl ",
              "export --to svg ", "export --to html ", "export --out o.pcap --to pcap ",
              "export --out o.db --to sqlite "}) {
            const Output output = run(command + file + " >/dev/null");
            EXPECT_EQ(output.exit, exit) << command << output.text;
            EXPECT_THAT(output.text, HasSubstr(text)) << command;
        }
    }

    const std::string killed_ = source_path("tests/compat/9b65f67/recordings/killed.journal.trace");
};

TEST_F(Recordings, a_damaged_or_truncated_journal_fails_with_its_offset) {
    expect_of_every_reader(input_file("whole/damaged-journal.trace"), 1, "damaged at byte ");
    ASSERT_EQ(shell("head -c -1 " + killed_ + " > 'cut off'").exit, 0);
    expect_of_every_reader("'cut off'", 1, "a block is truncated");
    const Output repaired = shell(
        "brokerscope replay 'cut off' 2>&1 | grep -o 'head -c.*' | sh; brokerscope replay "
        "part.trace");
    EXPECT_EQ(repaired.exit, 0) << repaired.text;
}

TEST_F(Recordings, the_journal_of_a_killed_server_says_that_it_is_incomplete) {
    expect_of_every_reader(killed_, 0, "the recording is incomplete");
    EXPECT_THAT(run("--json replay " + killed_).text, HasSubstr(R"("whole":false)"));
}

TEST_F(Recordings, a_server_that_does_not_start_changes_no_file) {
    const std::string old = write_old("run a.yaml --trace old");
    for (const std::string file : {"old", "new.trace"})
        EXPECT_EQ(run("serve --ready-file missing/ready --trace " + file).exit, 1);
    EXPECT_EQ(read("old"), old);
    EXPECT_THAT(shell("ls").lines, testing::ElementsAre("a.yaml", "old"));
}

TEST_F(Recordings, only_a_complete_recording_replaces_an_earlier_one) {
    const std::string killed =
        R"(brokerscope control c '{"write": "orders", "records": [{"value": "a"}]}'; kill -9 $S)";
    while_recording(killed);
    const std::string first = read("r.trace");
    while_recording(killed);
    while_recording(killed);
    EXPECT_TRUE(read("r.trace") == first);
    EXPECT_THAT(run("replay r.trace").text, HasSubstr("Its run is in r.trace.journal"));
    EXPECT_EQ(run("replay r.trace.journal.2").exit, 0);

    while_recording("kill $S");
    EXPECT_THAT(run("--json replay r.trace").text, HasSubstr(R"("whole":true)"));
    EXPECT_THAT(shell("ls r.*").lines,
                testing::ElementsAre("r.trace", "r.trace.journal", "r.trace.journal.2"));
}

TEST_F(Recordings, a_write_error_is_reported_while_the_server_runs) {
    write("large", std::string(100'000, 'x'));
    const Output output = while_recording(
        R"(kcat -P -t orders -b $(cut -d'"' -f4 ready) large; cat log; kill $S)", "ulimit -f 64");
    EXPECT_THAT(output.text, HasSubstr("r.trace: cannot write: File too large"));
    EXPECT_EQ(output.exit, 1);
    expect_of_every_reader("r.trace", 1, "damaged at byte ");
}

}  // namespace
}  // namespace brokerscope::test
