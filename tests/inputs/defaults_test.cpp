// Defaults that a scenario inherits from its brokers and from a client's library.

#include "tests/inputs/command_folder.h"

#include <set>

namespace brokerscope::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

class BrokerDefaults : public CommandFolder {
protected:
    BrokerDefaults() {
        write("s.yaml", R"(scenario: s
title: Defaults
cluster:
  brokers: 3
  config: {default.replication.factor: 3, num.partitions: 8}
  topics: {a: {}, b: {partitions: 2}, c: {replication.factor: 1}, d: {replicas: [[1, 2]]}}
clients: {shop: {send: {topic: a, count: 1}}}
faults: [{at: 1s, do: {create-topic: {topic: e}}}]
expect: {acked: 1}
variants:
  - {name: two, set: {'cluster.config."default.replication.factor"': 2}}
)");
    }
    /// `TOPIC PARTITIONSxREPLICAS` for each topic of a run.
    std::vector<std::string> topics(const std::string& arguments) const {
        return shell("brokerscope trace " + arguments +
                     " --kind topic.created --fields | sed -nE "
                     "'s/.*topic (.), partitions ([0-9]+), replication_factor ([0-9]+).*/\\1 "
                     "\\2x\\3/p'")
            .lines;
    }
};

TEST_F(BrokerDefaults, apply_to_what_a_topic_does_not_set) {
    EXPECT_THAT(topics("s.yaml"), ElementsAre("a 8x3", "b 2x3", "c 8x1", "d 1x2", "e 8x3"));
    EXPECT_THAT(topics(R"(s.yaml --variant two --set 'cluster.config."num.partitions"=4')"),
                ElementsAre("a 4x2", "b 2x2", "c 4x1", "d 1x2", "e 4x2"));
}

TEST_F(BrokerDefaults, survive_show_and_a_saved_trace) {
    ASSERT_EQ(shell("brokerscope show s.yaml > shown.yaml").exit, 0);
    EXPECT_EQ(topics("shown.yaml"), topics("s.yaml"));
    ASSERT_EQ(run("run s.yaml --trace s.trace").exit, 0);
    EXPECT_THAT(run("replay s.trace").text, HasSubstr("replay matches"));
}

TEST_F(BrokerDefaults, are_rejected_where_a_topic_cannot_have_them) {
    const Output few = run("run s.yaml --set cluster.brokers=2");
    EXPECT_EQ(few.exit, 2);
    EXPECT_THAT(few.text, HasSubstr("topic a gets default.replication.factor=3 from the brokers, "
                                    "which exceeds the number of brokers (2)"));
    EXPECT_THAT(few.text, Not(HasSubstr("topic c")));
    const Output many = run(R"(run s.yaml --set 'cluster.config."num.partitions"=10001')");
    EXPECT_EQ(many.exit, 2);
    EXPECT_THAT(many.text, HasSubstr("num.partitions: 10001 exceeds the limit of 10000"));
}

TEST_F(BrokerDefaults, can_give_a_topic_more_partitions_than_one_request_creates) {
    write("wide.yaml", R"(scenario: wide
title: Wide
cluster: {brokers: 1, config: {num.partitions: 10000}, topics: {a: {}}}
clients: {shop: {send: {topic: a, partition: 9999, count: 3}}}
expect: {acked: 3})");
    const Output output = run("run wide.yaml");
    EXPECT_EQ(output.exit, 0) << output.text;
}

class KeyHashes : public CommandFolder {
protected:
    /// The partitions, of 10, of the keys account-1, account-2, account-1, ….
    std::string partitions(const std::string& profile, const std::string& settings,
                           int count = 2) const {
        write("s.yaml", R"(scenario: s
title: Keys
cluster: {brokers: 1, topics: {t: {partitions: 10}}}
expect: {}
clients:
  shop:
    profile: )" + profile + "\n    producer: {" +
                            settings + "}\n    send: {topic: t, count: " + std::to_string(count) +
                            R"(, every: 1s, key: "account-{2 - n % 2}"})");
        return shell(
                   "brokerscope trace s.yaml --kind record.sent 2>err | grep -oE ' t/[0-9]' | tr "
                   "-d ' t/\\n'")
            .text;
    }
};

TEST_F(KeyHashes, each_library_uses_its_own) {
    EXPECT_EQ(partitions("java-4.1", ""), "04");
    EXPECT_EQ(partitions("librdkafka-2.0", ""), "02");
    EXPECT_EQ(partitions("librdkafka-1.8", ""), "02");
    EXPECT_EQ(partitions("librdkafka-2.0", "partitioner: murmur2_random"), "04");
    EXPECT_EQ(partitions("librdkafka-2.0", "partitioner: fnv1a"), "45");
    const std::string spread = partitions("librdkafka-2.0", "partitioner: random", 20);
    EXPECT_GT(std::set(spread.begin(), spread.end()).size(), 4u) << spread;
}

TEST_F(KeyHashes, the_java_client_ignores_the_partitioner_of_librdkafka_with_a_warning) {
    EXPECT_EQ(partitions("java-4.1", "partitioner: fnv1a"), "04");
    EXPECT_THAT(read("err"), HasSubstr("the Java client ignores this librdkafka setting"));
}

TEST_F(KeyHashes, two_libraries_reorder_a_key_unless_they_hash_alike) {
    const Output output =
        run("run --all-variants " + input_file("two-libraries-two-partitions.yaml"));
    EXPECT_EQ(output.exit, 0) << output.text;
}

}  // namespace
}  // namespace brokerscope::test
