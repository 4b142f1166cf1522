// What administrators ask brokers for, in a cluster of three, and what becomes of requests that
// nobody can read.

#include "core/protocol/messages.h"
#include "tests/core/broker/chaos_cluster.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace brokerscope::tests {
namespace {

using namespace core;

constexpr std::int8_t topic_type = 2;
constexpr std::int8_t broker_type = 4;

class Administration : public testing::Test {
protected:
    Administration() { cluster_.start("orders", 2, 3); }

    template <class Request>
    ResponseOf<Request> ask(std::int32_t broker, const Request& request) {
        const auto told = std::make_shared<std::optional<ResponseOf<Request>>>();
        cluster_.send(broker, request, [told](const Answer<ResponseOf<Request>>& answer) {
            if (answer) *told = *answer;
        });
        cluster_.world().run_for(seconds(1));
        EXPECT_TRUE(told->has_value()) << to_string(Request::api);
        return told->value_or(ResponseOf<Request>{});
    }

    std::int32_t coordinator_of(const std::string& group) {
        ask(1, FindCoordinatorRequest{.coordinator_keys = {group}});
        cluster_.world().run_for(seconds(5));  // the offsets topic is made meanwhile
        const auto told = ask(1, FindCoordinatorRequest{.coordinator_keys = {group}});
        return told.coordinators.at(0).node_id;
    }

    /// A setting of a resource, as a broker describes it.
    DescribeConfigsResponse::DescribeConfigsResult::DescribeConfigsResourceResult setting(
        std::int8_t type, const std::string& resource, const std::string& name) {
        const auto response =
            ask(2, DescribeConfigsRequest{.resources = {{type, resource, {{name}}}},
                                          .include_synonyms = true});
        const auto& result = response.results.at(0);
        EXPECT_EQ(result.error_code, ErrorCode::none) << result.error_message.value_or("");
        EXPECT_EQ(result.configs.size(), 1u);
        return result.configs.at(0);
    }

    IncrementalAlterConfigsResponse alter(std::int8_t type, const std::string& resource,
                                          const std::string& name,
                                          std::optional<std::string> value) {
        const std::int8_t operation = value ? 0 : 1;
        return ask(3, IncrementalAlterConfigsRequest{
                          .resources = {{type, resource, {{name, operation, value}}}}});
    }

    ChaosCluster cluster_{{}, {}};
};

TEST_F(Administration, a_topics_setting_is_changed_and_tells_who_set_it) {
    auto retention = setting(topic_type, "orders", "retention.ms");
    EXPECT_EQ(retention.value, "604800000") << "brokers say it in hours";
    EXPECT_EQ(retention.config_source, 5);
    EXPECT_TRUE(retention.synonyms.empty()) << "log.retention.ms is not set";
    EXPECT_EQ(setting(topic_type, "orders", "min.insync.replicas").config_source, 1);

    const auto altered = alter(topic_type, "orders", "retention.ms", "7000");
    EXPECT_EQ(altered.responses.at(0).error_code, ErrorCode::none);
    retention = setting(topic_type, "orders", "retention.ms");
    EXPECT_EQ(retention.value, "7000");
    EXPECT_EQ(retention.config_source, 1);
    alter(topic_type, "orders", "retention.ms", std::nullopt);
    EXPECT_EQ(setting(topic_type, "orders", "retention.ms").value, "604800000");
}

TEST_F(Administration, settings_of_all_brokers_reach_every_topic) {
    const auto altered = alter(broker_type, "", "log.retention.ms", "9000");
    EXPECT_EQ(altered.responses.at(0).error_code, ErrorCode::none);
    const auto retention = setting(topic_type, "orders", "retention.ms");
    EXPECT_EQ(retention.value, "9000");
    EXPECT_EQ(retention.config_source, 3);
    EXPECT_EQ(setting(broker_type, "", "log.retention.ms").value, "9000");
    EXPECT_FALSE(setting(broker_type, "2", "log.retention.ms").read_only);
    EXPECT_TRUE(setting(broker_type, "2", "num.io.threads").read_only);
    EXPECT_EQ(setting(broker_type, "2", "node.id").value, "2");
}

TEST_F(Administration, the_old_way_replaces_all_settings_of_a_topic) {
    const auto answer =
        ask(1, AlterConfigsRequest{.resources = {{topic_type, "orders", {{"retention.ms", "5"}}}}});
    EXPECT_EQ(answer.responses.at(0).error_code, ErrorCode::none);
    EXPECT_EQ(setting(topic_type, "orders", "retention.ms").value, "5");
    EXPECT_EQ(setting(topic_type, "orders", "min.insync.replicas").value, "1") << "not named";
}

TEST_F(Administration, the_cluster_is_described_with_those_who_are_away) {
    cluster_.world().crash(cluster_.world().node("broker-3"));
    cluster_.world().run_for(seconds(15));
    const auto living = ask(1, DescribeClusterRequest{});
    EXPECT_EQ(living.brokers.size(), 2u);
    EXPECT_EQ(living.cluster_id, "chaos");
    EXPECT_EQ(living.controller_id, 1);
    const auto all = ask(1, DescribeClusterRequest{.include_fenced_brokers = true});
    ASSERT_EQ(all.brokers.size(), 3u);
    EXPECT_TRUE(all.brokers.at(2).is_fenced);
    EXPECT_EQ(ask(1, DescribeClusterRequest{.endpoint_type = 2}).error_code,
              ErrorCode::mismatched_endpoint_type);
}

TEST_F(Administration, who_asks_what_is_allowed_hears_all_of_it) {
    MetadataRequest asked{.topics = {{{.name = "orders"}}}};
    EXPECT_EQ(ask(1, asked).topics.at(0).topic_authorized_operations, INT32_MIN);
    asked.include_topic_authorized_operations = true;
    EXPECT_EQ(ask(1, asked).topics.at(0).topic_authorized_operations, 0xDF8);

    const FindCoordinatorRequest find{.coordinator_keys = {"billing"}};
    ask(1, find);  // makes the topic that keeps groups
    const std::int32_t coordinator = ask(1, find).coordinators.at(0).node_id;
    ask(coordinator, OffsetCommitRequest{.group_id = "billing", .topics = {{"orders", {{0, 0}}}}});
    const auto groups =
        ask(coordinator, DescribeGroupsRequest{.groups = {"billing", "nobody"},
                                               .include_authorized_operations = true});
    EXPECT_EQ(groups.groups.at(0).authorized_operations, 0xD48);
    EXPECT_EQ(groups.groups.at(1).authorized_operations, INT32_MIN);
}

TEST_F(Administration, partitions_are_described_a_page_at_a_time) {
    DescribeTopicPartitionsRequest request{.response_partition_limit = 2};
    const auto first = ask(1, request);
    ASSERT_EQ(first.topics.at(0).partitions.size(), 2u);
    EXPECT_EQ(first.topics[0].partitions[1].replica_nodes, (std::vector{1, 2, 3}));
    ASSERT_TRUE(first.next_cursor.has_value());
    request.cursor = {first.next_cursor->topic_name, first.next_cursor->partition_index};
    const auto rest = ask(1, request);
    ASSERT_EQ(rest.topics.at(0).partitions.size(), 1u);
    EXPECT_EQ(rest.topics[0].partitions[0].partition_index, 2);
    EXPECT_FALSE(rest.next_cursor.has_value());
    EXPECT_EQ(
        ask(1, DescribeTopicPartitionsRequest{.topics = {{"nothing"}}}).topics.at(0).error_code,
        ErrorCode::unknown_topic_or_partition);
}

// Kafka's Admin leaves the name beside an id at its default, which is the empty one and not null.
TEST_F(Administration, a_topic_is_found_by_its_id_whatever_name_stands_beside_it) {
    const auto named = ask(1, MetadataRequest{.topics = {{{.topic_id = {}, .name = "orders"}}}});
    const Uuid id = named.topics.at(0).topic_id;
    const auto found = ask(2, MetadataRequest{.topics = {{{.topic_id = id, .name = ""}}}});
    EXPECT_EQ(found.topics.at(0).error_code, ErrorCode::none);
    EXPECT_EQ(found.topics.at(0).name, "orders");
    const Uuid nobodys{{7}};
    const auto missed = ask(2, MetadataRequest{.topics = {{{.topic_id = nobodys, .name = ""}}}});
    EXPECT_EQ(missed.topics.at(0).error_code, ErrorCode::unknown_topic_id);
    EXPECT_EQ(missed.topics.at(0).name, std::nullopt);
}

TEST_F(Administration, who_asks_what_it_may_do_is_told) {
    MetadataRequest topics{.include_topic_authorized_operations = true};
    EXPECT_EQ(ask(1, topics).topics.at(0).topic_authorized_operations, 0b1101'1111'1000);
    topics.include_topic_authorized_operations = false;
    EXPECT_EQ(ask(1, topics).topics.at(0).topic_authorized_operations, INT32_MIN);

    const std::int32_t coordinator = coordinator_of("billing");
    ask(coordinator, OffsetCommitRequest{.group_id = "billing", .topics = {{"orders", {{0, 5}}}}});
    DescribeGroupsRequest groups{.groups = {"billing"}, .include_authorized_operations = true};
    EXPECT_EQ(ask(coordinator, groups).groups.at(0).authorized_operations, 0b1101'0100'1000);
    groups.include_authorized_operations = false;
    EXPECT_EQ(ask(coordinator, groups).groups.at(0).authorized_operations, INT32_MIN);
}

// Java's consumer prints the message beside the error, and `null` where there is none.
TEST_F(Administration, a_member_that_is_refused_is_told_why) {
    ConsumerGroupHeartbeatRequest joins{
        .group_id = "billing",
        .member_id = "one",
        .rebalance_timeout_ms = 1'000,
        .subscribed_topic_names = {{"orders"}},
        .server_assignor = "nobody's",
        .topic_partitions = std::vector<ConsumerGroupHeartbeatRequest::TopicPartitions>{}};
    const auto refused = ask(coordinator_of("billing"), joins);
    EXPECT_EQ(refused.error_code, ErrorCode::unsupported_assignor);
    EXPECT_EQ(refused.error_message, "The assignor is not among group.consumer.assignors");
}

TEST_F(Administration, log_directories_say_what_lies_in_them) {
    const auto all = ask(2, DescribeLogDirsRequest{});
    ASSERT_EQ(all.results.size(), 1u);
    const auto& topics = all.results[0].topics;
    const auto orders =
        std::ranges::find(topics, "orders", [](const auto& one) { return one.name; });
    ASSERT_NE(orders, topics.end());
    EXPECT_EQ(orders->partitions.size(), 3u);
    const auto one = ask(2, DescribeLogDirsRequest{.topics = {{{"orders", {1}}}}});
    ASSERT_EQ(one.results.at(0).topics.size(), 1u);
    EXPECT_EQ(one.results[0].topics[0].partitions.at(0).partition_index, 1);
}

TEST_F(Administration, quotas_are_set_by_any_broker_and_known_to_all) {
    const std::vector<QuotaEntityData> shop{{"client-id", "shop"}};
    const auto altered =
        ask(1, AlterClientQuotasRequest{.entries = {{shop, {{"producer_byte_rate", 1'000}}}}});
    EXPECT_EQ(altered.entries.at(0).error_code, ErrorCode::none);
    const auto told = ask(3, DescribeClientQuotasRequest{});
    ASSERT_TRUE(told.entries && told.entries->size() == 1);
    EXPECT_EQ(told.entries->at(0).entity, shop);
    EXPECT_EQ(told.entries->at(0).values.at(0).value, 1'000);
}

/// Connects, sends bytes that are whatever they are, and notes how it ends.
class Babbler final : public Handler {
public:
    explicit Babbler(Env& env) : env_(env) {}
    void say(Bytes bytes) {
        bytes_ = std::move(bytes);
        is_closed = is_answered = false;
        env_.network().connect({"broker-1", 9092});
    }
    void on_start() override {}
    void on_connected(ConnectionId connection) override {
        env_.network().send(connection, {.bytes = SharedBytes(std::move(bytes_))});
    }
    void on_frame(ConnectionId, Frame) override { is_answered = true; }
    void on_closed(ConnectionId, CloseReason) override { is_closed = true; }
    void on_shutdown() override {}

    bool is_closed = false;
    bool is_answered = false;

private:
    Env& env_;
    Bytes bytes_;
};

class Unreadable : public Administration, protected trace::EventSink {
protected:
    Unreadable() {
        world().add_node({.name = "babbler", .make = [this](Env& env) {
                              auto made = std::make_unique<Babbler>(env);
                              babbler_ = made.get();
                              return made;
                          }});
        world().start(world().node("babbler"));
        world().run_for(seconds(1));
        world().subscribe(*this);
    }
    ~Unreadable() override { world().unsubscribe(*this); }

    sim::World& world() { return cluster_.world(); }
    void say(Bytes bytes) {
        reasons_.clear();
        world().call(world().node("babbler"), [&](Handler&) { babbler_->say(std::move(bytes)); });
        world().run_for(milliseconds(100));
    }
    void on_event(const trace::Event& event) override {
        if (const auto* rejected = std::get_if<trace::RequestRejected>(&event.payload))
            reasons_.emplace_back(world().names().text(rejected->reason));
    }

    Babbler* babbler_ = nullptr;
    std::vector<std::string> reasons_;
};

TEST_F(Unreadable, requests_of_every_kind_end_their_connection_with_a_reason_and_nothing_else) {
    const auto served =
        ask(1, ApiVersionsRequest{.client_software_name = "test", .client_software_version = "1"});
    EXPECT_GT(served.api_keys.size(), 30u);
    for (const auto& api : served.api_keys) {
        // A header without a client id, and the first byte of a body.
        Bytes frame(11);
        store_big_endian(frame.data(), static_cast<std::int16_t>(api.api_key));
        store_big_endian(frame.data() + 2, api.max_version);
        store_big_endian(frame.data() + 8, std::int16_t{-1});
        const bool is_flexible = api_of(api.api_key).is_flexible(api.max_version);
        frame[10] = is_flexible ? std::byte{0} : std::byte{0x7f};
        say(std::move(frame));
        if (babbler_->is_answered) continue;  // its body may be empty
        EXPECT_TRUE(babbler_->is_closed) << to_string(api.api_key);
        EXPECT_EQ(reasons_, std::vector<std::string>{"the bytes end inside a field"})
            << to_string(api.api_key);
    }
    EXPECT_EQ(ask(1, DescribeClusterRequest{}).brokers.size(), 3u);
}

TEST_F(Unreadable, numbers_that_no_request_has_end_their_connection) {
    say({std::byte{0}, std::byte{99}, {}, {}, {}, {}, {}, {}, std::byte{0xff}, std::byte{0xff}});
    EXPECT_TRUE(babbler_->is_closed);
    EXPECT_EQ(reasons_, std::vector<std::string>{"there is no request or record of this number"});
    say(Bytes(3));
    EXPECT_TRUE(babbler_->is_closed);
    EXPECT_EQ(reasons_, std::vector<std::string>{"the bytes end inside a field"});
}

}  // namespace
}  // namespace brokerscope::tests
