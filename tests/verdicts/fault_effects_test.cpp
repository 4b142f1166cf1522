// What a fault does to its target, and when it counts as having done nothing.

#include "tests/support/paths.h"
#include "tests/verdicts/judged_run.h"

#include <gmock/gmock.h>

namespace brokerscope::test {
namespace {

std::string fault_sample(const std::string& name) {
    return source_path("tests/verdicts/faults/") + name + ".yaml";
}

/// A sample with other faults.
JudgedRun with_faults(const std::string& name, const std::string& faults,
                      const std::string& options = "") {
    return JudgedRun(fault_sample(name), "--set 'faults=[" + faults + "]' " + options);
}

double seconds_of(const JudgedRun& run, const std::string& metric) {
    return run.json.at("metrics").at(metric + "_ns").get<double>() / 1e9;
}

double slowest_send(const std::string& faults, const std::string& options = "") {
    return seconds_of(with_faults("slow-link", faults, options), "produce.latency.max");
}

constexpr const char* slow_link =
    "{at: 900ms, do: {slow: {between: [shop, broker-1], bandwidth: 10KB/s}}, for: 1s}";

TEST(Slowdowns, a_message_continues_at_the_usual_bandwidth) {
    EXPECT_NEAR(slowest_send(slow_link), 0.9, 0.02);
    // 9 KB of 205 KB are sent by then, and the rest takes 1.96 s.
    EXPECT_NEAR(slowest_send(slow_link, "--set cluster.network.bandwidth=100KB/s"), 2.88, 0.05);
}

TEST(Slowdowns, a_message_continues_with_the_usual_latency) {
    const std::string fault =
        "{when: {message.delivered: {api: Produce, kind: request}}, "
        "do: {slow: {between: [shop, broker-1], latency: 20s}}, for: 1s}";
    EXPECT_NEAR(slowest_send(fault), 1, 0.02);
}

TEST(Slowdowns, other_faults_on_the_link_outlast_one) {
    const std::string first = std::string(slow_link) + ", ";
    EXPECT_NEAR(slowest_send(first + "{at: 1500ms, do: {cut: [shop, broker-1]}, for: 1500ms}"), 2,
                0.02);
    EXPECT_NEAR(slowest_send(first + "{when: {message.sent: {api: Produce, kind: request}}, "
                                     "do: {delay: {by: 3s}}}"),
                3.9, 0.02);
    EXPECT_NEAR(slowest_send("{at: 800ms, do: {slow: {between: [shop, broker-1], "
                             "bandwidth: 100KB/s}}, for: 1min}, " +
                             std::string(slow_link)),
                2.88, 0.05);
}

TEST(Slowdowns, a_request_continues_at_the_usual_speed_of_the_cpu) {
    const std::string fault =
        "{when: {message.sent: {api: Produce, kind: request}}, "
        "do: {cpu.slow: {node: broker-1, factor: 1000000}}, for: 1s}";
    EXPECT_NEAR(slowest_send(fault), 1, 0.02);
}

TEST(Slowdowns, a_sync_continues_at_the_usual_speed_of_the_disk) {
    const JudgedRun outbox(fault_sample("slow-disk"), "");
    EXPECT_EQ(outbox.json["counts"]["acked"], 5);
    EXPECT_EQ(outbox.check("ghost-effect")["found"], 0);

    const JudgedRun broker =
        with_faults("slow-link",
                    "{when: {message.sent: {api: Produce, kind: request}}, "
                    "do: {disk.slow: {node: broker-1, factor: 1000000}}, for: 1s}",
                    "--set 'cluster.topics.orders.config={flush.messages: 1}'");
    EXPECT_NEAR(seconds_of(broker, "produce.latency.max"), 1, 0.02);
    EXPECT_NEAR(seconds_of(broker, "disk.sync.time"), 1, 0.05);
}

TEST(Slowdowns, a_slow_cpu_stretches_processing_until_the_fault_ends) {
    const JudgedRun starved(fault_sample("slow-consumer"), "");
    EXPECT_GT(starved.json["counts"]["rebalances"], 1) << "20 s exceed max.poll.interval.ms";

    const JudgedRun brief = with_faults(
        "slow-consumer", "{at: 10s, do: {cpu.slow: {node: billing, factor: 1000000}}, for: 5s}");
    EXPECT_EQ(brief.json["counts"]["rebalances"], 1);
    EXPECT_EQ(brief.json["counts"]["processed"], 300);
}

TEST(Slowdowns, a_slow_cpu_stretches_the_calls_of_a_service) {
    const auto duration_with = [](const std::string& slowdown) {
        const std::string fault = "{at: 1500ms, do: {cpu.slow: {node: stock, " + slowdown + "}";
        return with_faults("slow-service", fault).json.at("virtual_time_ns").get<double>() / 1e9;
    };
    // Half of the call is left when the fault starts.
    EXPECT_NEAR(duration_with("factor: 10}}, for: ever"), 6.5, 0.3);
    EXPECT_NEAR(duration_with("factor: 1000000}}, for: 2s"), 4, 0.3);
}

TEST(VacuousFaults, are_those_that_their_target_cannot_notice) {
    const auto affects = [](const std::string& name, const std::string& action,
                            const std::string& options = "") {
        const JudgedRun run = with_faults(name, "{at: 1s, do: {" + action + "}, for: 1s}", options);
        return !run.json.at("faults").at(0).at("touched").empty();
    };
    for (const std::string action : {"disk.slow: ", "disk.stall: ", "disk.full: "}) {
        EXPECT_FALSE(affects("slow-consumer", action + "{node: billing}")) << action;
        EXPECT_FALSE(affects("slow-service", action + "{node: stock}")) << action;
        EXPECT_TRUE(affects("inbox-same-db", action + "{node: billing}")) << action;
        EXPECT_TRUE(affects("slow-disk", action + "{node: shop}")) << action;
    }
    EXPECT_FALSE(affects("slow-link", "disk.slow: {node: broker-1}", "--set cluster.disk=none"));
    EXPECT_FALSE(affects("slow-link", "cpu.slow: {node: broker-1}", "--set cluster.cpu=none"));
    EXPECT_TRUE(affects("slow-consumer", "cpu.slow: {node: billing}", "--set cluster.cpu=none"));
    EXPECT_FALSE(
        affects("slow-service", "cpu.slow: {node: stock}", "--set services.stock.takes=0s"));
    EXPECT_FALSE(affects("slow-consumer", "clock.skew: {node: billing, by: 1h}"));
    EXPECT_TRUE(affects("slow-consumer", "clock.skew: {node: shop, by: -1h}"));
    EXPECT_FALSE(affects("slow-consumer", "clock.skew: {node: shop, by: 0s}"));
}

TEST(SharedDatabases, one_name_is_one_inbox) {
    EXPECT_EQ(JudgedRun(fault_sample("inbox-same-db"), "").exit, 0);
    const std::string apart = "--set clients.retrier.process.sink.sqlite=other";
    EXPECT_THAT(JudgedRun(fault_sample("inbox-same-db"), apart).text(),
                testing::HasSubstr("charged more than once"));
}

TEST(SharedDatabases, their_clients_must_agree) {
    for (const std::string change : {"effect=email", "sink.inbox=none", "sink.ttl=1h"}) {
        const Output output =
            run_brokerscope("run '" + fault_sample("inbox-same-db") +
                            "' --set clients.retrier.process." + change + " 2>&1");
        EXPECT_EQ(output.exit, 2) << change;
        EXPECT_THAT(output.text, testing::HasSubstr("also uses the database \"pay\"")) << change;
    }
}

TEST(Transactions, a_partition_that_a_coordinator_only_loaded_needs_no_marker) {
    const JudgedRun run(fault_sample("reloaded-transaction"), "");
    EXPECT_EQ(run.invariant("I-txn")["status"], "held");
}

TEST(FinalAudit, follows_a_new_leader) {
    // With 263 records, the election happens while the last response is in flight.
    for (const char* count : {"280", "263"}) {
        const JudgedRun run(fault_sample("late-election"),
                            std::string("--set clients.shop.send.count=") + count);
        EXPECT_FALSE(run.json.contains("unreadable_partitions")) << count;
        EXPECT_EQ(run.check("dup-log")["status"], "held") << count;
    }
}

}  // namespace
}  // namespace brokerscope::test
