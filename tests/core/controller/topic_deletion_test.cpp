#include "core/controller/topic_deletion.h"

#include "tests/core/controller/metadata_bench.h"

namespace brokerscope::core {
namespace {

class TopicDeletion : public MetadataBench {
protected:
    void SetUp() override {
        start_cluster();
        create("orders", {{1, 2}, {2, 3}}, {{"min.insync.replicas", "2"}});
        create("payments", {{1}});
        tracer.take();
    }
    Uuid id_of(const std::string& topic) const { return image.find_topic(topic)->id; }
    std::vector<ErrorCode> submit(const DeleteTopicsRequest& request) {
        MetadataRecords records;
        const DeleteTopicsResponse response = delete_topics(image, request, records);
        apply(records);
        std::vector<ErrorCode> errors;
        for (const auto& result : response.responses) errors.push_back(result.error_code);
        return errors;
    }
    using Errors = std::vector<ErrorCode>;
};

TEST_F(TopicDeletion, takes_partitions_and_configuration_with_it) {
    EXPECT_EQ(submit({.topics = {{"orders", {}}}}), Errors{ErrorCode::none});
    EXPECT_EQ(image.find_topic("orders"), nullptr);
    EXPECT_TRUE(image.topic_config("orders").empty());
    EXPECT_NE(image.find_topic("payments"), nullptr);
    EXPECT_EQ(tracer.take(), Told{"topic.deleted"});
}

TEST_F(TopicDeletion, a_name_that_comes_back_has_another_id_and_begins_at_epoch_0) {
    const Uuid before = id_of("payments");
    lose(1);
    EXPECT_GT(partition("payments").leader_epoch, LeaderEpoch{0});
    submit({.topics = {{"payments", {}}}});
    create("payments", {{2}});
    EXPECT_NE(id_of("payments"), before);
    EXPECT_EQ(partition("payments").leader_epoch, LeaderEpoch{0});
}

TEST_F(TopicDeletion, goes_by_id_too) {
    EXPECT_EQ(submit({.topics = {{std::nullopt, id_of("orders")}}}), Errors{ErrorCode::none});
    EXPECT_EQ(image.find_topic("orders"), nullptr);
    EXPECT_EQ(submit({.topic_names = {"payments"}}), Errors{ErrorCode::none})
        << "as requests before version 6 have it";
}

TEST_F(TopicDeletion, what_cannot_be_is_refused_and_the_rest_is_done) {
    EXPECT_EQ(submit({.topics = {{"refunds", {}}, {"payments", {}}}}),
              (Errors{ErrorCode::none, ErrorCode::unknown_topic_or_partition}));
    EXPECT_EQ(submit({.topics = {{std::nullopt, Uuid{{7}}}}}), Errors{ErrorCode::unknown_topic_id});
    EXPECT_EQ(submit({.topics = {{std::nullopt, {}}}}), Errors{ErrorCode::invalid_request});
    EXPECT_EQ(submit({.topics = {{"orders", id_of("orders")}}}),
              Errors{ErrorCode::invalid_request});
    EXPECT_EQ(submit({.topics = {{"orders", {}}, {"orders", {}}}}),
              Errors{ErrorCode::invalid_request});
    EXPECT_EQ(submit({.topics = {{"orders", {}}, {std::nullopt, id_of("orders")}}}),
              Errors{ErrorCode::invalid_request});
    EXPECT_NE(image.find_topic("orders"), nullptr);
}

}  // namespace
}  // namespace brokerscope::core
