#include "core/authorizer/screening.h"

#include "core/authorizer/rules.h"
#include "core/base/assert.h"

#include <array>

namespace brokerscope::core {

namespace {

using Screened = std::expected<Screening, DecodeError>;

SharedBytes body_in(Bytes request) {
    const SharedBytes frame(std::move(request));
    const auto header = decode_request_header(frame);
    ASSERT(header.has_value());
    return frame.slice(header->body_at, frame.size() - header->body_at);
}

template <class Body>
Screened screen_as(Rights rights, const BrokerConfig& config, const RequestHeader& header,
                   const SharedBytes& bytes) {
    const std::int16_t version = header.api_version;
    auto body = decode_request_body<Body>(bytes, 0, version);
    if (!body) return std::unexpected(body.error());
    Screen<Body> screen{std::move(rights), config, version, *std::move(body)};
    authorize(screen);
    Screening screening;
    if (screen.denial) {
        auto response = *std::move(screen.denial);
        for (const auto& amend : screen.amendments) amend(response);
        screening.denial = [response = std::move(response), id = header.correlation_id,
                            version]([[maybe_unused]] std::int32_t throttle_time_ms) mutable {
            if constexpr (requires { response.throttle_time_ms; })
                response.throttle_time_ms = throttle_time_ms;
            return encode_response({id}, response, version);
        };
        return screening;
    }
    screening.body = screen.is_changed ? body_in(encode_request(header, screen.body)) : bytes;
    screening.may_use_topic = std::move(screen.may_use_topic);
    if (!screen.amendments.empty())
        screening.amendment = [amendments = std::move(screen.amendments), version](Bytes frame) {
            auto response =
                decode_response<ResponseOf<Body>>(SharedBytes(std::move(frame)), version);
            ASSERT(response.has_value(), "a broker can decode its own response");
            for (const auto& amend : amendments) amend(response->body);
            return encode_response(response->header, response->body, version);
        };
    return screening;
}

struct AuthorizationRow {
    ApiKey api = ApiKey::none;
    NeededOperations operations;
    decltype(&screen_as<ProduceRequest>) screen = nullptr;
};

template <class Body>
constexpr AuthorizationRow needs(NeededOperations operations) {
    return {Body::api, operations, screen_as<Body>};
}

constexpr AuthorizationRow open_to_all(ApiKey api) { return {.api = api}; }

/// Where a row has the cluster and another type, the rule decides which of them applies.
constexpr auto authorization_table = [] {
    using enum AclOperation;
    return std::array{
        open_to_all(ApiKey::api_versions),
        open_to_all(ApiKey::sasl_handshake),
        open_to_all(ApiKey::sasl_authenticate),
        needs<ProduceRequest>({.transactional_id = write, .topic = write}),
        needs<FetchRequest>({.cluster = cluster_action, .topic = read}),
        needs<ListOffsetsRequest>({.topic = describe}),
        needs<MetadataRequest>({.topic = describe}),
        needs<OffsetCommitRequest>({.group = read, .topic = read}),
        needs<OffsetFetchRequest>({.group = describe, .topic = describe}),
        needs<FindCoordinatorRequest>(
            {.cluster = cluster_action, .transactional_id = describe, .group = describe}),
        needs<JoinGroupRequest>({.group = read}),
        needs<HeartbeatRequest>({.group = read}),
        needs<LeaveGroupRequest>({.group = read}),
        needs<SyncGroupRequest>({.group = read}),
        needs<DescribeGroupsRequest>({.group = describe}),
        needs<ListGroupsRequest>({.cluster = describe, .group = describe}),
        needs<CreateTopicsRequest>({.cluster = create, .topic = create}),
        needs<DeleteTopicsRequest>({.cluster = remove, .topic = remove}),
        needs<DeleteRecordsRequest>({.topic = remove}),
        needs<InitProducerIdRequest>(
            {.cluster = idempotent_write, .transactional_id = write, .topic = write}),
        needs<OffsetForLeaderEpochRequest>({.cluster = cluster_action, .topic = describe}),
        needs<AddPartitionsToTxnRequest>(
            {.cluster = cluster_action, .transactional_id = write, .topic = write}),
        needs<AddOffsetsToTxnRequest>({.transactional_id = write, .group = read}),
        needs<EndTxnRequest>({.transactional_id = write}),
        needs<WriteTxnMarkersRequest>({.cluster = cluster_action}),
        needs<TxnOffsetCommitRequest>({.transactional_id = write, .group = read, .topic = read}),
        needs<DescribeAclsRequest>({.cluster = describe}),
        needs<CreateAclsRequest>({.cluster = alter}),
        needs<DeleteAclsRequest>({.cluster = alter}),
        needs<DescribeConfigsRequest>(
            {.cluster = describe_configs, .group = describe_configs, .topic = describe_configs}),
        needs<AlterConfigsRequest>(
            {.cluster = alter_configs, .group = alter_configs, .topic = alter_configs}),
        needs<DescribeLogDirsRequest>({.cluster = describe}),
        needs<CreatePartitionsRequest>({.topic = alter}),
        needs<DeleteGroupsRequest>({.group = remove}),
        needs<ElectLeadersRequest>({.cluster = alter}),
        needs<IncrementalAlterConfigsRequest>(
            {.cluster = alter_configs, .group = alter_configs, .topic = alter_configs}),
        needs<AlterPartitionReassignmentsRequest>({.cluster = alter}),
        needs<ListPartitionReassignmentsRequest>({.cluster = describe}),
        needs<OffsetDeleteRequest>({.group = remove, .topic = read}),
        needs<DescribeClientQuotasRequest>({.cluster = describe_configs}),
        needs<AlterClientQuotasRequest>({.cluster = alter_configs}),
        needs<DescribeUserScramCredentialsRequest>({.cluster = describe}),
        needs<AlterUserScramCredentialsRequest>({.cluster = alter}),
        needs<DescribeQuorumRequest>({.cluster = describe}),
        needs<DescribeClusterRequest>({}),
        needs<DescribeProducersRequest>({.topic = read}),
        needs<DescribeTransactionsRequest>({.transactional_id = describe, .topic = describe}),
        needs<ListTransactionsRequest>({.transactional_id = describe}),
        needs<ConsumerGroupHeartbeatRequest>({.group = read, .topic = describe}),
        needs<ConsumerGroupDescribeRequest>({.group = describe, .topic = describe}),
        needs<ListConfigResourcesRequest>({.cluster = describe_configs}),
        needs<DescribeTopicPartitionsRequest>({.topic = describe}),
        needs<ShareGroupHeartbeatRequest>({.group = read, .topic = describe}),
        needs<ShareGroupDescribeRequest>({.group = describe, .topic = describe}),
        needs<DescribeShareGroupOffsetsRequest>({.group = describe, .topic = describe}),
        needs<AlterShareGroupOffsetsRequest>({.group = read, .topic = read}),
        needs<DeleteShareGroupOffsetsRequest>({.group = remove, .topic = read}),
        needs<ShareFetchRequest>({.group = read, .topic = read}),
        needs<ShareAcknowledgeRequest>({.group = read, .topic = read}),
        needs<InitializeShareGroupStateRequest>({.cluster = cluster_action}),
        needs<ReadShareGroupStateRequest>({.cluster = cluster_action}),
        needs<WriteShareGroupStateRequest>({.cluster = cluster_action}),
        needs<DeleteShareGroupStateRequest>({.cluster = cluster_action}),
        needs<ReadShareGroupStateSummaryRequest>({.cluster = cluster_action}),
    };
}();

constexpr bool has_its_row(const Api& api) {
    return std::ranges::count(authorization_table, api.key, &AuthorizationRow::api) ==
           (api.is_served_by_brokers() ? 1 : 0);
}
static_assert(std::ranges::all_of(api_table(), has_its_row),
              "every API that a broker serves needs one row in authorization_table");

}  // namespace

Screened screen_request(const Access& access, const BrokerConfig& config,
                        const RequestHeader& header, const SharedBytes& body) {
    for (const AuthorizationRow& row : authorization_table) {
        if (row.api != header.api_key) continue;
        if (row.screen == nullptr) return Screening{.body = body};
        return row.screen({access, row.operations}, config, header, body);
    }
    return std::unexpected(DecodeError{DecodeFault::unknown_api, 0});
}

}  // namespace brokerscope::core
