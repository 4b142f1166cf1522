// The command line as a person meets it: exit codes, messages, bad input, output that cannot be
// written.

#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace brokerscope::test {
namespace {

constexpr const char* mine = R"(scenario: mine
title: Mine
cluster: {brokers: 1, topics: {t: {partitions: 1}}}
clients: {shop: {send: {topic: t, count: 1}}}
expect: {acked: 1}
)";

class CommandLine : public ::testing::Test {
protected:
    Output run(const std::string& arguments) { return run_brokerscope(arguments, folder_.path()); }
    void write(const std::string& name, const std::string& content) {
        std::ofstream(folder_.path() + "/" + name, std::ios::binary) << content;
    }
    TemporaryFolder folder_;
};

TEST_F(CommandLine, says_what_is_wrong_with_a_call_and_exits_with_2) {
    EXPECT_EQ(run("").exit, 2);
    EXPECT_EQ(run("run").exit, 2);
    EXPECT_EQ(run("run dup-lost-response --no-such-option").exit, 2);
    const Output unknown = run("rnu dup-lost-response");
    EXPECT_EQ(unknown.exit, 2);
    EXPECT_NE(unknown.text.find("did you mean \"run\"?"), std::string::npos) << unknown.text;
    const Output scenario = run("run dup-lost-respnse");
    EXPECT_EQ(scenario.exit, 2);
    EXPECT_NE(scenario.text.find("did you mean \"dup-lost-response\"?"), std::string::npos);
    EXPECT_EQ(run("run dup-lost-response --variant nobody").exit, 2);
    EXPECT_EQ(run("run dup-lost-response --set nonsense").exit, 2);
    EXPECT_EQ(run("run dup-lost-response --until soon").exit, 2);
    EXPECT_EQ(run("trace dup-lost-response --kind hw.advances").exit, 2);
    EXPECT_EQ(run("--help").exit, 0);
}

TEST_F(CommandLine, compares_a_run_with_its_variants_and_with_changes) {
    const std::string batches = source_path("docs/examples/batches.yaml");
    const Output table = run("run " + batches + " --compare no-linger --compare cluster.cpu=none");
    EXPECT_EQ(table.exit, 0) << table.text;
    EXPECT_NE(table.text.find("story  no-linger"), std::string::npos) << table.text;
    EXPECT_NE(table.text.find("cpu=none"), std::string::npos) << table.text;
    EXPECT_EQ(run("run " + batches + " --all-variants --compare story --json -q").exit, 0);

    const Output unknown = run("run " + batches + " --compare no-lingr");
    EXPECT_EQ(unknown.exit, 2);
    EXPECT_NE(unknown.text.find("did you mean \"no-linger\"?"), std::string::npos) << unknown.text;
    EXPECT_EQ(run("run " + batches + " --compare cluster.disc=hdd").exit, 2);
    EXPECT_EQ(run("run " + batches + " --compare story").exit, 2) << "it is the run itself";
}

TEST_F(CommandLine, exports_a_run_as_a_database_with_its_figures) {
    EXPECT_EQ(run("export dup-lost-response --to sqlite --out lost.db").exit, 0);
    const Output rows = run_shell(
        "sqlite3 lost.db \"SELECT count(*) FROM events WHERE kind = 'batch.retried'; SELECT value "
        "FROM figures WHERE node = 'shop' AND name = 'acked' ORDER BY time_ns DESC LIMIT 1\"",
        folder_.path());
    EXPECT_EQ(rows.text, "1\n5\n");
}

TEST_F(CommandLine, gui_is_the_program_beside_it_with_the_same_words) {
    const std::string beside = folder_.path() + "/brokerscope";
    std::filesystem::copy_file(build_path("bin/brokerscope"), beside);
    const Output none = run_shell(beside + " gui dup-lost-response", folder_.path());
    EXPECT_EQ(none.exit, 2);
    EXPECT_NE(none.text.find(beside + "-gui is missing"), std::string::npos) << none.text;
    EXPECT_NE(none.text.find("Install the brokerscope-gui package"), std::string::npos);
    write("brokerscope-gui", "#!/bin/sh\necho \"window: $*\"\nexit 7\n");
    std::filesystem::permissions(folder_.path() + "/brokerscope-gui",
                                 std::filesystem::perms::owner_all);
    const Output window = run_shell(beside + " gui x --at '#12' --help", folder_.path());
    EXPECT_EQ(window.exit, 7);
    EXPECT_EQ(window.text, "window: x --at #12 --help\n");
    EXPECT_EQ(run_shell(beside + " --lang zh gui x", folder_.path()).text, "window: --lang zh x\n");
}

TEST_F(CommandLine, without_a_library_it_names_the_folder_and_what_helps) {
    const auto refuses = [&](const std::string& program, const std::string& arguments,
                             const std::string& words) {
        const Output output = run_shell(program + " " + arguments, folder_.path());
        EXPECT_EQ(output.exit, 2) << arguments << ": " << output.text;
        EXPECT_NE(output.text.find(words), std::string::npos) << arguments << ": " << output.text;
        EXPECT_EQ(output.lines.size(), 1u) << output.text;
    };
    const std::string program = build_path("bin/brokerscope");
    std::filesystem::create_directory(folder_.path() + "/empty");
    for (const char* folder : {"/none", "empty"}) {
        const std::string named = std::string("BROKERSCOPE_SCENARIOS=") + folder + " " + program;
        for (const char* arguments :
             {"list", "list --group dup", "run dup-lost-response", "explain dup-lost-response",
              "lesson list", "lesson test", "lesson show life-of-a-record", "--json list"})
            refuses(named, arguments, std::string("no scenario in ") + folder);
        if (std::filesystem::exists(program + "-gui"))
            refuses(named, "gui", std::string("no scenario in ") + folder);
    }
    write("mine.yaml", mine);
    EXPECT_EQ(
        run_shell("BROKERSCOPE_SCENARIOS=/none " + program + " run mine.yaml", folder_.path()).exit,
        0);
    std::filesystem::create_directories(folder_.path() + "/empty/group");
    std::filesystem::rename(folder_.path() + "/mine.yaml",
                            folder_.path() + "/empty/group/mine.yaml");
    refuses("BROKERSCOPE_SCENARIOS=empty " + program, "lesson test", "no lesson in empty");
}

TEST_F(CommandLine, the_library_beside_the_program_goes_before_the_checkout) {
    const std::string scenarios = folder_.path() + "/share/brokerscope/scenarios/group";
    std::filesystem::create_directories(scenarios);
    std::filesystem::create_directory(folder_.path() + "/bin");
    std::filesystem::copy_file(build_path("bin/brokerscope"), folder_.path() + "/bin/brokerscope");
    const Output before = run_shell("bin/brokerscope list", folder_.path());
    EXPECT_NE(before.text.find("dup-lost-response"), std::string::npos) << before.text;
    std::ofstream(scenarios + "/mine.yaml") << mine;
    const Output after = run_shell("bin/brokerscope list", folder_.path());
    EXPECT_NE(after.text.find("mine "), std::string::npos) << after.text;
    EXPECT_EQ(after.text.find("dup-lost-response"), std::string::npos) << after.text;
}

TEST_F(CommandLine, two_files_with_one_lesson_are_told_apart) {
    ASSERT_EQ(run("lesson new first.yaml").exit, 0);
    std::filesystem::copy_file(folder_.path() + "/first.yaml", folder_.path() + "/second.yaml");
    for (const std::string command : {"lesson test", "lesson site pages"}) {
        const Output output = run(command + " first.yaml second.yaml");
        EXPECT_EQ(output.exit, 2);
        EXPECT_EQ(output.text,
                  "second.yaml: lesson \"first\" is also defined in first.yaml. Give one of them a "
                  "different id.\n");
    }
}

TEST_F(CommandLine, a_file_of_another_ending_is_a_scenario_too) {
    write("mine.yml", mine);
    EXPECT_EQ(run("run mine.yml").exit, 0) << run("run mine.yml").text;
    const Output none = run("list --group dupp");
    EXPECT_EQ(none.exit, 2);
    EXPECT_NE(none.text.find("there is no group \"dupp\""), std::string::npos) << none.text;
}

TEST_F(CommandLine, a_scenario_that_is_no_scenario_is_refused_with_places) {
    const std::pair<const char*, std::string> files[] = {
        {"empty.yaml", ""},
        {"binary.yaml", std::string("\x00\x01\xff\xfe\x80garbage", 12)},
        {"latin1.yaml", "scenario: x\ntitle: caf\xe9\n"},
        {"twice.yaml", "scenario: x\nscenario: y\n"},
        {"bomb.yaml",
         "a: &a [x,x,x,x,x,x,x,x]\nb: &b [*a,*a,*a,*a,*a,*a,*a,*a]\n"
         "c: &c [*b,*b,*b,*b,*b,*b,*b,*b]\nd: &d [*c,*c,*c,*c,*c,*c,*c,*c]\n"
         "e: &e [*d,*d,*d,*d,*d,*d,*d,*d]\nf: &f [*e,*e,*e,*e,*e,*e,*e,*e]\n"
         "g: &g [*f,*f,*f,*f,*f,*f,*f,*f]\nh: &h [*g,*g,*g,*g,*g,*g,*g,*g]\n"},
        {"deep.yaml", std::string(5000, '[')},
        {"huge.yaml", std::string(2 << 20, '#')},
    };
    for (const auto& [name, content] : files) {
        write(name, content);
        const Output output = run(std::string("run ") + name);
        EXPECT_EQ(output.exit, 2) << name << ": " << output.text;
        EXPECT_TRUE(output.text.starts_with(std::string(name) + ":")) << output.text;
    }
    EXPECT_EQ(run("run no-such-file.yaml").exit, 2);
}

TEST_F(CommandLine, a_run_that_needs_more_memory_than_there_is_never_begins) {
    write("large.yaml", R"yaml(scenario: large
title: More than any machine has
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients:
  shop: {producer: {}, send: {topic: orders, count: 100000000, size: 100MiB}}
expect: {}
)yaml");
    for (const char* command : {"run large.yaml", "trace large.yaml"}) {
        const Output output = run(command);
        EXPECT_EQ(output.exit, 2) << output.text;
        EXPECT_NE(output.text.find("the records need at least 976563"), std::string::npos)
            << output.text;
    }
}

TEST_F(CommandLine, output_that_cannot_be_written_is_noticed) {
    const Output full = run("run dup-lost-response > /dev/full");
    EXPECT_EQ(full.exit, 1);
    EXPECT_NE(full.text.find("could not be written"), std::string::npos) << full.text;
    EXPECT_EQ(run("run dup-lost-response -q --trace /dev/full").exit, 1);
    EXPECT_EQ(run("export dup-lost-response --to pcap --out /dev/full").exit, 1);
    EXPECT_EQ(run("export dup-lost-response --to jsonl --out /no/such/folder/x").exit, 1);
}

TEST_F(CommandLine, a_file_is_written_whole_or_not_at_all) {
    const std::string program = build_path("bin/brokerscope");
    for (const char* arguments : {" export dup-lost-response --to pcap --out lost.pcap",
                                  " run dup-lost-response -q --trace lost.pcap"}) {
        const std::string before =
            run_shell("rm -f *; " + program + arguments + " --seed 7; cksum *", folder_.path())
                .text;
        // The shell's limit of 4 KiB stands for a disk that fills up.
        const Output full = run_shell("ulimit -f 8; " + program + arguments, folder_.path());
        EXPECT_EQ(full.exit, 1) << full.text;
        EXPECT_NE(full.text.find("lost.pcap: cannot write: "), std::string::npos) << full.text;
        EXPECT_EQ(run_shell("cksum *", folder_.path()).text, before);
    }
}

TEST_F(CommandLine, who_reads_no_further_has_got_what_he_wanted) {
    for (const char* arguments :
         {"trace dup-lost-response", "run dup-lost-response", "export dup-lost-response --to jsonl",
          "export dup-lost-response --to pcap", "list", "schema"}) {
        const Output output =
            run_shell(std::string("{ ") + build_path("bin/brokerscope") + " " + arguments +
                          " 2>errors; echo $? >>errors; } | head -c 1 >/dev/null; "
                          "cat errors",
                      folder_.path());
        EXPECT_EQ(output.text, "0\n") << arguments;
    }
}

TEST_F(CommandLine, quiet_tells_only_what_is_not_as_it_should_be) {
    EXPECT_EQ(run("run dup-lost-response -q --all-variants").text, "");
    const Output wrong = run("run dup-lost-response -q --set expect.dup-log=0");
    EXPECT_EQ(wrong.exit, 1);
    EXPECT_EQ(wrong.text,
              "dup-lost-response (seed 1): not-as-expected: dup-log expected 0, found 1\n");
}

TEST_F(CommandLine, a_trace_is_kept_and_replays) {
    ASSERT_EQ(run("run dup-lost-response -q --trace a.trace").exit, 0);
    const Output same = run("replay a.trace");
    EXPECT_EQ(same.exit, 0) << same.text;
    EXPECT_TRUE(same.text.starts_with("replay matches")) << same.text;
    EXPECT_EQ(run("trace a.trace --record shop/3").lines,
              run("trace dup-lost-response --record shop/3").lines);
}

TEST_F(CommandLine, a_damaged_trace_is_read_up_to_the_damage) {
    ASSERT_EQ(run("run dup-lost-response -q --trace a.trace").exit, 0);
    ASSERT_EQ(run_shell("size=$(stat -c %s a.trace); head -c $((size - 100)) a.trace > cut.trace; "
                        "head -c 40 a.trace > stump.trace; head -c 500 /dev/urandom > noise.trace",
                        folder_.path())
                  .exit,
              0);
    const Output cut = run("trace cut.trace");
    EXPECT_EQ(cut.exit, 1);
    EXPECT_NE(cut.text.find("damaged at byte"), std::string::npos) << cut.text.substr(0, 300);
    EXPECT_EQ(run("trace stump.trace").exit, 2);
    EXPECT_EQ(run("replay noise.trace").exit, 2);
}

TEST_F(CommandLine, set_variant_and_seed_change_the_run) {
    const Output set =
        run("run dup-lost-response --set 'clients.shop.producer.\"enable.idempotence\"=true' "
            "--json");
    EXPECT_NE(set.text.find("\"dup-log\""), std::string::npos);
    EXPECT_EQ(set.exit, 1) << "the story expects a duplicate, and there is none";
    EXPECT_EQ(run("run dup-lost-response --variant idempotence").exit, 0);
    EXPECT_NE(run("run dup-lost-response --seed 2 --json").text,
              run("run dup-lost-response --seed 1 --json").text);
    EXPECT_EQ(run("run dup-lost-response --seed 1 --json").text,
              run("run dup-lost-response --json").text);
}

TEST_F(CommandLine, serve_refuses_before_it_begins_what_would_fail_in_the_end) {
    for (const std::string option :
         {"--trace nowhere/run.trace", "--trace .", "--port 65535", "--advertise host:9092"}) {
        const Output refused = run("serve --for 10ms " + option);
        EXPECT_EQ(refused.exit, 2) << option;
        EXPECT_TRUE(refused.text.starts_with("brokerscope: " + option.substr(0, 6)))
            << refused.text;
    }
}

TEST_F(CommandLine, both_spellings_of_an_option_do_the_same) {
    for (const std::string option : {"--exactly-once", "--effectively-once"})
        EXPECT_NE(run("crash-test " + option + " nonsense -- true").text.find("--exactly-once"),
                  std::string::npos);
}

TEST_F(CommandLine, interruption_prints_what_was_done) {
    write("long.yaml",
          "scenario: long\ntitle: t\ncluster: {topics: {orders: {replication.factor: 3}}}\n"
          "clients: {shop: {send: {topic: orders, count: 100000000, size: 100B}}}\nexpect: {}\n");
    const Output output =
        run_shell(std::string("timeout -s INT 2 ") + build_path("bin/brokerscope") +
                      " run long.yaml; echo exit $?",
                  folder_.path());
    EXPECT_NE(output.text.find("sent"), std::string::npos) << output.text;
    EXPECT_NE(output.text.find("verdict: incomplete"), std::string::npos) << output.text;
}

}  // namespace
}  // namespace brokerscope::test
