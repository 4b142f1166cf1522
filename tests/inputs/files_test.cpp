// No command loses a file: not its input, not an earlier result, not a redirected log.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

auto keeps_an_input() {
    return testing::AnyOf(HasSubstr("would overwrite the input"), HasSubstr("exists, and is not"));
}

class OutputFiles : public CommandFolder {
protected:
    /// Sends `signal` to a command that runs for minutes. The scenario arrives through a FIFO, so
    /// the command has installed its handlers by then.
    Output interrupt(const std::string& arguments, const std::string& signal) const {
        return shell("ulimit -t 20; rm -f slow.yaml; mkfifo slow.yaml; env --default-signal " +
                     ("brokerscope " + arguments) + " & cat " + input_file("a-week.yaml") +
                     " > slow.yaml; sleep 0.3; kill -" + signal + " $!; wait $!");
    }
};

TEST_F(OutputFiles, never_overwrite_an_input) {
    ASSERT_EQ(shell("brokerscope run a.yaml -q --trace a.trace && ln -s a.yaml soft && "
                    "brokerscope sweep a.yaml -q --seeds 1 --out a.json && ln a.yaml hard && "
                    "mkdir -p library/group && cp a.yaml library/group/small.yaml")
                  .exit,
              0);
    const std::string checksums = "cksum a.* library/group/*";
    const std::string before = shell(checksums).text;
    for (const std::string arguments :
         {"run a.yaml --trace a.yaml", "run a.yaml --trace ./library/../a.yaml",
          "run a.yaml --trace soft", "run soft --trace a.yaml", "run a.yaml --trace hard",
          "run - --trace a.yaml < a.yaml", "run a.yaml --trace /dev/fd/3 3>> a.yaml",
          "run small --trace library/group/small.yaml", "export a.trace --to jsonl --out a.trace",
          "shrink a.yaml --out a.yaml", "sweep a.yaml --junit a.yaml",
          "sweep library --junit library/group/small.yaml", "merge a.json --out a.json",
          "merge a.json --junit a.json", "disk a.yaml --node broker-1 --at 1s --out a.yaml",
          "serve a.yaml --for 1ms --trace a.yaml", "serve a.yaml --for 1ms --ready-file soft"}) {
        const Output output = shell("BROKERSCOPE_SCENARIOS=library brokerscope " + arguments);
        EXPECT_EQ(output.exit, 2) << arguments;
        EXPECT_THAT(output.lines, testing::ElementsAre(keeps_an_input())) << arguments;
    }
    EXPECT_EQ(shell(checksums).text, before);
}

TEST_F(OutputFiles, never_overwrite_an_included_file_or_a_tested_program) {
    ASSERT_EQ(shell("cp " + input_file("whole/*") + " .; echo pass > send.py").exit, 0);
    const std::string before = shell("cksum *").text;
    for (const char* arguments :
         {"run inc.yaml --trace producer.properties", "sweep inc.yaml --junit producer.properties",
          "export inc.yaml --to jsonl --out producer.properties",
          "serve inc.yaml --for 1ms --trace producer.properties",
          "run a.yaml --set 'clients.shop.producer={include: producer.properties}' --trace prod*",
          "audit producer.properties --html producer.properties",
          "crash-test a.yaml --junit send.py -- python3 send.py",
          "crash-test a.yaml --junit send.py -- sh -c 'python3 send.py'",
          "crash-test a.yaml --junit send.py -- true --script=send.py",
          "crash-test a.yaml --junit send.py --only send.py -- true"}) {
        const Output output = run(arguments);
        EXPECT_EQ(output.exit, 2) << arguments;
        EXPECT_THAT(output.text, keeps_an_input()) << arguments;
    }
    EXPECT_EQ(shell("cksum *").text, before);
}

TEST_F(OutputFiles, a_derived_name_does_not_overwrite_an_input_either) {
    const Output output =
        shell("cp a.yaml x.1-of-2; PMI_RANK=0 PMI_SIZE=2 brokerscope sweep ./x.1-of-2 --junit x");
    EXPECT_EQ(output.exit, 2);
    EXPECT_THAT(output.text, keeps_an_input());
    EXPECT_EQ(read("x.1-of-2"), small_scenario);
}

TEST_F(OutputFiles, two_outputs_cannot_share_a_file) {
    ASSERT_EQ(shell("ln -s new dangling").exit, 0);
    for (const char* arguments :
         {"sweep a.yaml --out new --junit ./new", "sweep a.yaml --out dangling --junit new",
          "serve --for 1ms --trace new --ready-file new"}) {
        const Output output = run(arguments);
        EXPECT_EQ(output.exit, 2) << arguments;
        EXPECT_THAT(output.text, HasSubstr("are the same file")) << arguments;
    }
    EXPECT_NE(shell("test -e new").exit, 0);
}

TEST_F(OutputFiles, an_interrupted_export_keeps_the_old_file) {
    for (const auto& [format, signal] : {std::pair<std::string, std::string>{"pcap", "INT"},
                                         {"pcap", "HUP"},
                                         {"sqlite", "TERM"},
                                         {"jsonl", "INT"},
                                         {"html", "HUP"},
                                         {"svg", "TERM"},
                                         {"dot --record shop/1", "INT"}}) {
        const std::string old = write_old("export a.yaml --out old --to " + format);
        const Output output = interrupt("export slow.yaml -q --out old --to " + format, signal);
        EXPECT_EQ(output.exit, 130) << format;
        EXPECT_EQ(output.text, "brokerscope: interrupted\n") << format;
        EXPECT_EQ(read("old"), old) << format;
        EXPECT_EQ(temporary_files(), "") << format;
    }
}

TEST_F(OutputFiles, a_partial_result_is_saved_only_to_a_new_file) {
    for (const std::string arguments :
         {"run --trace old", "sweep --junit old", "shrink --out old"}) {
        const std::string old = write_old(arguments + " dup-lost-response");
        const Output output = interrupt(arguments + " slow.yaml", "HUP");
        EXPECT_EQ(output.exit, 130) << arguments;
        EXPECT_THAT(output.text, EndsWith("brokerscope: interrupted\n"));
        EXPECT_EQ(read("old"), old) << arguments;
    }
    EXPECT_EQ(interrupt("run slow.yaml --trace new", "HUP").exit, 130);
    EXPECT_THAT(read("new"), StartsWith("brktrace"));
}

TEST_F(OutputFiles, nohup_still_works) {
    EXPECT_EQ(shell("mkfifo in.yaml; trap '' HUP; brokerscope run in.yaml -q & "
                    "{ kill -HUP $!; cat a.yaml; } > in.yaml; wait $!")
                  .exit,
              0);
}

TEST_F(OutputFiles, a_full_disk_keeps_the_old_file) {
    for (const std::string arguments :
         {"shrink dup-lost-response --out old", "sweep a.yaml --seeds 1 --junit old"}) {
        const std::string old = write_old(arguments);
        const Output output = shell("ulimit -f 0; brokerscope " + arguments);
        EXPECT_EQ(output.exit, 1) << output.text;
        EXPECT_THAT(output.text, HasSubstr("old: cannot write: "));
        EXPECT_EQ(read("old"), old) << arguments;
        EXPECT_EQ(temporary_files(), "");
    }
    EXPECT_EQ(shell("ulimit -f 1; brokerscope disk dup-lost-response --node broker-1 --at 1s "
                    "--out image")
                  .exit,
              1);
    EXPECT_EQ(shell("ls -A image").text, "") << "no partial image";
}

TEST_F(OutputFiles, a_redirected_log_is_appended_to) {
    // The same kind of link as /dev/stdout.
    ASSERT_EQ(shell("ln -s /proc/self/fd/1 stdout").exit, 0);
    for (const std::string arguments :
         {"export a.yaml --to jsonl --out stdout", "export a.yaml --to svg --out /dev/fd/1",
          "sweep a.yaml -q --seeds 1 --junit stdout", "sweep a.yaml -q --seeds 1 --out stdout"}) {
        EXPECT_EQ(shell("{ echo a; brokerscope " + arguments + " && echo b; } > log").text, "");
        const std::string log = read("log");
        EXPECT_THAT(log, testing::AllOf(StartsWith("a\n"), EndsWith("b\n"))) << arguments;
        EXPECT_GT(log.size(), 100u) << arguments;
        EXPECT_EQ(shell("test -L stdout").exit, 0) << arguments;
    }
}

TEST_F(OutputFiles, links_fifos_and_permissions_survive) {
    const std::string sweep = "brokerscope sweep a.yaml -q --seeds 1 --junit ";
    EXPECT_EQ(shell("ln -s target link && " + sweep + "link && test -L link").exit, 0);
    EXPECT_THAT(read("target"), StartsWith("<?xml"));
    EXPECT_EQ(shell("chmod 640 target && " + sweep + "link && stat -c %a target").text, "640\n");
    const Output fifo = shell("mkfifo fifo; " + sweep + "fifo & timeout 20 cat fifo; test -p fifo");
    EXPECT_EQ(fifo.exit, 0);
    EXPECT_THAT(fifo.text, StartsWith("<?xml"));
}

TEST_F(OutputFiles, a_truncated_trace_gives_no_conclusion) {
    write("old", "");
    write("cut-off.trace", read(input_file("cut-off.trace")));
    for (const std::string arguments :
         {"explain", "explain --json", "replay", "export --to jsonl", "export --out old --to pcap",
          "export --out old --to sqlite", "export --out old --to svg", "export --out old --to html",
          "export --out old --to dot --record shop/1"}) {
        const Output output = run(arguments + " cut-off.trace");
        EXPECT_EQ(output.exit, 1) << arguments;
        EXPECT_THAT(output.lines, testing::ElementsAre(HasSubstr("damaged at byte"))) << arguments;
    }
    EXPECT_EQ(read("old"), "");
    EXPECT_EQ(run("trace cut-off.trace").exit, 1);
    EXPECT_EQ(run("trace cut-off.trace --record shop/999").exit, 1);
}

TEST_F(OutputFiles, explain_warns_of_a_run_that_was_stopped_early) {
    ASSERT_EQ(run("run dup-lost-response -q --until 100ms --trace early.trace").exit, 1);
    EXPECT_THAT(run("explain early.trace").text, HasSubstr("was stopped early"));
    EXPECT_THAT(run("explain a.yaml").text, Not(HasSubstr("was stopped early")));
}

TEST_F(OutputFiles, a_directory_given_as_a_file_is_named) {
    const Output directory = run("merge .");
    EXPECT_EQ(directory.exit, 2);
    EXPECT_THAT(directory.text, HasSubstr("Is a directory"));
}

}  // namespace
}  // namespace brokerscope::test
