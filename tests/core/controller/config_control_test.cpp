#include "core/controller/config_control.h"

#include "tests/core/controller/metadata_bench.h"

namespace brokerscope::core {
namespace {

constexpr std::int8_t topic = 2;
constexpr std::int8_t broker = 4;
using Change = IncrementalAlterConfigsRequest::AlterConfigsResource::AlterableConfig;

class ConfigControlTest : public MetadataBench {
protected:
    void SetUp() override {
        start_cluster();
        create("orders", {{1, 2, 3}});
    }
    /// Returns the error; what is granted becomes true.
    ErrorCode alter(std::int8_t type, const std::string& name, std::vector<Change> changes) {
        MetadataRecords records;
        const auto response = alter_configs(
            {image, defaults, true},
            IncrementalAlterConfigsRequest{.resources = {{type, name, std::move(changes)}}},
            records);
        MetadataDelta delta;
        for (const MetadataRecord& record : records) EXPECT_TRUE(image.apply(record, delta));
        return response.responses.at(0).error_code;
    }
    const ConfigMap& orders() { return image.topic_config("orders"); }

    const TopicConfig defaults;
};

TEST_F(ConfigControlTest, sets_removes_adds_to_and_takes_from) {
    EXPECT_EQ(alter(topic, "orders", {{"segment.bytes", 0, "1000"}}), ErrorCode::none);
    EXPECT_EQ(alter(topic, "orders", {{"cleanup.policy", 2, "compact"}}), ErrorCode::none);
    EXPECT_EQ(orders().at("cleanup.policy"), "delete,compact");
    EXPECT_EQ(alter(topic, "orders", {{"cleanup.policy", 3, "delete"}}), ErrorCode::none);
    EXPECT_EQ(orders().at("cleanup.policy"), "compact");
    EXPECT_EQ(alter(topic, "orders", {{"segment.bytes", 1, {}}}), ErrorCode::none);
    EXPECT_EQ(orders().size(), 1u);
}

TEST_F(ConfigControlTest, refuses_what_no_topic_can_have) {
    EXPECT_EQ(alter(topic, "nothing", {}), ErrorCode::unknown_topic_or_partition);
    EXPECT_EQ(alter(topic, "a b", {}), ErrorCode::invalid_topic);
    EXPECT_EQ(alter(topic, "orders", {{"segment.bites", 0, "1"}}), ErrorCode::invalid_config);
    EXPECT_EQ(alter(topic, "orders", {{"segment.bytes", 0, "few"}}), ErrorCode::invalid_config);
    EXPECT_EQ(alter(topic, "orders", {{"segment.bytes", 0, {}}}), ErrorCode::invalid_request);
    EXPECT_EQ(alter(topic, "orders", {{"segment.bytes", 2, "5"}}), ErrorCode::invalid_config);
    EXPECT_EQ(alter(topic, "orders", {{"segment.bytes", 9, "5"}}), ErrorCode::invalid_request);
    EXPECT_EQ(alter(topic, "orders", {{"segment.ms", 0, "5"}, {"segment.ms", 0, "6"}}),
              ErrorCode::invalid_request);
    EXPECT_EQ(alter(topic, "orders",
                    {{"min.compaction.lag.ms", 0, "9"}, {"max.compaction.lag.ms", 0, "5"}}),
              ErrorCode::invalid_config);
    EXPECT_TRUE(orders().empty());
}

TEST_F(ConfigControlTest, changes_of_brokers_only_what_is_for_topics_and_for_all) {
    EXPECT_EQ(alter(broker, "", {{"log.segment.bytes", 0, "1000"}}), ErrorCode::none);
    EXPECT_EQ(image.default_config().at("log.segment.bytes"), "1000");
    EXPECT_EQ(alter(broker, "", {{"log.segment.bytes", 0, "few"}}), ErrorCode::invalid_request);
    EXPECT_EQ(alter(broker, "", {{"num.io.threads", 0, "9"}}), ErrorCode::invalid_request);
    EXPECT_EQ(alter(broker, "", {{"no.such.thing", 0, "9"}}), ErrorCode::invalid_request);
    EXPECT_EQ(alter(broker, "1", {{"log.segment.bytes", 0, "9000"}}), ErrorCode::none);
    EXPECT_EQ(image.dynamic_config(BrokerId{1}).at("log.segment.bytes"), "9000");
    EXPECT_EQ(image.dynamic_config(BrokerId{2}).at("log.segment.bytes"), "1000");
    EXPECT_EQ(alter(broker, "9", {{"log.segment.bytes", 0, "9000"}}), ErrorCode::invalid_request);
    EXPECT_EQ(alter(64, "billing", {}), ErrorCode::invalid_request);
    EXPECT_EQ(alter(broker, "", {{"min.insync.replicas", 1, {}}}), ErrorCode::invalid_config);
}

TEST_F(ConfigControlTest, only_looks_if_that_is_all_that_is_asked) {
    MetadataRecords records;
    const AlterConfigsRequest request{.resources = {{topic, "orders", {{"segment.ms", "5"}}}},
                                      .validate_only = true};
    const auto response = alter_configs({image, defaults}, request, records);
    EXPECT_EQ(response.responses.at(0).error_code, ErrorCode::none);
    EXPECT_TRUE(records.empty());
}

}  // namespace
}  // namespace brokerscope::core
