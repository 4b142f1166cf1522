#pragma once
// Errors that concern a whole request to the controller. Some responses have a field for such an
// error. The others repeat it for every topic, resource or entity of the request.

#include "core/protocol/admin/alter_client_quotas.h"
#include "core/protocol/admin/alter_configs.h"
#include "core/protocol/admin/create_partitions.h"
#include "core/protocol/admin/create_topics.h"
#include "core/protocol/admin/delete_topics.h"
#include "core/protocol/admin/incremental_alter_configs.h"
#include "core/protocol/security/alter_user_scram_credentials.h"
#include "core/protocol/security/create_acls.h"
#include "core/protocol/security/delete_acls.h"

#include <algorithm>
#include <concepts>
#include <set>

namespace brokerscope::core {

/// The response that fails all of `request` with `error` (AbstractRequest.getErrorResponse).
template <class Request>
ResponseOf<Request> failed_response(const Request& request, ErrorCode error) {
    ResponseOf<Request> failed;
    if constexpr (std::same_as<Request, CreateTopicsRequest>) {
        for (const auto& topic : request.topics) {
            failed.topics.push_back({.name = topic.name, .error_code = error});
            failed.topics.back().configs.emplace();
        }
    } else if constexpr (std::same_as<Request, CreatePartitionsRequest>) {
        for (const auto& topic : request.topics)
            failed.results.push_back({.name = topic.name, .error_code = error});
    } else if constexpr (std::same_as<Request, DeleteTopicsRequest>) {
        for (const auto& name : request.topic_names) failed.responses.push_back({name, {}, error});
        for (const auto& topic : request.topics)
            failed.responses.push_back({topic.name, topic.topic_id, error});
    } else if constexpr (std::same_as<Request, AlterClientQuotasRequest>) {
        for (const auto& entry : request.entries)
            failed.entries.push_back({error, std::nullopt, entry.entity});
    } else if constexpr (std::same_as<Request, CreateAclsRequest>) {
        failed.results.resize(request.creations.size(), {.error_code = error});
    } else if constexpr (std::same_as<Request, DeleteAclsRequest>) {
        failed.filter_results.resize(request.filters.size(), {.error_code = error});
    } else if constexpr (std::same_as<Request, AlterUserScramCredentialsRequest>) {
        std::set<std::string> users;
        for (const auto& deletion : request.deletions) users.insert(deletion.name);
        for (const auto& upsertion : request.upsertions) users.insert(upsertion.name);
        for (const std::string& user : users) failed.results.push_back({user, error});
    } else if constexpr (requires { request.resources; }) {
        for (const auto& resource : request.resources)
            failed.responses.push_back(
                {error, std::nullopt, resource.resource_type, resource.resource_name});
    } else {
        failed.error_code = error;
    }
    return failed;
}

template <class Response>
bool says_not_controller(const Response& response) {
    const auto says = [](const auto& part) { return part.error_code == ErrorCode::not_controller; };
    if constexpr (requires { response.error_code; })
        return says(response);
    else if constexpr (requires { response.topics; })
        return std::ranges::any_of(response.topics, says);
    else if constexpr (requires { response.results; })
        return std::ranges::any_of(response.results, says);
    else if constexpr (requires { response.filter_results; })
        return std::ranges::any_of(response.filter_results, says);
    else if constexpr (requires { response.entries; })
        return std::ranges::any_of(response.entries, says);
    else
        return std::ranges::any_of(response.responses, says);
}

}  // namespace brokerscope::core
