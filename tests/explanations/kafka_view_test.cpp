// Kafka's log lines and metrics in `explain --full`.

#include "tests/explanations/explain_command.h"

namespace brokerscope::test {

namespace {

std::string sample(const std::string& arguments) {
    return on_one_line(explained("--full " + arguments));
}

void expect_facts(const std::string& text, std::initializer_list<const char*> facts,
                  std::initializer_list<const char*> absent = {}) {
    for (const char* fact : facts) EXPECT_THAT(text, testing::HasSubstr(fact));
    for (const char* fact : absent) EXPECT_THAT(text, testing::Not(testing::HasSubstr(fact)));
}

TEST(KafkaView, has_the_lines_that_people_search_for) {
    const std::string reports = "../../../cli/reports/";
    expect_facts(sample("side-no-room-anywhere.yaml"), {"No space left on device"});
    expect_facts(sample(reports + "close-within-no-time.yaml"),
                 {"Proceeding to force close the producer"});
    expect_facts(sample(reports + "min-poll-interval.yaml"), {"consumer poll timeout has expired"});
    expect_facts(sample(reports + "isr-flapping.yaml"),
                 {"UnderMinIsrPartitionCount", "IsrShrinksPerSec"});
}

TEST(KafkaView, a_timeout_that_the_broker_reports_is_not_logged_as_a_disconnect) {
    expect_facts(sample("broker-times-out.yaml"),
                 {"Got error produce response with correlation id 15 "},
                 {"PRODUCE request with correlation id 15 "});
}

TEST(KafkaView, metrics_forget_a_revoked_partition_and_a_removed_replica) {
    const auto ends_above_zero = [&](const char* file, const std::string& metric) {
        return std::regex_search(sample(file), std::regex(metric + R"( \d+ → \d+ → [1-9])"));
    };
    EXPECT_FALSE(ends_above_zero("revoked-partition.yaml", "billing-1 records-lag"));
    EXPECT_FALSE(ends_above_zero("moved-partition.yaml", "UnderReplicatedPartitions"));
}

TEST(KafkaView, only_a_leader_that_asks_for_an_isr_change_logs_and_counts_it) {
    expect_facts(sample("fenced-leader.yaml"), {"UnderReplicatedPartitions"},
                 {"IsrShrinksPerSec", "ISR updated to"});
}

TEST(KafkaView, a_broker_that_is_down_reports_no_metrics) {
    expect_facts(sample("no-metrics-while-down.yaml"), {"What its metrics would show"},
                 {"broker-1 UnderReplicatedPartitions"});
}

TEST(KafkaView, a_node_logs_and_measures_only_what_it_knows) {
    expect_facts(sample("isolated-leader-shrinks-its-isr.yaml"), {"Shrinking ISR from 3,4,5 to 3"});
    expect_facts(sample("offline-partitions.yaml"), {"OfflinePartitionsCount"},
                 {"broker-1 OfflinePartitionsCount"});
}

TEST(KafkaView, logs_and_metrics_are_those_of_the_node_in_question) {
    expect_facts(sample("exits-while-connecting.yaml"), {"would log"}, {"setup timeout"});
    expect_facts(sample("consumer-protocol-logger.yaml"), {"internals.CommitRequestManager)"});
    expect_facts(sample("transactional-log-prefix.yaml"),
                 {"clientId=shop, transactionalId=shop-tx]"});
    expect_facts(sample("offsets-topic-below-minimum.yaml"),
                 {"broker-2 UnderMinIsrPartitionCount 0 → 7"});
    expect_facts(sample("librdkafka-expires-a-record.yaml"), {"does not use the Java client"},
                 {"TimeoutException"});
}

}  // namespace

}  // namespace brokerscope::test
