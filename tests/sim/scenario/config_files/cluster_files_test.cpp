// Files that describe a cluster or its topics: Compose, Strimzi, kafka-topics.sh --describe.

#include "tests/sim/scenario/config_files/read_back.h"

namespace brokerscope::sim::config_files {
namespace {

TEST(ComposeFiles, brokers_are_told_from_controllers_tools_and_setup_jobs) {
    const ConfigFile file = parsed("compose.yaml", R"(
x-common: &common
  KAFKA_PROCESS_ROLES: broker
  KAFKA_MIN_INSYNC_REPLICAS: ${MIN_ISR:-2}
services:
  controller:
    image: apache/kafka:4.1.0
    environment: {KAFKA_PROCESS_ROLES: controller, KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "true"}
  a:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_MIN_INSYNC_REPLICAS: 1
      <<: *common
      KAFKA_NODE_ID: 4
      KAFKA_BROKER_RACK: east
  b:
    extends: a
    environment: {KAFKA_NODE_ID: 5, KAFKA_CFG_NUM_PARTITIONS: 9, <<: [*common]}
  ui:
    image: provectuslabs/kafka-ui
    environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181"}
  setup:
    image: apache/kafka:4.1.0
    command: |
      # one topic
      kafka-topics.sh --create --topic orders --partitions=6 \
        --replication-factor 2 --config cleanup.policy=compact; echo done
)");
    ASSERT_EQ(file.brokers.size(), 2U);
    EXPECT_EQ(listed(file.brokers[0].settings), "process.roles=broker min.insync.replicas=1");
    EXPECT_EQ(listed(file.brokers[1].settings), "process.roles=broker min.insync.replicas=2");
    EXPECT_EQ(file.brokers[1].id, 5);
    EXPECT_EQ(file.brokers[1].rack, "east");
    EXPECT_THAT(listed(file.controller_nodes.at(0).settings),
                HasSubstr("unclean.leader.election.enable=true"));
    ASSERT_EQ(file.topics.size(), 1U);
    EXPECT_EQ(listed(file.topics[0]), "orders 6x2 cleanup.policy=compact");
    EXPECT_THAT(assumed(file), HasSubstr("ui, setup"));
    EXPECT_THAT(assumed(file), HasSubstr("KAFKA_CFG_NUM_PARTITIONS has no effect"));
    EXPECT_EQ(
        spell_setting(file, ConfigRole::broker, "unclean.leader.election.enable", "false").text,
        "KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: \"false\"");
    EXPECT_EQ(spell_setting(file, ConfigRole::topic, "replication.factor", "3", "orders").text,
              "--replication-factor 3");
}

TEST(ComposeFiles, bitnami_has_its_own_prefix_and_defaults) {
    const ConfigFile file = parsed("compose.yaml", R"(
services:
  kafka:
    image: docker.io/bitnami/kafka:3.7
    deploy: {replicas: 3}
    environment:
      - KAFKA_CFG_NUM_PARTITIONS=4
      - KAFKA_MIN_INSYNC_REPLICAS=2
      - KAFKA_CFG_DEFAULT_REPLICATION_FACTOR
)");
    ASSERT_EQ(file.brokers.size(), 3U);
    EXPECT_EQ(listed(file.brokers[2].settings),
              "num.partitions=4 offsets.topic.replication.factor=1 "
              "transaction.state.log.replication.factor=1 transaction.state.log.min.isr=1");
    ASSERT_EQ(file.placeholders.size(), 1U);
    EXPECT_EQ(file.placeholders[0].setting, "default.replication.factor");
    EXPECT_EQ(spell_setting(file, ConfigRole::broker, "min.insync.replicas", "2").text,
              "KAFKA_CFG_MIN_INSYNC_REPLICAS=2");
}

TEST(ComposeFiles, wurstmeister_lists_its_topics_in_a_variable) {
    const ConfigFile file = parsed("x.yml", R"(
kafka:
  build: .
  environment: {KAFKA_ZOOKEEPER_CONNECT: zk, KAFKA_CREATE_TOPICS: "a:2:1,b:1:1:compact"}
)");
    ASSERT_EQ(file.topics.size(), 2U);
    EXPECT_EQ(listed(file.topics[1]), "b 1x1 cleanup.policy=compact");
    EXPECT_EQ(spell_setting(file, ConfigRole::topic, "replication.factor", "3", "a").text,
              "KAFKA_CREATE_TOPICS: a:2:3");
}

TEST(StrimziFiles, node_pools_give_the_brokers_and_topics_their_settings) {
    const ConfigFile file = parsed("x", R"(
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
spec: {replicas: 3, roles: [controller], storage: {type: ephemeral}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: main}
spec: {replicas: 4, roles: [broker]}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
spec:
  kafka:
    rack: {topologyKey: zone}
    config: {min.insync.replicas: "1"}
---
apiVersion: v1
kind: List
items:
  - apiVersion: kafka.strimzi.io/v1
    kind: KafkaTopic
    metadata: {name: resource}
    spec: {topicName: Orders_1, partitions: 12, replicas: 2, config: {retention.ms: 1000}}
)");
    ASSERT_EQ(file.brokers.size(), 4U);
    EXPECT_TRUE(file.whole_cluster);
    EXPECT_TRUE(file.not_modeled.empty());
    EXPECT_EQ(listed(file.brokers[3].settings), "min.insync.replicas=1");
    EXPECT_EQ(file.brokers[3].rack, file.brokers[0].rack);
    ASSERT_EQ(file.topics.size(), 1U);
    EXPECT_EQ(listed(file.topics[0]), "Orders_1 12x2 retention.ms=1000");
    const Spelled change = spell_setting(file, ConfigRole::broker, "min.insync.replicas", "2");
    EXPECT_EQ(change.section + " " + change.text, "spec.kafka.config min.insync.replicas: 2");
    EXPECT_EQ(change.line, 16);
    EXPECT_EQ(spell_setting(file, ConfigRole::topic, "replication.factor", "3", "Orders_1").text,
              "replicas: 3");
}

TEST(TopicDescriptions, old_and_new_output_is_read) {
    const ConfigFile file = parsed(
        "x",
        "$ kafka-topics.sh --describe\n"
        "Topic: a\tTopicId: q\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: "
        "cleanup.policy=compact,delete,min.insync.replicas=2\n"
        "\tTopic: a\tPartition: 0\tLeader: none\tReplicas: 0,7\tIsr: \tElr: \tLastKnownElr: \n"
        "\tTopic: a\tPartition: 1\tLeader: 7\tReplicas: 7,0\tIsr: 7\n"
        "Topic:b   PartitionCount:2   ReplicationFactor:1   Configs:\n"
        "    Topic: b  Partition: 0  Leader: 0  Replicas: 0  Isr: 0\n");
    ASSERT_EQ(file.topics.size(), 2U);
    EXPECT_EQ(listed(file.topics[0]), "a 2x2 cleanup.policy=compact,delete min.insync.replicas=2");
    EXPECT_THAT(file.topics[0].replicas, ElementsAre(ElementsAre(0, 7), ElementsAre(7, 0)));
    EXPECT_EQ(listed(file.topics[1]), "b 2x1 ");
    EXPECT_TRUE(file.topics[1].replicas.empty());
    EXPECT_EQ(spell_setting(file, ConfigRole::topic, "flush.messages", "1", "b").text,
              "kafka-configs.sh --alter --topic b --add-config flush.messages=1");
}

}  // namespace
}  // namespace brokerscope::sim::config_files
