// Each setting counts on the role that reads it in Kafka, and fails where it fails in Kafka.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::HasSubstr;
using testing::Not;

class RoleSettings : public CommandFolder {
protected:
    /// Sends one record with acks=all while only the leader is in sync.
    Output run_on_one_replica(const std::string& cluster) const {
        write("isr.yaml", R"(scenario: isr
title: One replica is in sync
cluster: {topics: {orders: {replicas: [[1, 2]]}}, )" +
                              cluster + R"(}
clients:
  shop:
    producer: {retries: 0, enable.idempotence: false}
    send: {topic: orders, count: 1, start: 5s}
faults: [{at: 0s, do: {shutdown: broker-2}, for: 8s}]
expect: {acked: 0, failed: 1}
)");
        return run("run isr.yaml");
    }
};

TEST_F(RoleSettings, min_isr_comes_from_the_controller_since_kafka_4_1) {
    const std::string two = "config: {min.insync.replicas: 2}";
    for (const std::string& effective :
         {two, "controller." + two, "version: '4.0', broker." + two,
          "controllers: {combined: 1}, broker." + two,
          "controllers: {combined: 1}, brokers: [{id: 1, " + two + "}, {id: 2}]"}) {
        const Output output = run_on_one_replica(effective);
        EXPECT_EQ(output.exit, 0) << effective << output.text;
        EXPECT_THAT(output.text, Not(HasSubstr("has no effect")));
        EXPECT_EQ(shell("brokerscope show isr.yaml | brokerscope run -").exit, 0) << effective;
    }
    for (const std::string& ignored : {"broker." + two, "version: '4.0', controller." + two}) {
        const Output output = run_on_one_replica(ignored);
        EXPECT_EQ(output.exit, 1) << ignored << output.text;
        EXPECT_THAT(output.text, HasSubstr("min.insync.replicas has no effect here"));
        EXPECT_EQ(shell("brokerscope show isr.yaml | brokerscope run -").exit, 1) << ignored;
    }
    EXPECT_EQ(run_on_one_replica("controllers: {combined: 1}, controller." + two).exit, 2);
}

TEST_F(RoleSettings, a_value_without_effect_guarantees_nothing) {
    const auto report_with = [&](const std::string& role) {
        return run("run -v a.yaml --set expect.lost-acked=0 --set 'cluster={topics: {orders: "
                   "{replication.factor: 3}}, " +
                   role + ".config: {min.insync.replicas: 2}}'")
            .text;
    };
    EXPECT_THAT(report_with("broker"), HasSubstr("expected 0; held in this run; not guaranteed"));
    EXPECT_THAT(report_with("controller"), HasSubstr("expected 0\n"));
}

TEST_F(RoleSettings, only_an_automatic_topic_gets_the_defaults_of_the_brokers) {
    write("topics.yaml", R"(scenario: topics
title: Two kinds of topic
cluster:
  broker.config: {num.partitions: 3}
  controller.config: {num.partitions: 2}
  topics: {declared: {}, asked: automatic}
clients: {shop: {send: {topic: asked, partition: 2, count: 1}}}
expect: {acked: 1}
)");
    EXPECT_THAT(run("show topics.yaml").text, HasSubstr("declared: {partitions: 2,"));
    const Output output = run("run topics.yaml");
    EXPECT_EQ(output.exit, 0) << output.text;
    EXPECT_THAT(output.text, HasSubstr("applies only to automatically created topics"));
}

TEST_F(RoleSettings, an_explicit_replication_factor_is_not_lowered) {
    const std::string file = input_file("transactions-on-one-broker.yaml") + " --set duration=10s";
    for (const Output& output : {run("run -v " + file + " --trace a.trace"),
                                 shell("brokerscope show " + file + " | brokerscope run -v -")}) {
        EXPECT_EQ(output.exit, 1) << output.text;
        EXPECT_THAT(output.text, HasSubstr("Kafka cannot create __transaction_state"));
        EXPECT_THAT(output.text, HasSubstr("acknowledged 0"));
    }
    EXPECT_EQ(run("replay a.trace").exit, 0);
    const std::string by_default = file + " --set 'cluster.config={}'";
    EXPECT_EQ(run("run " + by_default).exit, 0);
    EXPECT_EQ(shell("brokerscope show " + by_default + " | brokerscope run -").exit, 0);
}

TEST_F(RoleSettings, an_old_coordinator_cannot_write_below_min_isr) {
    const std::string command = "run -v " + input_file("offsets-below-min-isr.yaml") +
                                " --set duration=10s --set settle=none";
    const Output old = run(command);
    EXPECT_EQ(old.exit, 1) << old.text;
    EXPECT_THAT(old.text, HasSubstr("no consumer group can start"));
    EXPECT_THAT(old.text, HasSubstr("processed 0"));
    EXPECT_EQ(run(command + " --set cluster.version=3.7").exit, 0);
}

}  // namespace
}  // namespace brokerscope::test
