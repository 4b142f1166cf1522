// How files become a scenario and changes, without running anything.

#include "sim/audit/remedies.h"
#include "sim/scenario/load.h"
#include "tests/sim/audit/audited_files.h"
#include "tests/support/paths.h"

#include <filesystem>

namespace brokerscope::sim::audit {
namespace {

using scenario::FaultModel;

Intake taken(const std::vector<ConfigFile>& files, const AuditOptions& options = {}) {
    auto intake = take_in(files, options);
    EXPECT_TRUE(intake.has_value()) << intake.error();
    return intake.value_or(Intake{});
}

/// `file: text` for every change that could help.
std::vector<std::string> changes_for(const std::vector<ConfigFile>& files, Question question,
                                     FaultModel model = FaultModel::one_broker) {
    const Intake intake = taken(files);
    std::vector<std::string> lines;
    for (const FileChange& change :
         spell(intake.setup, remedies_for(intake.setup, question, model, Wording("en")),
               Wording("en")))
        lines.push_back(change.file + ": " + change.spelled.text);
    return lines;
}

TEST(AuditSetup, warns_of_a_quorum_that_survives_no_failure) {
    const auto warnings = [](const std::string& voters) {
        const std::string text = "process.roles=broker,controller\nnode.id=1\n";
        return taken(files_of({{"server.properties", text + "controller.quorum.voters=" + voters}}))
            .warnings;
    };
    EXPECT_THAT(warnings("1@a:9093,2@b:9093"), ElementsAre(HasSubstr("quorum of 2 survives no")));
    EXPECT_THAT(warnings("1@a:9093,2@b:9093,3@c:9093"), testing::IsEmpty());
}

TEST(AuditSetup, every_sample_gives_a_valid_scenario_with_every_remedy) {
    for (const auto& sample :
         std::filesystem::directory_iterator(source_path("tests/inputs/files/configs"))) {
        const auto file = config_files::read_config_file(sample.path());
        ASSERT_TRUE(file.has_value()) << file.error();
        const std::vector files{*file};
        const Intake intake = taken(files);
        EXPECT_TRUE(intake.gaps.empty()) << sample.path();
        for (std::size_t question = 0; question < question_names.size(); ++question) {
            const std::string text = scenario_text(with_remedies(
                intake.setup, remedies_for(intake.setup, static_cast<Question>(question),
                                           FaultModel::power, Wording("en"))));
            const auto loaded = scenario::load(text, "audit");
            EXPECT_TRUE(loaded.has_value()) << text << loaded.error().lines().front();
        }
    }
}

TEST(AuditSetup, the_least_durable_topic_and_its_worst_partition_are_simulated) {
    const auto files = files_of(
        {{"1.properties", "broker.id=1\nbroker.rack=a\nmin.insync.replicas=2"},
         {"2.properties", "broker.id=2\nbroker.rack=a\nmin.insync.replicas=2"},
         {"3.properties", "broker.id=3\nbroker.rack=B 1"},
         {"topics.txt",
          "Topic: safe PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=2\n"
          "Topic: weak PartitionCount: 3 ReplicationFactor: 2 Configs:\n"
          "Topic: weak Partition: 0 Replicas: 1,3\nTopic: weak Partition: 1 Replicas: 3,2\n"
          "Topic: weak Partition: 2 Replicas: 2,1\n"}});
    const Intake intake = taken(files);
    EXPECT_EQ(intake.setup.topic_name, "weak");
    EXPECT_EQ(intake.setup.topic_setting("min.insync.replicas"), "1");
    EXPECT_THAT(intake.setup.replicas, ElementsAre(ElementsAre(2, 1), ElementsAre(1, 3)));
    EXPECT_THAT(intake.assumed, Contains(HasSubstr("settings differ")));
    EXPECT_TRUE(scenario::load(scenario_text(intake.setup), "audit").has_value());
    EXPECT_EQ(taken(files, {.topic = "safe"}).setup.replication_factor, 3);
    EXPECT_FALSE(take_in(files, {.topic = "other"}).has_value());
}

TEST(AuditSetup, a_large_cluster_is_scaled_down_and_keeps_its_racks) {
    const auto files = files_of({{"kafka.yaml",
                                  "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\n"
                                  "spec: {kafka: {replicas: 90, rack: {topologyKey: z}}}"}});
    const Intake intake = taken(files);
    EXPECT_EQ(intake.setup.brokers.size(), 6U);
    EXPECT_EQ(std::ranges::count(intake.setup.brokers, "zone-3", &SetupBroker::rack), 2);
}

TEST(AuditSetup, changes_go_where_the_value_comes_from) {
    EXPECT_THAT(
        changes_for(
            files_of({{"c.yml", "services: {k: {image: kafka, environment: [KAFKA_NODE_ID=1]}}"},
                      {"t.txt",
                       "Topic: t PartitionCount: 1 ReplicationFactor: 1 "
                       "Configs: unclean.leader.election.enable=true"},
                      {"p.conf", "request.required.acks=1"}}),
            Question::loss),
        ElementsAre("t.txt: kafka-reassign-partitions.sh: 3 replicas for each partition of t",
                    "c.yml: run 3 brokers", "c.yml: KAFKA_MIN_INSYNC_REPLICAS=2",
                    "t.txt: kafka-configs.sh --alter --topic t --add-config "
                    "unclean.leader.election.enable=false",
                    "p.conf: request.required.acks=all"));
    EXPECT_THAT(
        changes_for(files_of({{"p.conf", "message.timeout.ms=10"}}), Question::availability),
        ElementsAre("p.conf: message.timeout.ms=120000"));
}

TEST(AuditSetup, what_is_not_simulated_is_a_gap_unless_it_is_waived) {
    const auto files = files_of({{"p.properties",
                                  "acks=${ACKS}\nclient.id=${ID}\n"
                                  "partitioner.class=com.example.Mine\nmin.insync.replicas=2"}});
    const Intake intake = taken(files);
    std::vector<std::string> keys;
    keys.reserve(intake.gaps.size());
    for (const Gap& gap : intake.gaps) keys.push_back(gap.key);
    EXPECT_THAT(keys, ElementsAre("partitioner.class", "acks"));
    EXPECT_THAT(intake.assumed, Contains(HasSubstr("for this kind of file: min.insync.replicas")));
    EXPECT_TRUE(taken(files, {.ignored = keys}).gaps.empty());
}

TEST(AuditSetup, a_misspelled_key_has_no_effect_and_is_pointed_out) {
    const auto files = files_of(
        {{"producer.properties", "bootstrap.servers=a:1\nack=1\nenable_idempotence=false\n"}});
    const Intake intake = taken(files);
    EXPECT_EQ(intake.setup.producer.get("acks"), "all");
    EXPECT_THAT(intake.warnings, Contains(HasSubstr(": ack is not a setting, so Kafka ignores it. "
                                                    "Did you mean acks?")));
    EXPECT_THAT(intake.warnings, Contains(HasSubstr("Did you mean enable.idempotence?")));
}

TEST(AuditSetup, an_invalid_value_is_reported_with_its_place) {
    const auto result = take_in(files_of({{"p.properties", "\nacks=all # hunter2"}}), {});
    ASSERT_FALSE(result.has_value());
    EXPECT_THAT(result.error(), HasSubstr("p.properties:2: acks: expected"));
    EXPECT_THAT(result.error(), Not(HasSubstr("hunter2")));
    const auto conflict =
        take_in(files_of({{"p.properties", "acks=1\nenable.idempotence=true"}}), {});
    ASSERT_FALSE(conflict.has_value());
    EXPECT_THAT(conflict.error(), HasSubstr("requires acks=all"));
}

std::vector<ConfigFile> compose_with(const std::string& image) {
    return files_of({{"compose.yaml", "services:\n  kafka:\n    image: " + image +
                                          "\n    environment: {KAFKA_NODE_ID: 1, "
                                          "KAFKA_LISTENERS: 'PLAINTEXT://:9092'}\n"}});
}

TEST(AuditSetup, the_version_comes_from_the_files) {
    const std::pair<std::string, std::string> images[] = {
        {"apache/kafka:4.3.1", "4.3.1"},
        {"apache/kafka:4.4.7", "4.4"},
        {"apache/kafka:latest", "4.1"},
        {"apache/kafka:${VERSION:-3.9.0}", "3.9.0"},
        {"localhost:5000/apache/kafka", "4.1"},
        {"bitnami/kafka:3.6.1-debian-11-r0", "3.6.1"},
        {"docker.io/bitnami/kafka:2", "2.8"},
        {"confluentinc/cp-kafka:5.5.3", "2.5"},
        {"confluentinc/cp-kafka:6.2.0", "2.8"},
        {"confluentinc/cp-server:7.8.0", "3.8"},
        {"wurstmeister/kafka:2.13-2.7.1", "2.7.1"},
        {"quay.io/strimzi/kafka:0.45.0-kafka-3.9.0", "3.9.0"},
        {"example/kafka:1.0.0", "4.1"},
    };
    for (const auto& [image, version] : images)
        EXPECT_THAT(scenario_text(taken(compose_with(image)).setup),
                    HasSubstr("version: \"" + version + "\""))
            << image;
    const auto files =
        files_of({{"kafka.yaml",
                   "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nspec:\n  kafka:\n"
                   "    version: 3.8.0\n    replicas: 3\n"},
                  {"server.properties", "broker.id=7\ninter.broker.protocol.version=3.6-IV2\n"}});
    EXPECT_EQ(taken({files[0]}).setup.release, core::release_from("3.8.0"));
    const Intake both = taken(files);
    EXPECT_THAT(both.assumed, testing::Contains("Kafka 3.6 with KRaft, from server.properties:2"));
    EXPECT_THAT(both.assumed, testing::Contains(HasSubstr("without KAFKA-15583, KIP-966;")));
}

TEST(AuditSetup, an_unknown_version_gets_the_list_unless_one_is_chosen) {
    const auto files = compose_with("apache/kafka:9.1.0");
    const auto intake = take_in(files, {});
    ASSERT_FALSE(intake.has_value());
    EXPECT_THAT(intake.error(), testing::AllOf(HasSubstr("compose.yaml:3"), HasSubstr("4.3, 4.4")));
    const auto chosen = core::release_from("4.4");
    EXPECT_EQ(taken(files, {.release = chosen}).setup.release, chosen);
}

}  // namespace
}  // namespace brokerscope::sim::audit
