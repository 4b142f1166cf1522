// Authorization of the requests about the cluster and about configurations (ControllerApis.scala,
// AclApis.scala, ConfigHelper.scala).

#include "core/authorizer/rules.h"
#include "core/metadata/record_values.h"
#include "core/protocol/error_response.h"

namespace brokerscope::core {

namespace {

template <class Body>
void require_cluster(Screen<Body>& screen) {
    if (screen.rights.on_cluster()) return;
    auto denial = failed_response(screen.body, ErrorCode::cluster_authorization_failed);
    if constexpr (requires { denial.error_message; }) denial.error_message = authorization_failed;
    screen.deny(std::move(denial));
}

/// For a response that repeats the error in each of its `results`.
template <class Body>
void require_cluster(Screen<Body>& screen, auto results) {
    require_cluster(screen);
    if (!screen.denial) return;
    for (auto& result : (*screen.denial).*results) result.error_message = authorization_failed;
}

ErrorCode config_error(const Rights& rights, std::int8_t type, const std::string& name) {
    if (type == topic_resource)
        return rights.on_topic(name) ? ErrorCode::none : ErrorCode::topic_authorization_failed;
    if (type == group_resource)
        return rights.on_group(name) ? ErrorCode::none : ErrorCode::group_authorization_failed;
    return rights.on_cluster() ? ErrorCode::none : ErrorCode::cluster_authorization_failed;
}

template <class Body>
void keep_allowed_resources(Screen<Body>& screen, auto results) {
    screen.take_out(screen.body.resources, results, [&](const auto& resource, auto& result) {
        result = {config_error(screen.rights, resource.resource_type, resource.resource_name),
                  authorization_failed, resource.resource_type, resource.resource_name};
        return result.error_code != ErrorCode::none;
    });
}

}  // namespace

void authorize(Screen<DescribeAclsRequest>& screen) { require_cluster(screen); }
void authorize(Screen<DescribeClientQuotasRequest>& screen) {
    require_cluster(screen);
    if (screen.denial) screen.denial->error_message.reset();
}
void authorize(Screen<DescribeLogDirsRequest>& screen) { require_cluster(screen); }
void authorize(Screen<DescribeQuorumRequest>& screen) { require_cluster(screen); }
void authorize(Screen<ListConfigResourcesRequest>& screen) { require_cluster(screen); }
void authorize(Screen<ListPartitionReassignmentsRequest>& screen) { require_cluster(screen); }

void authorize(Screen<CreateAclsRequest>& screen) {
    require_cluster(screen, &CreateAclsResponse::results);
}

void authorize(Screen<DeleteAclsRequest>& screen) {
    require_cluster(screen, &DeleteAclsResponse::filter_results);
}

void authorize(Screen<AlterClientQuotasRequest>& screen) {
    require_cluster(screen, &AlterClientQuotasResponse::entries);
}

void authorize(Screen<AlterUserScramCredentialsRequest>& screen) {
    require_cluster(screen, &AlterUserScramCredentialsResponse::results);
}

void authorize(Screen<DescribeConfigsRequest>& screen) {
    keep_allowed_resources(screen, &DescribeConfigsResponse::results);
}

void authorize(Screen<AlterConfigsRequest>& screen) {
    keep_allowed_resources(screen, &AlterConfigsResponse::responses);
}

void authorize(Screen<IncrementalAlterConfigsRequest>& screen) {
    keep_allowed_resources(screen, &IncrementalAlterConfigsResponse::responses);
}

void authorize(Screen<DescribeUserScramCredentialsRequest>& screen) {
    require_cluster(screen);
    if (!screen.denial) return;
    screen.denial->error_message.reset();
    if (!screen.body.users) return;
    screen.denial->results.resize(screen.body.users->size(),
                                  {"", ErrorCode::cluster_authorization_failed});
}

void authorize(Screen<ElectLeadersRequest>& screen) {
    require_cluster(screen);
    if (!screen.denial || !screen.body.topic_partitions) return;
    auto& results = screen.denial->replica_election_results;
    for (const auto& topic : *screen.body.topic_partitions) {
        results.push_back({topic.topic});
        for (const std::int32_t partition : topic.partitions)
            results.back().partition_result.push_back(
                {partition, ErrorCode::cluster_authorization_failed, authorization_failed});
    }
}

void authorize(Screen<AlterPartitionReassignmentsRequest>& screen) {
    require_cluster(screen);
    if (!screen.denial) return;
    auto& results = screen.denial->responses;
    for (const auto& topic : screen.body.topics) {
        results.push_back({topic.name});
        for (const auto& partition : topic.partitions)
            results.back().partitions.push_back({partition.partition_index,
                                                 ErrorCode::cluster_authorization_failed,
                                                 authorization_failed});
    }
}

void authorize(Screen<DescribeClusterRequest>& screen) {
    screen.amend([](const Rights& rights, DescribeClusterResponse& response) {
        rights.access.narrow(response.cluster_authorized_operations, ResourceType::cluster,
                             cluster_resource_name);
    });
}

}  // namespace brokerscope::core
