// A peer without any ACL sends every request in every version. It gets Kafka's error, and changes
// nothing. It also learns nothing: a cluster without those resources responds with the same bytes.

#include "tests/core/authorizer/secured_cluster.h"

#include <set>

namespace brokerscope::core {
namespace {

/// Collects the errors anywhere in a response.
struct ErrorFinder {
    std::set<ErrorCode> found;

    template <class T>
    void field(const T& value, Versions = every, const auto&...) {
        if constexpr (std::same_as<T, ErrorCode>) {
            if (value != ErrorCode::none) found.insert(value);
        } else if constexpr (requires { value.capacity(); }) {
            for (const auto& element : value) field(element);
        } else if constexpr (requires { T::describe(*this, value); }) {
            T::describe(*this, value);
        }
    }
    void field(const auto&, Tagged, const auto&...) {}
};

struct Attempt {
    template <class Request>
    Attempt(ErrorCode expected, const Request& request, Versions in = every)
        : api(Request::api),
          error(expected),
          versions(in),
          send([request](SecuredCluster& cluster, std::int16_t version) {
              return cluster.send(request, version);
          }),
          errors_in([](const SharedBytes& frame, std::int16_t version) {
              ErrorFinder finder;
              finder.field(decode_response<ResponseOf<Request>>(frame, version).value().body);
              return finder.found;
          }) {}

    ApiKey api;
    ErrorCode error;  ///< none: the response only omits things
    Versions versions;
    std::function<SharedBytes(SecuredCluster&, std::int16_t)> send;
    std::set<ErrorCode> (*errors_in)(const SharedBytes&, std::int16_t);
};
using Attempts = std::vector<Attempt>;

constexpr ErrorCode omitted = ErrorCode::none;
constexpr ErrorCode no_topic = ErrorCode::topic_authorization_failed;
constexpr ErrorCode no_group = ErrorCode::group_authorization_failed;
constexpr ErrorCode no_transaction = ErrorCode::transactional_id_authorization_failed;
constexpr ErrorCode no_cluster = ErrorCode::cluster_authorization_failed;

OffsetCommitRequest commit_of(const Uuid& topic) {
    return {.group_id = "billing", .topics = {{"orders", {{0, 1}}, topic}}};
}
ConsumerGroupHeartbeatRequest joining(const std::string& member) {
    ConsumerGroupHeartbeatRequest request{
        .group_id = "live", .member_id = member, .rebalance_timeout_ms = 1'000};
    request.subscribed_topic_names.emplace(1, "orders");
    request.topic_partitions.emplace();
    return request;
}
AddPartitionsToTxnRequest adding(std::int64_t producer) {
    const std::vector<NamedPartitions> topics{{"orders", {0}}};
    return {{{"shop", producer, 0, false, topics}}, "shop", producer, 0, topics};
}
AlterClientQuotasRequest quota_of(const std::string& user) {
    return {.entries = {{{{"user", user}}, {{"producer_byte_rate", 1'000}}}}};
}

Attempts on_topics(const SecuredCluster& cluster) {
    const Uuid id = cluster.id_of("orders");
    FetchRequest as_follower = cluster.fetch("orders");
    as_follower.replica_id = as_follower.replica_state.replica_id = 2;
    using Topics = std::vector<MetadataRequest::MetadataRequestTopic>;
    return {
        {no_topic, cluster.produce("orders")},
        {no_topic, cluster.fetch("orders")},
        {no_topic, as_follower},
        {no_topic, ListOffsetsRequest{.replica_id = -1, .topics = {{"orders", {{0, -1, -1}}}}}},
        {no_topic, OffsetForLeaderEpochRequest{.topics = {{"orders", {{0}}}}}},
        {no_topic, DescribeProducersRequest{{{"orders", {0}}}}},
        {no_topic, MetadataRequest{Topics{{{}, "orders"}, {{}, "automatic"}}}},
        {no_topic, MetadataRequest{Topics{{id, std::nullopt}}}, since(12)},
        {omitted, MetadataRequest{Topics{}}, until(0)},
        {omitted, MetadataRequest{}, since(1)},
        {no_topic, DescribeTopicPartitionsRequest{.topics = {{"orders"}}}},
        {omitted, DescribeTopicPartitionsRequest{.response_partition_limit = 1}},
        {no_topic, DescribeConfigsRequest{.resources = {{2, "orders"}}}},
        {no_topic, AlterConfigsRequest{.resources = {{2, "orders", {{"retention.ms", "1"}}}}}},
        {no_topic,
         IncrementalAlterConfigsRequest{.resources = {{2, "orders", {{"retention.ms", 0, "1"}}}}}},
        {no_topic, CreateTopicsRequest{.topics = {{"orders", 1, 1}, {"new", 1, 1}}}},
        {no_topic, CreatePartitionsRequest{.topics = {{"orders", 2}}}},
        {no_topic, DeleteRecordsRequest{.topics = {{"orders", {{0, 1}}}}}},
        {no_topic, DeleteTopicsRequest{{{"orders", {}}}, {"orders"}}},
        {no_topic, DeleteTopicsRequest{.topics = {{std::nullopt, id}}}, since(6)},
    };
}

Attempts on_groups(const Uuid& topic) {
    const std::vector<OffsetFetchRequest::OffsetFetchRequestTopic> offsets{{"orders", {0}, topic}};
    return {
        {no_group, FindCoordinatorRequest{"billing", 0, {"billing"}}},
        {no_group, commit_of(topic)},
        {no_group, OffsetFetchRequest{"billing", offsets, {{"billing", {}, -1, offsets}}}},
        {no_group, OffsetDeleteRequest{"billing", {{"orders", {{0}}}}}},
        {no_group, JoinGroupRequest{"new", 10'000, 10'000, "", {}, "consumer", {{"range"}}}},
        {no_group, SyncGroupRequest{"live", 1, "first", {}, "consumer", "range"}},
        {no_group, HeartbeatRequest{"live", 1, "first"}},
        {no_group, LeaveGroupRequest{"live", "first", {{"first"}}}},
        {no_group, joining("second")},
        {no_group, DescribeGroupsRequest{{"billing"}, true}},
        {no_group, ConsumerGroupDescribeRequest{{"live"}, true}},
        {omitted, ListGroupsRequest{}},
        {no_group, DeleteGroupsRequest{{"billing"}}},
        {no_group, DescribeConfigsRequest{.resources = {{32, "live"}}}},
        {no_group,
         AlterConfigsRequest{
             .resources = {{32, "live", {{"consumer.session.timeout.ms", "50000"}}}}}},
    };
}

Attempts on_share_groups(const Uuid& topic) {
    return {
        {no_group,
         ShareGroupHeartbeatRequest{"queue", "first", 0, {}, std::vector<std::string>{"orders"}}},
        {no_group, ShareGroupDescribeRequest{{"queue"}, true}},
        {no_group, ShareFetchRequest{.group_id = "queue", .member_id = "first"}},
        {no_group, ShareAcknowledgeRequest{"queue", "first", 1, false, {{topic, {{0}}}}}},
        {no_group, DescribeShareGroupOffsetsRequest{{{"queue"}}}},
        {no_group, AlterShareGroupOffsetsRequest{"queue", {{"orders", {{0, 1}}}}}},
        {no_group, DeleteShareGroupOffsetsRequest{"queue", {{"orders"}}}},
        {no_cluster, InitializeShareGroupStateRequest{"queue", {{topic, {{0}}}}}},
        {no_cluster, ReadShareGroupStateRequest{"queue", {{topic, {{0}}}}}},
        {no_cluster, WriteShareGroupStateRequest{"queue", {{topic, {{0}}}}}},
        {no_cluster, DeleteShareGroupStateRequest{"queue", {{topic, {{0}}}}}},
        {no_cluster, ReadShareGroupStateSummaryRequest{"queue", {{topic, {{0}}}}}},
    };
}

Attempts on_transactions(std::int64_t producer, const Uuid& topic) {
    return {
        {no_transaction, FindCoordinatorRequest{"shop", 1, {"shop"}}, since(1)},
        {no_transaction, InitProducerIdRequest{"shop", 60'000}},
        {no_cluster, InitProducerIdRequest{}},
        {no_transaction, adding(producer), until(3)},
        {no_cluster, adding(producer), since(4)},
        {no_transaction, AddOffsetsToTxnRequest{"shop", producer, 0, "billing"}},
        {no_transaction,
         TxnOffsetCommitRequest{
             "shop", "billing", producer, 0, -1, "", {}, {{"orders", topic, {{0, 1}}}}}},
        {no_transaction, EndTxnRequest{"shop", producer, 0, true}},
        {no_cluster, WriteTxnMarkersRequest{{{producer, 0, false, {{"orders", {0}}}}}}},
        {no_transaction, DescribeTransactionsRequest{{"shop"}}},
        {omitted, ListTransactionsRequest{}},
    };
}

Attempts on_the_cluster() {
    const std::vector<ElectLeadersRequest::TopicPartitions> partitions{{"orders", {0}}};
    return {
        {omitted, DescribeClusterRequest{.include_cluster_authorized_operations = true}},
        {no_cluster, DescribeAclsRequest{}},
        {no_cluster, CreateAclsRequest{{for_alice(AclOperation::all, ResourceType::topic, "*")}}},
        {no_cluster, DeleteAclsRequest{{AclFilter{}}}},
        {no_cluster, DescribeUserScramCredentialsRequest{}},
        {no_cluster, AlterUserScramCredentialsRequest{{{"bob", 1}}, {{"alice", 1, 4'096}}}},
        {no_cluster, DescribeClientQuotasRequest{}},
        {no_cluster, quota_of("alice")},
        {no_cluster, DescribeConfigsRequest{.resources = {{4, "1"}}}},
        {no_cluster,
         IncrementalAlterConfigsRequest{.resources = {{4, "", {{"log.retention.ms", 0, "1"}}}}}},
        {no_cluster, ListConfigResourcesRequest{}},
        {omitted, DescribeLogDirsRequest{}, until(2)},
        {no_cluster, DescribeLogDirsRequest{}, since(3)},
        {no_cluster, DescribeQuorumRequest{{{"__cluster_metadata", {{0}}}}}},
        {no_cluster, ElectLeadersRequest{0, partitions}},
        {no_cluster, AlterPartitionReassignmentsRequest{.topics = {{"orders", {{0}}}}}},
        {no_cluster, ListPartitionReassignmentsRequest{}},
    };
}

/// Has everything that the attempts name.
struct Target {
    Target() {
        const Uuid topic = cluster.id_of("orders");
        cluster.ask(commit_of(topic));
        cluster.ask(joining("first"));
        const auto producer = cluster.ask(InitProducerIdRequest{"shop", 60'000}).producer_id;
        cluster.ask(adding(producer));
        cluster.ask(quota_of("bob"));
        cluster.ask(AlterUserScramCredentialsRequest{.upsertions = {{"bob", 1, 4'096}}});
        cluster.grant({for_alice(AclOperation::read, ResourceType::topic, "unrelated")});
        for (const Attempts& some : {on_topics(cluster), on_groups(topic), on_share_groups(topic),
                                     on_transactions(producer, topic), on_the_cluster()})
            attempts.insert(attempts.end(), some.begin(), some.end());
    }

    /// Every change is in the metadata or in a log, except a group that has just been joined.
    auto state() {
        cluster.log_in("User:admin");
        return std::tuple{cluster.image(), cluster.ask(cluster.fetch("orders")),
                          cluster.end_of("__consumer_offsets"),
                          cluster.end_of("__transaction_state"), cluster.ask(ListGroupsRequest{})};
    }

    SecuredCluster cluster;
    Attempts attempts;
};

void expect_denied(const Attempt& attempt, std::int16_t version, SecuredCluster& other) {
    Target target;
    const auto before = target.state();
    target.cluster.connect(SecuredCluster::outside_port);
    const SharedBytes anonymous = attempt.send(target.cluster, version);
    EXPECT_EQ(attempt.errors_in(anonymous, version),
              attempt.error == omitted ? std::set<ErrorCode>{} : std::set{attempt.error});
    target.cluster.log_in("User:alice");
    EXPECT_TRUE(attempt.send(target.cluster, version) == anonymous);
    EXPECT_TRUE(attempt.send(other, version) == anonymous) << "the response reveals something";
    EXPECT_TRUE(target.state() == before) << "the request changed something";
    EXPECT_FALSE(attempt.send(target.cluster, version) == anonymous) << "a super user gets no more";
}

TEST(EveryApi, an_unauthorized_request_changes_and_reveals_nothing) {
    const Target target;
    // Kafka does reveal whether a topic ID exists, so here the same ID has another name.
    SecuredCluster other("other");
    ASSERT_EQ(other.id_of("other"), target.cluster.id_of("orders"));
    other.log_in("User:alice");
    const std::set open{ApiKey::api_versions, ApiKey::sasl_handshake, ApiKey::sasl_authenticate};
    for (const Api& api : api_table()) {
        if (!api.is_served_by_brokers() || open.contains(api.key)) continue;
        for (std::int16_t version = api.version_min; api.has(version); ++version) {
            SCOPED_TRACE(testing::Message() << to_string(api.key) << " " << version);
            bool is_covered = false;
            for (const Attempt& attempt : target.attempts) {
                if (attempt.api != api.key || !attempt.versions.contain(version)) continue;
                is_covered = true;
                expect_denied(attempt, version, other);
            }
            EXPECT_TRUE(is_covered) << "add an attempt for this API";
        }
    }
}

TEST(EveryApi, a_request_for_controllers_closes_the_connection) {
    SecuredCluster cluster;
    for_each_message([&]<class Request>(std::type_identity<Request>, auto) {
        if constexpr (!find_api(Request::api)->is_served_by_brokers()) {
            cluster.connect(SecuredCluster::outside_port);
            EXPECT_TRUE(cluster.send(Request{}).empty() && cluster.is_closed());
        }
    });
}

}  // namespace
}  // namespace brokerscope::core
