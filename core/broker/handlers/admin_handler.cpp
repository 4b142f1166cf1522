#include "core/broker/handlers/admin_handler.h"

#include "core/broker/handlers/metadata_queries.h"
#include "core/metadata/acls.h"
#include "core/metadata/identifiers.h"
#include "core/metadata/scram_credentials.h"
#include "core/protocol/admin/alter_configs.h"
#include "core/protocol/admin/alter_partition_reassignments.h"
#include "core/protocol/admin/incremental_alter_configs.h"
#include "core/protocol/admin/list_partition_reassignments.h"
#include "core/protocol/api_versions.h"
#include "core/protocol/controller/describe_quorum.h"
#include "core/protocol/partitions/metadata.h"
#include "core/protocol/transactions/init_producer_id.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace brokerscope::core {

namespace {

ApiVersionsResponse::ApiVersion version_range(ApiKey key, Release release) {
    const Api& api = api_of(key);
    // librdkafka drops compression when the least version of Produce is above 0 (KAFKA-18659); it
    // never sends those.
    const std::int16_t min = key == ApiKey::produce ? std::int16_t{0} : api.version_min;
    return {.api_key = key, .min_version = min, .max_version = api.version_max_in(release)};
}

/// The Java producer chooses its transaction protocol by this feature.
/// Clients choose their protocols by these.
void add_feature(ApiVersionsResponse& response, std::int16_t version, const char* name,
                 std::int16_t level, std::int16_t highest) {
    // Older clients fail on a minimum of 0 (KAFKA-17011).
    if (version >= 4) response.supported_features.push_back({name, 0, highest});
    response.finalized_features_epoch = 0;
    if (level > 0) response.finalized_features.push_back({name, level, level});
}

bool is_alphanumeric(char c) {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/// `[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?` (KIP-511).
bool is_software_name(std::string_view text) {
    if (text.empty() || !is_alphanumeric(text.front()) || !is_alphanumeric(text.back()))
        return false;
    return std::ranges::all_of(text,
                               [](char c) { return is_alphanumeric(c) || c == '-' || c == '.'; });
}

constexpr const char* no_authorizer = "No authorizer is configured (authorizer.class.name).";

template <class Body>
void respond_without_authorizer(Responder& responder, const Request& request, auto results) {
    const auto body = responder.read<Body>(request);
    if (!body) return;
    auto response = failed_response(*body, ErrorCode::security_disabled);
    for (auto& result : response.*results) result.error_message = no_authorizer;
    responder.answer(request.id, response);
}

}  // namespace

void AdminHandler::handle_api_versions(const Request& request) {
    RequestId to = request.id;
    const Release release = options_.fixes.release();
    if (!api_of(ApiKey::api_versions).has(to.version, release)) {
        // The client's version is unknown, so its body is not read; version 0 is what any client
        // understands.
        to.version = 0;
        responder_.answer(
            to, ApiVersionsResponse{.error_code = ErrorCode::unsupported_version,
                                    .api_keys = {version_range(ApiKey::api_versions, release)}});
        return;
    }
    const auto body = responder_.read<ApiVersionsRequest>(request);
    if (!body) return;
    ApiVersionsResponse response;
    const bool has_names = to.version < 3 || (is_software_name(body->client_software_name) &&
                                              is_software_name(body->client_software_version));
    if (!has_names || body->cluster_id.has_value() != (body->node_id != -1)) {
        response.error_code = ErrorCode::invalid_request;
    } else if (body->cluster_id &&
               (body->cluster_id != options_.cluster_id || body->node_id != options_.id.value)) {
        response.error_code = ErrorCode::rebootstrap_required;  // KIP-1242
    } else {
        for (const Api& api : api_table())
            if (api.is_served_by_brokers() &&
                (!api.is_for_share_groups() || options_.has_share_groups))
                response.api_keys.push_back(version_range(api.key, release));
        add_feature(response, to.version, "transaction.version", options_.transaction_version, 2);
        if (options_.has_share_groups) add_feature(response, to.version, "share.version", 1, 1);
    }
    responder_.answer(to, response);
}

void AdminHandler::handle_metadata(const Request& request) {
    const auto body = responder_.read<MetadataRequest>(request);
    if (!body) return;
    const MetadataResponse response =
        describe_cluster(image_, *body, request.id, options_.id, options_.cluster_id);
    if (body->allow_auto_topic_creation && options_.config.auto_create_topics_enable) {
        std::set<std::string> missing;
        for (const auto& topic : response.topics)
            if (topic.error_code == ErrorCode::unknown_topic_or_partition)
                missing.insert(*topic.name);
        make_topics(std::move(missing));
    }
    responder_.answer(request.id, response);
}

/// The client is told that there is no such topic, and asks again.
void AdminHandler::make_topics(std::set<std::string> names) {
    std::erase_if(names, [&](const std::string& name) {
        // The brokers' own topics are made by who needs them (CoordinatorFinder).
        return is_internal_topic(name) || !making_.insert(name).second;
    });
    if (names.empty()) return;
    CreateTopicsRequest request;
    for (const std::string& name : names) {
        auto& topic = request.topics.emplace_back();
        topic.name = name;
        topic.num_partitions = options_.config.num_partitions;
        topic.replication_factor = options_.config.default_replication_factor;
    }
    controller_.send<CreateTopicsRequest>(
        std::move(request), [this, names = std::move(names)](const Answer<CreateTopicsResponse>&) {
            for (const std::string& name : names) making_.erase(name);
        });
}

void AdminHandler::handle_init_producer_id(const Request& request,
                                           const ForTransaction& for_transaction) {
    const auto body = responder_.read<InitProducerIdRequest>(request);
    if (!body) return;
    InitProducerIdResponse response{.producer_epoch = -1};
    // KafkaApis.handleInitProducerIdRequest and TransactionCoordinator.handleInitProducerId
    if (body->transactional_id == "" || (body->producer_id == -1) != (body->producer_epoch == -1)) {
        response.error_code = ErrorCode::invalid_request;
    } else if (body->transactional_id) {
        for_transaction(request.id, *body);
        return;
    } else if (const auto id = producer_ids_.next()) {
        response.producer_id = id->value;
        response.producer_epoch = 0;
    } else {
        response.error_code = id.error();
    }
    responder_.answer(request.id, response);
}

/// The controller is asked in the newest version, which says some things elsewhere.
void renew(auto&) {}
void renew(DeleteTopicsRequest& body) {
    for (std::string& name : std::exchange(body.topic_names, {}))
        body.topics.push_back({.name = std::move(name), .topic_id = {}});
}

template <typename Body>
void AdminHandler::pass_on(const Request& request) {
    auto body = responder_.read<Body>(request);
    if (!body) return;
    renew(*body);
    using Response = Body::Response;
    Response failed = failed_response(*body, ErrorCode::request_timed_out);
    // Without any time, the request expires in the controller's queue (ControllerApis). Only
    // handleListPartitionReassignments sets no deadline.
    if constexpr (requires { body->timeout_ms; } &&
                  Body::api != ApiKey::list_partition_reassignments)
        if (body->timeout_ms <= 0) return responder_.answer(request.id, failed);
    controller_.send<Body>(*std::move(body), [this, id = request.id, failed = std::move(failed)](
                                                 const Answer<Response>& answer) {
        responder_.answer(id, answer ? *answer : failed);
    });
}

void AdminHandler::handle_create_topics(const Request& request) {
    pass_on<CreateTopicsRequest>(request);
}

void AdminHandler::handle_create_partitions(const Request& request) {
    pass_on<CreatePartitionsRequest>(request);
}

void AdminHandler::handle_delete_topics(const Request& request) {
    pass_on<DeleteTopicsRequest>(request);
}

void AdminHandler::handle_elect_leaders(const Request& request) {
    pass_on<ElectLeadersRequest>(request);
}

void AdminHandler::handle_describe_quorum(const Request& request) {
    pass_on<DescribeQuorumRequest>(request);
}

void AdminHandler::handle_reassignments(const Request& request) {
    if (request.id.api == ApiKey::alter_partition_reassignments)
        pass_on<AlterPartitionReassignmentsRequest>(request);
    else
        pass_on<ListPartitionReassignmentsRequest>(request);
}

void AdminHandler::handle_describe_quotas(const Request& request) {
    const auto body = responder_.read<DescribeClientQuotasRequest>(request);
    if (!body) return;
    responder_.answer(request.id, describe_client_quotas(image_.client_quotas(), *body));
}

void AdminHandler::handle_alter_quotas(const Request& request) {
    pass_on<AlterClientQuotasRequest>(request);
}

void AdminHandler::handle_acls(const Request& request) {
    const bool is_enabled = options_.config.has_authorizer;
    if (request.id.api == ApiKey::create_acls) {
        if (is_enabled) return pass_on<CreateAclsRequest>(request);
        respond_without_authorizer<CreateAclsRequest>(responder_, request,
                                                      &CreateAclsResponse::results);
    } else if (request.id.api == ApiKey::delete_acls) {
        if (is_enabled) return pass_on<DeleteAclsRequest>(request);
        respond_without_authorizer<DeleteAclsRequest>(responder_, request,
                                                      &DeleteAclsResponse::filter_results);
    } else if (const auto body = responder_.read<DescribeAclsRequest>(request)) {
        const DescribeAclsResponse disabled{.error_code = ErrorCode::security_disabled,
                                            .error_message = no_authorizer};
        responder_.answer(request.id,
                          is_enabled ? describe_acls(image_.acls(), body->filter) : disabled);
    }
}

void AdminHandler::handle_scram_credentials(const Request& request) {
    if (request.id.api == ApiKey::alter_user_scram_credentials)
        pass_on<AlterUserScramCredentialsRequest>(request);
    else if (const auto body = responder_.read<DescribeUserScramCredentialsRequest>(request))
        responder_.answer(request.id,
                          describe_scram_credentials(image_.scram_credentials(), *body));
}

void AdminHandler::handle_alter_configs(const Request& request) {
    if (request.id.api == ApiKey::alter_configs)
        pass_on<AlterConfigsRequest>(request);
    else
        pass_on<IncrementalAlterConfigsRequest>(request);
}

}  // namespace brokerscope::core
