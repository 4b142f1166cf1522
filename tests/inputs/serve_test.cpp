// `serve` and `control` with awkward arguments, files and timing.

#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

namespace brokerscope::test {
namespace {

class Serve : public testing::Test {
protected:
    /// Runs a shell script in which `$B` is the command.
    Output script(const std::string& text) const {
        return run_shell("B='" + build_path("bin/brokerscope") + "'; " + text, folder_.path());
    }
    /// Runs `text` while a server is listening on the socket `c`, then stops the server.
    Output with_server(const std::string& text, const std::string& options = "") const {
        return script("$B -q serve --control c --ready-file ready " + options +
                      " & S=$!; while kill -0 $S && ! test -e ready; do sleep 0.02; done; " + text +
                      "; kill $S 2>/dev/null; wait $S; echo server exit $?");
    }
    std::filesystem::path file(const std::string& name) const {
        return std::filesystem::path(folder_.path()) / name;
    }
    static auto has(const std::string& text) { return testing::HasSubstr(text); }

    TemporaryFolder folder_;
};

TEST_F(Serve, one_cpu_setting_of_the_default_cluster_can_be_changed) {
    const Output output = script("$B -q serve --for 1ms --set cluster.cpu.copies=four 2>&1");
    EXPECT_EQ(output.exit, 0) << output.text;
}

TEST_F(Serve, control_waits_for_a_server_that_is_starting) {
    const Output output = script(
        "(sleep 0.3; exec $B -q serve --control c --for 30s) & "
        R"($B control c '{"end": true}'; echo exit $?; wait)");
    EXPECT_THAT(output.text, has("\nexit 0\n"));
}

TEST_F(Serve, a_default_cluster_of_one_broker_creates_topics) {
    const Output output = with_server(
        R"(echo one | kcat -P -t orders -X message.timeout.ms=10000 -b $(cut -d'"' -f4 ready); )"
        R"($B control c '{"read": "orders"}')",
        "--set cluster.brokers=1");
    EXPECT_THAT(output.text, has(R"("one")"));
}

TEST_F(Serve, warns_if_the_default_replication_factor_exceeds_the_brokers) {
    const Output output =
        script(R"($B serve --for 1ms --set 'cluster.config."default.replication.factor"=4' 2>&1)");
    EXPECT_THAT(output.text, has("no topic can be created automatically"));
}

TEST_F(Serve, control_rejects_an_empty_command_before_it_sends_anything) {
    const Output output =
        with_server(R"(timeout 20 $B control c '{"checks": true}' ' '; echo exit $?)");
    EXPECT_THAT(output.lines,
                testing::ElementsAre(has("command 2 is empty"), "exit 2", "server exit 0"));
}

TEST_F(Serve, control_pairs_responses_with_commands_that_span_lines) {
    const Output output = with_server(R"($B control c '{"checks": true,
        "id": 1}' '{"checks": true, "id": 2}
        {"checks": true, "id": 3}' '{"checks":
        nonsense' '{"checks": true, "id": 4}' | cut -c1-40)");
    EXPECT_THAT(output.lines, testing::ElementsAre(has(R"(true, "id": 1)"), has(R"(true, "id": 2)"),
                                                   has(R"(true, "id": 3)"), has(R"("ok": false)"),
                                                   has(R"(true, "id": 4)"), "server exit 0"));
}

TEST_F(Serve, ctrl_c_interrupts_control) {
    const Output output = with_server(
        R"($B control c '{"checks": true}' '{"wait": {"node.crashed": {}}, "within": "60s"}' >out &
        C=$!; while kill -0 $C && ! test -s out; do sleep 0.02; done
        kill -INT $C; wait $C; echo exit $?)");
    EXPECT_THAT(output.lines,
                testing::ElementsAre(has("interrupted"), "exit 130", "server exit 0"));
}

TEST_F(Serve, rejects_deeply_nested_json) {
    std::ofstream(file("deep")) << R"({"id": )" << std::string(60'000, '[')
                                << std::string(60'000, ']') << R"(, "checks": true})";
    const Output output = with_server(R"sh($B control c "$(cat deep)")sh");
    EXPECT_THAT(output.lines, testing::ElementsAre(has("nested more than"), "server exit 0"));
}

TEST_F(Serve, names_the_keys_that_it_does_not_know) {
    const Output output = with_server(
        R"($B control c '{"read": "orders", "form": 5}' '{"read": "orders", "id": 1}' '{"red": 1}')",
        "dup-lost-response");
    ASSERT_EQ(output.lines.size(), 4u) << output.text;
    EXPECT_THAT(output.lines[0], testing::StartsWith(R"({"ok": false)"));
    EXPECT_THAT(output.lines[0], has(R"(\"read\" has no key \"form\")"));
    EXPECT_THAT(output.lines[1], testing::StartsWith(R"({"ok": true)"));
    EXPECT_THAT(output.lines[2], has(R"(this one has \"red\")"));
}

TEST_F(Serve, read_says_when_it_stops_early) {
    std::ofstream(file("full.yaml")) << R"(scenario: full
title: One topic at the limit and one above it
cluster: {brokers: 1, topics: {at: {partitions: 1}, above: {partitions: 1}}}
clients:
  first: {send: {topic: at, count: 10000, every: 1us, value: v}}
  second: {send: {topic: above, count: 10001, every: 1us, value: v}}
expect: {}
)";
    const Output output = with_server(
        R"($B -q control c '{"wait": {"node.crashed": {}}, "within": "1s"}'
        for T in at above; do $B control c "{\"read\": \"$T\"}" | tail -c 120; done)",
        "full.yaml");
    ASSERT_EQ(output.lines.size(), 3u) << output.text;
    EXPECT_THAT(output.lines[0], has(R"("offset":9999,)"));
    EXPECT_THAT(output.lines[0], testing::EndsWith("}]}"));
    EXPECT_THAT(output.lines[1], has(R"("offset":9999,)"));
    EXPECT_THAT(output.lines[1], testing::EndsWith(R"("next": {"0":10000}, "truncated": true})"));
}

TEST_F(Serve, end_responds_only_after_the_recording_is_saved) {
    // The server cannot save into a FIFO before the reader has opened it.
    ASSERT_EQ(script("mkfifo fifo").exit, 0);
    const Output output = with_server(
        R"((sleep 0.5; touch opened; timeout 60 cat fifo >r.trace) & R=$!
        $B -q control c '{"end": true}'; ls opened; wait $R; $B -q replay r.trace; echo exit $?)",
        "--trace fifo");
    EXPECT_THAT(output.lines, testing::IsSupersetOf({"opened", "exit 0"}));
}

TEST_F(Serve, accepts_names_that_are_not_utf8) {
    const Output output = script(
        R"sh(N=$(printf 'x\377'); $B serve --for 60s --control "$N" --advertise "$N" --ready-file r &
        S=$!; while kill -0 $S && ! test -e r; do sleep 0.02; done
        cat r; $B control "$N"; kill $S; wait $S)sh");
    EXPECT_EQ(output.exit, 0) << output.text;
    EXPECT_THAT(output.text, has("bootstrap.servers=x\\xff:"));
    EXPECT_THAT(output.text, has("\"control\":\"x\ufffd\""));
    EXPECT_THAT(output.text, has("\"control\":1,\"bootstrap.servers\":\"x\ufffd:"));
}

TEST_F(Serve, removes_its_ready_file_when_it_exits) {
    EXPECT_THAT(with_server("cat ready").text, has("bootstrap.servers"));
    EXPECT_FALSE(std::filesystem::exists(file("ready")));
}

TEST_F(Serve, keeps_a_ready_file_that_another_process_has_replaced) {
    EXPECT_THAT(with_server("echo other >ready").text, has("server exit 0"));
    EXPECT_TRUE(std::filesystem::exists(file("ready")));
}

TEST_F(Serve, writes_the_ready_file_into_a_fifo_and_keeps_the_fifo) {
    const Output output = script(
        "mkfifo ready; $B -q serve --for 1ms --ready-file ready & timeout 30 cat ready; wait");
    EXPECT_THAT(output.text, has("bootstrap.servers"));
    EXPECT_TRUE(std::filesystem::is_fifo(file("ready")));
}

TEST_F(Serve, fails_if_the_ready_file_cannot_be_written) {
    const Output output = script("(ulimit -f 0; $B -q serve --for 1ms --ready-file ready)");
    EXPECT_EQ(output.exit, 1);
    EXPECT_THAT(output.text, has("--ready-file: ready"));
    EXPECT_TRUE(std::filesystem::is_empty(folder_.path()));
}

}  // namespace
}  // namespace brokerscope::test
