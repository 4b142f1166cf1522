#include "sim/world/fault/error_answer.h"

#include "core/protocol/error_response.h"
#include "core/protocol/messages.h"

#include <concepts>
#include <utility>

namespace brokerscope::sim {

namespace {

using namespace core;  // the messages of the protocol, all of them

/// Sets the error of an entry, and withdraws what a successful one would report.
template <class Entry>
void fail(Entry& entry, ErrorCode error) {
    entry.error_code = error;
    if constexpr (std::same_as<Entry, ProduceResponse::PartitionProduceResponse>) {
        entry.base_offset = -1;
    } else if constexpr (std::same_as<Entry, FetchResponse::PartitionData>) {
        entry.high_watermark = -1;
        entry.records.reset();
    } else if constexpr (std::same_as<Entry, ListOffsetsResponse::ListOffsetsPartitionResponse>) {
        entry.offset = -1;
    } else if constexpr (std::same_as<Entry, OffsetFetchResponse::OffsetFetchResponseTopic::
                                                 OffsetFetchResponsePartition>) {
        entry.committed_offset = -1;
    } else if constexpr (std::same_as<Entry, OffsetFetchResponse::OffsetFetchResponseGroup>) {
        entry.topics.clear();
    } else if constexpr (std::same_as<Entry, MetadataResponse::MetadataResponseTopic>) {
        for (auto& partition : entry.partitions) partition.error_code = error;
    } else if constexpr (std::same_as<Entry, FindCoordinatorResponse::Coordinator> ||
                         std::same_as<Entry, FindCoordinatorResponse>) {
        entry.node_id = -1;
        entry.host.clear();
        entry.port = -1;
    }
}

bool fail_entries(auto& response, ErrorCode error) {
    return visit_entries(response, [error](auto& entry) { fail(entry, error); });
}

/// The usual rule: the error is in each entry, or in the response itself if it has no entries.
void put(auto& response, ErrorCode error) {
    const bool has_entries = fail_entries(response, error);
    if constexpr (requires { response.error_code; })
        if (!has_entries) response.error_code = error;
}

void put(FetchResponse& response, ErrorCode error) {
    const bool is_of_session = error == ErrorCode::fetch_session_id_not_found ||
                               error == ErrorCode::invalid_fetch_session_epoch ||
                               error == ErrorCode::fetch_session_topic_id_error;
    if (is_of_session) response.responses.clear();
    if (response.responses.empty()) response.error_code = error;
    fail_entries(response, error);
}

void put(AlterPartitionResponse& response, ErrorCode error) {
    if (error == ErrorCode::not_controller || error == ErrorCode::stale_broker_epoch) {
        response.error_code = error;
        response.topics.clear();
    }
    fail_entries(response, error);
}

/// KIP-1102 added the only error that concerns the whole response.
void put(MetadataResponse& response, ErrorCode error) {
    if (error == ErrorCode::rebootstrap_required)
        response.error_code = error;
    else
        fail_entries(response, error);
}

void put(ElectLeadersResponse& response, ErrorCode error) {
    if (response.replica_election_results.empty()) response.error_code = error;
    fail_entries(response, error);
}

/// These have the error in the response itself in some versions, and in its entries in others.
void put(OffsetFetchResponse& response, ErrorCode error) {
    fail(response, error);
    fail_entries(response, error);
}
void put(FindCoordinatorResponse& response, ErrorCode error) {
    fail(response, error);
    fail_entries(response, error);
}
void put(DescribeLogDirsResponse& response, ErrorCode error) {
    fail(response, error);
    if (response.results.empty()) response.results.emplace_back();
    for (auto& directory : response.results) fail(directory, error);
}

void put(ShareFetchResponse& response, ErrorCode error) { response = {.error_code = error}; }

/// A share coordinator's responses have errors only in their partitions.
template <class Response>
    requires std::same_as<decltype(Response::results),
                          std::vector<ShareTopic<typename Response::Partition>>>
void put(Response& response, ErrorCode error) {
    if (response.results.empty()) add_partition(response.results, {}, {});
    for (auto& topic : response.results)
        for (auto& partition : topic.partitions) fail(partition, error);
}

template <class Request, class Response>
std::optional<Bytes> answer(const trace::Message& message, const SharedBytes& frame,
                            ErrorCode error) {
    Response response;
    if (message.kind == trace::Kind::request) {
        const auto request = decode_request<Request>(frame);
        if (!request) return std::nullopt;
        response = response_for(request->body);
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
