#include "sim/world/fault/error_answer.h"

#include "core/protocol/controller_errors.h"
#include "core/protocol/messages.h"

#include <utility>

namespace brokerscope::sim {

namespace {

using namespace core;  // the messages of the protocol, all of them

/// The shape that most have.
template <class Response, class Request>
Response refuse_partitions(const Request& request) {
    Response response;
    for (const auto& topic : request.topics) {
        auto& refused = response.topics.emplace_back();
        refused.name = topic.name;
        if constexpr (requires { topic.topic_id; }) refused.topic_id = topic.topic_id;
        for (const auto& partition : topic.partitions)
            refused.partitions.emplace_back().partition_index = partition.partition_index;
    }
    return response;
}

ProduceResponse refuse(const ProduceRequest& request) {
    ProduceResponse response;
    for (const auto& topic : request.topic_data) {
        auto& refused = response.responses.emplace_back();
        refused.name = topic.name;
        refused.topic_id = topic.topic_id;
        for (const auto& partition : topic.partition_data)
            refused.partition_responses.emplace_back().index = partition.index;
    }
    return response;
}

FetchResponse refuse(const FetchRequest& request) {
    FetchResponse response;
    for (const auto& topic : request.topics) {
        auto& refused = response.responses.emplace_back();
        refused.topic = topic.topic;
        refused.topic_id = topic.topic_id;
        for (const auto& partition : topic.partitions)
            refused.partitions.emplace_back().partition_index = partition.partition;
    }
    return response;
}

OffsetForLeaderEpochResponse refuse(const OffsetForLeaderEpochRequest& request) {
    OffsetForLeaderEpochResponse response;
    for (const auto& topic : request.topics) {
        auto& refused = response.topics.emplace_back();
        refused.topic = topic.topic;
        for (const auto& partition : topic.partitions)
            refused.partitions.emplace_back().partition = partition.partition;
    }
    return response;
}

AlterPartitionResponse refuse(const AlterPartitionRequest& request) {
    AlterPartitionResponse response;
    for (const auto& topic : request.topics) {
        auto& refused = response.topics.emplace_back();
        refused.topic_id = topic.topic_id;
        for (const auto& partition : topic.partitions)
            refused.partitions.emplace_back().partition_index = partition.partition_index;
    }
    return response;
}

MetadataResponse refuse(const MetadataRequest& request) {
    MetadataResponse response;
    if (!request.topics) return response;
    for (const auto& topic : *request.topics) {
        auto& refused = response.topics.emplace_back();
        refused.name = topic.name.value_or("");  // only late versions know a null here
        refused.topic_id = topic.topic_id;
    }
    return response;
}

CreateTopicsResponse refuse(const CreateTopicsRequest& request) {
    CreateTopicsResponse response;
    for (const auto& topic : request.topics) response.topics.emplace_back().name = topic.name;
    return response;
}

DeleteTopicsResponse refuse(const DeleteTopicsRequest& request) {
    DeleteTopicsResponse response;
    for (const auto& topic : request.topics)
        response.responses.push_back({topic.name, topic.topic_id});
    for (const std::string& name : request.topic_names) response.responses.push_back({name, {}});
    return response;
}

CreatePartitionsResponse refuse(const CreatePartitionsRequest& request) {
    CreatePartitionsResponse response;
    for (const auto& topic : request.topics) response.results.emplace_back().name = topic.name;
    return response;
}

ElectLeadersResponse refuse(const ElectLeadersRequest& request) {
    ElectLeadersResponse response;
    if (!request.topic_partitions) return response;
    for (const auto& topic : *request.topic_partitions) {
        auto& refused = response.replica_election_results.emplace_back();
        refused.topic = topic.topic;
        for (const std::int32_t partition : topic.partitions)
            refused.partition_result.emplace_back().partition_id = partition;
    }
    return response;
}

ListOffsetsResponse refuse(const ListOffsetsRequest& request) {
    return refuse_partitions<ListOffsetsResponse>(request);
}
OffsetCommitResponse refuse(const OffsetCommitRequest& request) {
    return refuse_partitions<OffsetCommitResponse>(request);
}
DeleteRecordsResponse refuse(const DeleteRecordsRequest& request) {
    return refuse_partitions<DeleteRecordsResponse>(request);
}
OffsetDeleteResponse refuse(const OffsetDeleteRequest& request) {
    return refuse_partitions<OffsetDeleteResponse>(request);
}

OffsetFetchResponse refuse(const OffsetFetchRequest& request) {
    OffsetFetchResponse response;
    for (const auto& topic :
         request.topics.value_or(std::vector<OffsetFetchRequest::OffsetFetchRequestTopic>{})) {
        auto& refused = response.topics.emplace_back();
        refused.name = topic.name;
        for (const std::int32_t partition : topic.partition_indexes)
            refused.partitions.emplace_back().partition_index = partition;
    }
    for (const auto& group : request.groups)
        response.groups.emplace_back().group_id = group.group_id;
    return response;
}

FindCoordinatorResponse refuse(const FindCoordinatorRequest& request) {
    FindCoordinatorResponse response;
    for (const auto& key : request.coordinator_keys) response.coordinators.emplace_back().key = key;
    return response;
}

DescribeGroupsResponse refuse(const DescribeGroupsRequest& request) {
    DescribeGroupsResponse response;
    for (const auto& group : request.groups) response.groups.emplace_back().group_id = group;
    return response;
}

ConsumerGroupDescribeResponse refuse(const ConsumerGroupDescribeRequest& request) {
    ConsumerGroupDescribeResponse response;
    for (const auto& group : request.group_ids) response.groups.emplace_back().group_id = group;
    return response;
}

DeleteGroupsResponse refuse(const DeleteGroupsRequest& request) {
    DeleteGroupsResponse response;
    for (const auto& group : request.groups_names) response.results.emplace_back().group_id = group;
    return response;
}

JoinGroupResponse refuse(const JoinGroupRequest& request) {
    JoinGroupResponse response;
    response.member_id = request.member_id;
    return response;
}

AlterClientQuotasResponse refuse(const AlterClientQuotasRequest& request) {
    AlterClientQuotasResponse response;
    for (const auto& entry : request.entries) response.entries.emplace_back().entity = entry.entity;
    return response;
}

/// What describes or alters the settings of several resources has an answer for each.
template <class Response, class Answers>
Response refuse_resources(const auto& resources, Answers Response::* answers) {
    Response response;
    for (const auto& resource : resources) {
        auto& refused = (response.*answers).emplace_back();
        refused.resource_type = resource.resource_type;
        refused.resource_name = resource.resource_name;
    }
    return response;
}

DescribeConfigsResponse refuse(const DescribeConfigsRequest& request) {
    return refuse_resources(request.resources, &DescribeConfigsResponse::results);
}
AlterConfigsResponse refuse(const AlterConfigsRequest& request) {
    return refuse_resources(request.resources, &AlterConfigsResponse::responses);
}
IncrementalAlterConfigsResponse refuse(const IncrementalAlterConfigsRequest& request) {
    return refuse_resources(request.resources, &IncrementalAlterConfigsResponse::responses);
}

DescribeTopicPartitionsResponse refuse(const DescribeTopicPartitionsRequest& request) {
    DescribeTopicPartitionsResponse response;
    for (const auto& topic : request.topics) response.topics.emplace_back().name = topic.name;
    return response;
}

DescribeLogDirsResponse refuse(const DescribeLogDirsRequest&) { return {.results = {{}}}; }

std::vector<TopicErrors> refuse_named(const std::vector<NamedPartitions>& topics) {
    PartitionErrors errors;
    for (const TopicPartition& partition : by_partition(topics)) errors[partition];
    return group_by_topic(errors);
}

AddPartitionsToTxnResponse refuse(const AddPartitionsToTxnRequest& request) {
    AddPartitionsToTxnResponse response;
    response.results_by_topic_v3_and_below = refuse_named(request.v3_and_below_topics);
    for (const auto& transaction : request.transactions)
        response.results_by_transaction.push_back(
            {transaction.transactional_id, refuse_named(transaction.topics)});
    return response;
}

TxnOffsetCommitResponse refuse(const TxnOffsetCommitRequest& request) {
    return refuse_partitions<TxnOffsetCommitResponse>(request);
}

WriteTxnMarkersResponse refuse(const WriteTxnMarkersRequest& request) {
    WriteTxnMarkersResponse response;
    for (const auto& marker : request.markers)
        response.markers.push_back({marker.producer_id, refuse_named(marker.topics)});
    return response;
}

DescribeProducersResponse refuse(const DescribeProducersRequest& request) {
    DescribeProducersResponse response;
    for (const NamedPartitions& topic : request.topics) {
        auto& refused = response.topics.emplace_back();
        refused.name = topic.name;
        for (const std::int32_t partition : topic.partitions)
            refused.partitions.emplace_back().partition_index = partition;
    }
    return response;
}

DescribeTransactionsResponse refuse(const DescribeTransactionsRequest& request) {
    DescribeTransactionsResponse response;
    for (const std::string& id : request.transactional_ids)
        response.transaction_states.emplace_back().transactional_id = id;
    return response;
}

CreateAclsResponse refuse(const CreateAclsRequest& request) {
    return failed_response(request, ErrorCode::none);
}
DeleteAclsResponse refuse(const DeleteAclsRequest& request) {
    return failed_response(request, ErrorCode::none);
}
AlterUserScramCredentialsResponse refuse(const AlterUserScramCredentialsRequest& request) {
    return failed_response(request, ErrorCode::none);
}

/// The other responses repeat nothing from their request.
template <class Request>
ResponseOf<Request> refuse(const Request&) {
    return {};
}

void put_in_each(auto& entries, ErrorCode error) {
    for (auto& entry : entries) entry.error_code = error;
}
void put_in_partitions(auto& topics, ErrorCode error) {
    for (auto& topic : topics) put_in_each(topic.partitions, error);
}

void put(ProduceResponse& response, ErrorCode error) {
    for (auto& topic : response.responses)
        for (auto& partition : topic.partition_responses) {
            partition.error_code = error;
            partition.base_offset = -1;
        }
}

void put(FetchResponse& response, ErrorCode error) {
    const bool is_of_session = error == ErrorCode::fetch_session_id_not_found ||
                               error == ErrorCode::invalid_fetch_session_epoch ||
                               error == ErrorCode::fetch_session_topic_id_error;
    if (is_of_session) response.responses.clear();
    if (response.responses.empty()) response.error_code = error;
    for (auto& topic : response.responses)
        for (auto& partition : topic.partitions) {
            partition.error_code = error;
            partition.high_watermark = -1;
            partition.records.reset();
        }
}

void put(ListOffsetsResponse& response, ErrorCode error) {
    for (auto& topic : response.topics)
        for (auto& partition : topic.partitions) {
            partition.error_code = error;
            partition.offset = -1;
        }
}

void put(OffsetForLeaderEpochResponse& response, ErrorCode error) {
    put_in_partitions(response.topics, error);
}

/// Of the whole request: who asked, or whom; of a partition: everything else.
void put(AlterPartitionResponse& response, ErrorCode error) {
    if (error == ErrorCode::not_controller || error == ErrorCode::stale_broker_epoch) {
        response.error_code = error;
        response.topics.clear();
        return;
    }
    put_in_partitions(response.topics, error);
}

/// Of the whole answer only that the client must begin anew (KIP-1102); else of each topic.
void put(MetadataResponse& response, ErrorCode error) {
    if (error == ErrorCode::rebootstrap_required) {
        response.error_code = error;
        return;
    }
    put_in_each(response.topics, error);
    put_in_partitions(response.topics, error);
}

void put(CreateTopicsResponse& response, ErrorCode error) { put_in_each(response.topics, error); }

void put(DeleteTopicsResponse& response, ErrorCode error) {
    put_in_each(response.responses, error);
}

void put(CreatePartitionsResponse& response, ErrorCode error) {
    put_in_each(response.results, error);
}

void put(ElectLeadersResponse& response, ErrorCode error) {
    if (response.replica_election_results.empty()) response.error_code = error;
    for (auto& topic : response.replica_election_results)
        put_in_each(topic.partition_result, error);
}

void put(DeleteRecordsResponse& response, ErrorCode error) {
    put_in_partitions(response.topics, error);
}

void put(OffsetCommitResponse& response, ErrorCode error) {
    put_in_partitions(response.topics, error);
}

/// Of the partitions in version 1, of the group later, of each group from 8 on.
void put(OffsetFetchResponse& response, ErrorCode error) {
    response.error_code = error;
    for (auto& topic : response.topics)
        for (auto& partition : topic.partitions) {
            partition.error_code = error;
            partition.committed_offset = -1;
        }
    for (auto& group : response.groups) {
        group.error_code = error;
        group.topics.clear();
    }
}

void put(FindCoordinatorResponse& response, ErrorCode error) {
    const auto refuse_one = [error](auto& coordinator) {
        coordinator.error_code = error;
        coordinator.node_id = -1;
        coordinator.host.clear();
        coordinator.port = -1;
    };
    refuse_one(response);
    for (auto& coordinator : response.coordinators) refuse_one(coordinator);
}

void put(DescribeGroupsResponse& response, ErrorCode error) { put_in_each(response.groups, error); }

void put(ConsumerGroupDescribeResponse& response, ErrorCode error) {
    put_in_each(response.groups, error);
}

void put(DeleteGroupsResponse& response, ErrorCode error) { put_in_each(response.results, error); }
void put(DescribeConfigsResponse& response, ErrorCode error) {
    put_in_each(response.results, error);
}
void put(AlterConfigsResponse& response, ErrorCode error) {
    put_in_each(response.responses, error);
}
void put(IncrementalAlterConfigsResponse& response, ErrorCode error) {
    put_in_each(response.responses, error);
}
void put(DescribeTopicPartitionsResponse& response, ErrorCode error) {
    put_in_each(response.topics, error);
}
/// In the whole from version 3 on, of each directory before.
void put(DescribeLogDirsResponse& response, ErrorCode error) {
    response.error_code = error;
    put_in_each(response.results, error);
}
void put(AlterClientQuotasResponse& response, ErrorCode error) {
    put_in_each(response.entries, error);
}

void put(AddPartitionsToTxnResponse& response, ErrorCode error) {
    put_in_partitions(response.results_by_topic_v3_and_below, error);
    for (auto& result : response.results_by_transaction)
        put_in_partitions(result.topic_results, error);
}
void put(TxnOffsetCommitResponse& response, ErrorCode error) {
    put_in_partitions(response.topics, error);
}
void put(WriteTxnMarkersResponse& response, ErrorCode error) {
    for (auto& marker : response.markers) put_in_partitions(marker.topics, error);
}
void put(DescribeProducersResponse& response, ErrorCode error) {
    put_in_partitions(response.topics, error);
}
void put(DescribeTransactionsResponse& response, ErrorCode error) {
    put_in_each(response.transaction_states, error);
}

void put(CreateAclsResponse& response, ErrorCode error) { put_in_each(response.results, error); }
void put(DeleteAclsResponse& response, ErrorCode error) {
    put_in_each(response.filter_results, error);
}
void put(AlterUserScramCredentialsResponse& response, ErrorCode error) {
    put_in_each(response.results, error);
}

void put(ShareGroupDescribeResponse& response, ErrorCode error) {
    put_in_each(response.groups, error);
}
void put(DescribeShareGroupOffsetsResponse& response, ErrorCode error) {
    put_in_each(response.groups, error);
}
void put(ShareFetchResponse& response, ErrorCode error) { response = {.error_code = error}; }
/// A share coordinator's responses.
template <class Response>
    requires std::same_as<decltype(Response::results),
                          std::vector<ShareTopic<typename Response::Partition>>>
void put(Response& response, ErrorCode error) {
    if (response.results.empty()) add_partition(response.results, {}, {});
    put_in_partitions(response.results, error);
}
/// The rest have one error for the whole.
template <class Response>
void put(Response& response, ErrorCode error) {
    response.error_code = error;
}

template <class Request, class Response>
std::optional<Bytes> answer(const trace::Message& message, const SharedBytes& frame,
                            ErrorCode error) {
    Response response;
    if (message.kind == trace::Kind::request) {
        const auto request = decode_request<Request>(frame);
        if (!request) return std::nullopt;
        response = refuse(request->body);
    } else {
        auto decoded = decode_response<Response>(frame, message.version);
        if (!decoded) return std::nullopt;
        response = std::move(decoded->body);
    }
    put(response, error);
    return encode_response(ResponseHeader{message.correlation_id}, response, message.version);
}

}  // namespace

std::optional<core::Bytes> error_answer(const trace::Message& message, core::BytesView frame,
                                        core::ErrorCode error) {
    const core::Api* api = core::find_api(message.api);
    if (api == nullptr || !api->has(message.version)) return std::nullopt;
    const SharedBytes bytes(Bytes(frame.begin(), frame.end()));
    std::optional<Bytes> result;
    for_each_message([&]<class Request, class Response>(std::type_identity<Request>,
                                                        std::type_identity<Response>) {
        if (Request::api == message.api) result = answer<Request, Response>(message, bytes, error);
    });
    return result;
}

}  // namespace brokerscope::sim
