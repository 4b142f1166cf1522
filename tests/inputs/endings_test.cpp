// Every run ends, with a result or with exit code 2, and a limit is checked before the work.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::HasSubstr;

class Endings : public CommandFolder {
protected:
    /// With 1.5 GB of memory and 20 s of CPU time.
    Output limited(const std::string& arguments) const {
        return shell("ulimit -v 1500000; ulimit -t 20; brokerscope " + arguments);
    }
    Output run_file(const std::string& name, const std::string& options = "") const {
        return limited("run " + input_file("endings/" + name + ".yaml") + " " + options);
    }
    static void expect_refusal(const Output& output, const std::string& words) {
        EXPECT_EQ(output.exit, 2) << output.text;
        EXPECT_THAT(output.text, HasSubstr(words));
    }
};

TEST_F(Endings, a_fault_that_triggers_itself_is_named) {
    const std::string file = input_file("endings/fault-triggers-itself.yaml");
    for (const char* command : {"run ", "explain ", "trace ", "export --to html "})
        expect_refusal(limited(command + file), "fault-2 (pause) fires without end");
    EXPECT_THAT(limited("sweep --seeds 1 " + file).text, HasSubstr("virtual time stands still"));
    expect_refusal(
        limited("run a.yaml --set 'faults=[{at: 0s, do: {crash: broker-1}, for: 0s}, {id: again, "
                "when: {node.started: {}, nth: all}, do: {crash: broker-1}, for: 0s}]'"),
        "again (crash)");
}

TEST_F(Endings, a_timer_that_takes_no_time_is_named) {
    const std::string instant =
        "--set cluster.cpu=none --set 'cluster.network={latency: 0s}' --set cluster.disk=none ";
    expect_refusal(run_file("clock-before-1970",
                            instant + "--set 'cluster.config={replica.fetch.wait.max.ms: 0}'"),
                   "replica.fetch.wait.max.ms");
}

TEST_F(Endings, boundary_values_have_a_result) {
    for (const char* name : {"commit-interval-0", "check-interval-max"})
        EXPECT_EQ(run_file(name).exit, 0) << name;
    EXPECT_THAT(
        limited("trace --kind offsets.committed " + input_file("endings/commit-interval-0.yaml"))
            .lines.size(),
        testing::AllOf(testing::Ge(1U), testing::Le(7U)));
    for (const char* name : {"long-heartbeat", "clock-before-1970"})
        EXPECT_EQ(run_file(name).exit, 1) << name;
    write("producer.properties", "acks=all\nbuffer.memory=0\n");
    EXPECT_EQ(run("audit producer.properties --client java --runs 2").exit, 1);
}

TEST_F(Endings, a_full_librdkafka_queue_fails_the_send) {
    const Output output = run_file("queue-full", "--set 'expect={acked: 16, failed: 184}'");
    EXPECT_EQ(output.exit, 0) << output.text;
}

TEST_F(Endings, limits_come_before_the_work) {
    expect_refusal(run_file("ten-million-partitions"), "num.partitions");
    expect_refusal(limited("run a.yaml --set 'cluster.config={num.io.threads: 2000000000}'"),
                   "num.io.threads");
    std::string topics, clients;
    for (int i = 0; i < 2000; ++i) {
        topics += "t" + std::to_string(i) + ": {partitions: 10000}, ";
        clients += "c" + std::to_string(i) + "x: {instances: 100, send: {topic: orders}}, ";
    }
    const std::string head = "scenario: s\ntitle: S\nexpect: {}\n";
    write("topics.yaml", head + "cluster: {topics: {" + topics + "}}\nclients: {}\n");
    write("clients.yaml", head + "cluster: {topics: {orders: {}}}\nclients: {" + clients + "}\n");
    expect_refusal(limited("run topics.yaml"), "20000000 replicas");
    expect_refusal(limited("run clients.yaml"), "200000 client instances");
}

TEST_F(Endings, a_second_signal_ends_the_process) {
    // It waits for its scenario, so the first signal changes nothing.
    const Output output = shell(
        "mkfifo slow.yaml; env --default-signal brokerscope run slow.yaml & exec 3> slow.yaml; "
        "kill -TERM $!; sleep 0.3; kill -TERM $!; wait $!");
    EXPECT_EQ(output.exit, 130);
}

}  // namespace
}  // namespace brokerscope::test
