// Scenarios that include real configuration files.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class IncludedFiles : public CommandFolder {
protected:
    IncludedFiles() {
        EXPECT_EQ(shell("mkdir conf").exit, 0);
        write("conf/server.properties",
              "# Basics\nbroker.id=1\nlisteners=SSL://:9093\nmin.insync.replicas=2\n"
              "log.retention.hours=1\nssl.key.password=hunter2\n");
        write("conf/producer.properties",
              "bootstrap.servers=broker-1:29092\nacks=1\nlinger.ms=50\nsession.timeout.ms=9000\n"
              "sasl.jaas.config=M required password=\"hunter2\";\n");
        write("conf/safe.properties", "acks=all\nretries=7\n");
        write("conf/consumer.properties", "group.id=billing\nauto.offset.reset=earliest\n");
        write("conf/topics.txt",
              "Topic: orders\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: retention.ms=5000\n"
              "\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n"
              "\tTopic: orders\tPartition: 1\tLeader: 2\tReplicas: 2,3,1\tIsr: 2,3,1\n");
        write("conf/s.yaml", R"(scenario: s
title: Includes
cluster:
  include: server.properties
  config: {log.retention.hours: null}
  topics: {orders: {include: topics.txt}}
clients:
  shop:
    producer: {include: producer.properties, linger.ms: 20, ssl.key.password: hunter2}
    send: {topic: orders, count: 3}
  billing: {consumer: {include: consumer.properties}, subscribe: orders, process: {}}
expect: {processed: 3}
variants:
  - {name: safe, set: {clients.shop.producer: {include: [producer.properties, safe.properties]}}}
)");
    }
};

TEST_F(IncludedFiles, supply_the_settings_that_the_scenario_does_not_set) {
    const Output shown = run("show conf/s.yaml");
    ASSERT_EQ(shown.exit, 0) << shown.text;
    EXPECT_THAT(
        shown.text,
        AllOf(HasSubstr("min.insync.replicas: 2"), Not(HasSubstr("log.retention.hours: 1h")),
              HasSubstr("partitions: 2, replication.factor: 3, config: {retention.ms: 5s}"),
              HasSubstr("acks: 1"), HasSubstr("linger.ms: 20ms"), HasSubstr("group.id: billing"),
              HasSubstr("no bearing on delivery"), Not(HasSubstr("hunter2"))));
    EXPECT_THAT(run("show conf/s.yaml --variant safe").text,
                AllOf(HasSubstr("acks: all"), HasSubstr("linger.ms: 50ms")));
}

TEST_F(IncludedFiles, are_not_needed_by_what_show_and_run_save) {
    const std::string set = " --set 'clients.billing.consumer={include: consumer.properties}'";
    const std::string report = shell("brokerscope run conf/s.yaml --json 2>/dev/null").text;
    ASSERT_EQ(run("run conf/s.yaml --trace s.trace" + set).exit, 0);
    ASSERT_EQ(shell("brokerscope show conf/s.yaml > shown.yaml && rm -r conf").exit, 0);
    EXPECT_EQ(run("run shown.yaml --json").text, report);
    EXPECT_THAT(run("replay s.trace").text, HasSubstr("replay matches"));
}

TEST_F(IncludedFiles, have_errors_at_their_own_lines) {
    write("conf/producer.properties",
          "acks=1\nbatch.size=${BATCH}\npartitioner.class=My\nretires=1\n");
    const Output output = run("run conf/s.yaml");
    EXPECT_EQ(output.exit, 2);
    EXPECT_THAT(output.text,
                AllOf(HasSubstr("conf/producer.properties:2:1: batch.size depends on ${BATCH}"),
                      HasSubstr("conf/producer.properties:3:1: partitioner.class"),
                      HasSubstr("conf/producer.properties:4:1: unknown producer setting")));
}

TEST_F(IncludedFiles, must_exist_and_fit) {
    const std::pair<const char*, const char*> cases[] = {
        {"clients.shop.producer={include: missing.properties}", "conf/missing.properties"},
        {"clients.shop.producer={include: server.properties}", "has no producer settings"},
        {"clients.shop.producer={include: {a: b}}", "expected a file name"},
        {"clients.shop.producer.include=safe.properties", "set the whole map"},
        {"cluster.config={include: server.properties}", "next to \"config\""},
    };
    for (const auto& [set, error] : cases) {
        const Output output = run(std::string("run conf/s.yaml --set '") + set + "'");
        EXPECT_EQ(output.exit, 2) << set;
        EXPECT_THAT(output.text, HasSubstr(error));
    }
}

TEST_F(IncludedFiles, a_compose_file_gives_the_brokers) {
    write("conf/compose.yml", R"(services:
  a:
    image: apache/kafka:4.1.0
    environment: {KAFKA_NODE_ID: 4, KAFKA_BROKER_RACK: east, KAFKA_NUM_IO_THREADS: 3}
  b:
    image: apache/kafka:4.1.0
    environment: {KAFKA_NODE_ID: 5, KAFKA_BROKER_RACK: west}
)");
    EXPECT_THAT(
        run("show conf/s.yaml --set 'cluster={include: compose.yml, topics: {orders: {}}}'").text,
        AllOf(HasSubstr("{id: broker-4, rack: east, config: {num.io.threads: 3}}"),
              HasSubstr("{id: broker-5, rack: west}")));
}

TEST_F(IncludedFiles, given_to_run_point_to_audit) {
    const Output output = run("run conf/server.properties");
    EXPECT_EQ(output.exit, 2);
    EXPECT_THAT(output.lines,
                testing::ElementsAre(HasSubstr("`brokerscope audit conf/server.properties`")));
}

}  // namespace
}  // namespace brokerscope::test
