// The requests that a controller answers, one function each (ControllerApis.scala).

#include "core/base/assert.h"
#include "core/controller/broker_registrar.h"
#include "core/controller/config_control.h"
#include "core/controller/controller_impl.h"
#include "core/controller/topic_creation.h"
#include "core/controller/topic_deletion.h"
#include "core/metadata/acls.h"
#include "core/metadata/scram_credentials.h"
#include "core/protocol/admin/create_partitions.h"
#include "core/protocol/admin/create_topics.h"
#include "core/protocol/admin/elect_leaders.h"
#include "core/protocol/api_versions.h"
#include "core/protocol/controller/alter_partition.h"
#include "core/protocol/controller/broker_heartbeat.h"
#include "core/protocol/controller/broker_registration.h"
#include "core/protocol/error_response.h"
#include "core/protocol/transactions/allocate_producer_ids.h"

#include <fmt/format.h>

#include <utility>

namespace brokerscope::core {

namespace {

/// Ids that a broker is given at once (ProducerIdsBlock.PRODUCER_ID_BLOCK_SIZE).
constexpr std::int32_t producer_id_block = 1000;

}  // namespace

void Controller::Impl::dispatch(const Request& request) {
    switch (request.header.api_key) {  // NOLINT: the rest is not served here
        case ApiKey::api_versions: return api_versions(request);
        case ApiKey::broker_registration: return register_broker(request);
        case ApiKey::broker_heartbeat: return heartbeat(request);
        case ApiKey::alter_partition: return alter_partitions(request);
        case ApiKey::create_topics: return create_topics(request);
        case ApiKey::create_partitions: return create_partitions(request);
        case ApiKey::delete_topics: return delete_topics(request);
        case ApiKey::elect_leaders: return elect_leaders(request);
        case ApiKey::alter_partition_reassignments: return alter_reassignments(request);
        case ApiKey::list_partition_reassignments: return list_reassignments(request);
        case ApiKey::alter_configs: return alter_configs<AlterConfigsRequest>(request);
        case ApiKey::incremental_alter_configs:
            return alter_configs<IncrementalAlterConfigsRequest>(request);
        case ApiKey::alter_client_quotas: return alter_client_quotas(request);
        case ApiKey::create_acls: return create_acls(request);
        case ApiKey::delete_acls: return delete_acls(request);
        case ApiKey::alter_user_scram_credentials: return alter_scram_credentials(request);
        case ApiKey::allocate_producer_ids: return allocate_producer_ids(request);
        case ApiKey::assign_replicas_to_dirs: return assign_replicas_to_dirs(request);
        default: return dispatch_to_quorum(request);
    }
}

/// Decodes the body and hands it to `handle`; a body that is none ends the connection.
template <class Message, class Handle>
void Controller::Impl::handle(const Request& request, Handle&& handle) {
    const auto body =
        decode_request_body<Message>(request.frame, request.body_at, request.header.api_version);
    if (!body) return close(request.connection);
    if constexpr (Message::api != ApiKey::api_versions)
        if (!active_) return answer_now(request, failed_response(*body, ErrorCode::not_controller));
    handle(*body);
}

template <class Response>
void Controller::Impl::answer(const Request& request, const Response& response, bool quiet) {
    // Also without records of its own, it may reveal a decision that could still be rolled back.
    const Offset end = log_->log_end_offset();
    if (end <= committed_->end()) return answer_now(request, response, quiet);
    connections_.at(request.connection).parked = true;
    deferred_.push_back(
        {end, request.connection, request.header, request.frame,
         encode_response({request.header.correlation_id}, response, request.header.api_version),
         quiet});
}

void Controller::Impl::api_versions(const Request& request) {
    ApiVersionsResponse response;
    const auto list = [&](ApiKey key) {
        const Api& api = api_of(key);
        response.api_keys.push_back({key, api.version_min, api.version_max});
    };
    if (!api_of(ApiKey::api_versions).has(request.header.api_version, default_release)) {
        // KIP-511: what it asked in cannot be read, version 0 can by everybody.
        response.error_code = ErrorCode::unsupported_version;
        list(ApiKey::api_versions);
        RequestHeader header = request.header;
        header.api_version = 0;
        send(request.connection, header,
             encode_response({header.correlation_id}, response, header.api_version), false);
        return;
    }
    handle<ApiVersionsRequest>(request, [&](const ApiVersionsRequest&) {
        for (const Api& api : api_table())
            if (api.is_served_by_controllers()) list(api.key);
        for (const auto& [name, level] : image().features()) {
            if (level == 0) continue;
            response.supported_features.push_back({name, 1, level});
            response.finalized_features.push_back({name, level, 1});
        }
        response.finalized_features_epoch = (log_->log_end_offset() - 1).value;
        answer_now(request, response);
    });
}

void Controller::Impl::register_broker(const Request& request) {
    handle<BrokerRegistrationRequest>(request, [&](const BrokerRegistrationRequest& body) {
        const Instant now = env_.clock().now();
        const Registrar registrar{
            image_, replication_, sessions_, options_.cluster_id, log_->log_end_offset(), now};
        MetadataRecords records;
        const RegistrationOutcome outcome =
            core::register_broker(registrar, body, request.header.api_version, records);
        BrokerRegistrationResponse response;
        response.error_code = outcome.error;
        if (outcome.error == ErrorCode::none) {
            if (outcome.new_incarnation) sessions_.begin(BrokerId{body.broker_id}, true, now);
            if (!propose(records)) return;
            response.broker_epoch = outcome.epoch.value;
        }
        answer(request, response);
    });
}

void Controller::Impl::heartbeat(const Request& request) {
    handle<BrokerHeartbeatRequest>(request, [&](const BrokerHeartbeatRequest& body) {
        const BrokerId broker{body.broker_id};
        BrokerHeartbeatResponse response;
        // Also for a broker that has not registered (QuorumController.processBrokerHeartbeat).
        response.error_code = check_broker(body.broker_id, body.broker_epoch);
        if (response.error_code != ErrorCode::none) return answer(request, response);

        const Offset before = news_end_;
        const BrokerControlState state = settle_heartbeat(
            broker, {Offset{body.current_metadata_offset}, body.want_fence, body.want_shut_down},
            body.offline_log_dirs);
        if (!active_) return;
        response.is_caught_up = body.current_metadata_offset >= body.broker_epoch;
        response.is_fenced = state == BrokerControlState::fenced ||  //
                             state == BrokerControlState::shutdown_now;
        response.should_shut_down = state == BrokerControlState::shutdown_now;
        const bool quiet = state == BrokerControlState::unfenced && news_end_ == before;
        answer(request, response, quiet);
    });
}

BrokerControlState Controller::Impl::settle_heartbeat(BrokerId broker,
                                                      const HeartbeatReport& report,
                                                      const std::vector<Uuid>& offline_log_dirs) {
    const BrokerRegistration* known = image_.find_broker(broker);
    ASSERT(known != nullptr);
    const Instant now = env_.clock().now();
    const bool leads = report.want_shut_down && replication_.leads_any(broker);
    const BrokerControlState before = sessions_.current_state(broker);
    const BrokerControlState next =
        sessions_.next_state(broker, report, Offset{known->epoch.value}, leads);
    MetadataRecords records;
    if (next != before) {
        switch (next) {
            case BrokerControlState::fenced:
            case BrokerControlState::shutdown_now:
                if (!known->fenced) replication_.on_fenced(broker, records);
                break;
            case BrokerControlState::unfenced: replication_.on_unfenced(broker, records); break;
            case BrokerControlState::controlled_shutdown:
                replication_.on_controlled_shutdown(broker, records);
                break;
        }
    }
    replication_.on_directories_offline(broker, offline_log_dirs, records);
    const Offset end = log_->log_end_offset() + std::ssize(records);
    sessions_.touch(broker, next, report, end, now);
    if (propose(records)) expect_tasks();
    return next;
}

ErrorCode Controller::Impl::check_broker(std::int32_t broker, std::int64_t epoch) const {
    const BrokerRegistration* known = image_.find_broker(BrokerId{broker});
    return known != nullptr && known->epoch.value == epoch ? ErrorCode::none
                                                           : ErrorCode::stale_broker_epoch;
}

void Controller::Impl::alter_partitions(const Request& request) {
    handle<AlterPartitionRequest>(request, [&](const AlterPartitionRequest& body) {
        AlterPartitionResponse response;
        MetadataRecords records;
        const ErrorCode error = check_broker(body.broker_id, body.broker_epoch);
        if (error == ErrorCode::none)
            response = replication_.alter_partitions(body, request.header.api_version, records);
        response.error_code = error;
        if (propose(records)) answer(request, response);
    });
}

void Controller::Impl::assign_replicas_to_dirs(const Request& request) {
    handle<AssignReplicasToDirsRequest>(request, [&](const AssignReplicasToDirsRequest& body) {
        AssignReplicasToDirsResponse response;
        MetadataRecords records;
        const ErrorCode error = check_broker(body.broker_id, body.broker_epoch);
        if (error == ErrorCode::none) response = replication_.assign_directories(body, records);
        response.error_code = error;
        if (propose(records)) answer(request, response);
    });
}

void Controller::Impl::create_topics(const Request& request) {
    handle<CreateTopicsRequest>(request, [&](const CreateTopicsRequest& body) {
        // A stream an epoch: a controller that starts again must not draw the same ids once more.
        RandomStream& ids = env_.random(fmt::format("topic-ids/{}", active_epoch_.value));
        RandomStream& placement = env_.random("placement");
        const TopicCreator creator{
            .image = image_,
            .defaults = options_.config.topic,
            .default_partitions = options_.config.num_partitions,
            .default_replication_factor = options_.config.default_replication_factor,
            .ids = ids,
            .placement = placement,
            .settings = &options_.config.settings,
            .ignores_case = options_.ignores_file_name_case};
        MetadataRecords records;
        const CreateTopicsResponse response = core::create_topics(creator, body, records);
        if (propose(records)) answer(request, response);
    });
}

void Controller::Impl::create_partitions(const Request& request) {
    handle<CreatePartitionsRequest>(request, [&](const CreatePartitionsRequest& body) {
        MetadataRecords records;
        const CreatePartitionsResponse response =
            core::create_partitions(image_, body, env_.random("placement"), records);
        if (propose(records)) answer(request, response);
    });
}

void Controller::Impl::delete_topics(const Request& request) {
    handle<DeleteTopicsRequest>(request, [&](const DeleteTopicsRequest& body) {
        MetadataRecords records;
        const DeleteTopicsResponse response = core::delete_topics(image_, body, records);
        if (propose(records)) answer(request, response);
    });
}

void Controller::Impl::elect_leaders(const Request& request) {
    handle<ElectLeadersRequest>(request, [&](const ElectLeadersRequest& body) {
        MetadataRecords records;
        const ElectLeadersResponse response = replication_.elect_leaders(body, records);
        if (propose(records)) answer(request, response);
    });
}

void Controller::Impl::alter_reassignments(const Request& request) {
    using Message = AlterPartitionReassignmentsRequest;
    handle<Message>(request, [&](const Message& body) {
        MetadataRecords records;
        const auto response = replication_.alter_reassignments(body, records);
        if (propose(records)) answer(request, response);
    });
}

void Controller::Impl::list_reassignments(const Request& request) {
    using Message = ListPartitionReassignmentsRequest;
    handle<Message>(request, [&](const Message& body) {
        answer(request, replication_.list_reassignments(body));
    });
}

template <class Message>
void Controller::Impl::alter_configs(const Request& request) {
    handle<Message>(request, [&](const Message& body) {
        MetadataRecords records;
        const auto response =
            core::alter_configs({image_, options_.config.topic, replication_.elr_enabled(),
                                 options_.config.group, options_.fixes.release()},
                                body, records);
        if (propose(records)) answer(request, response);
    });
}

void Controller::Impl::alter_client_quotas(const Request& request) {
    handle<AlterClientQuotasRequest>(request, [&](const AlterClientQuotasRequest& body) {
        MetadataRecords records;
        const AlterClientQuotasResponse response =
            core::alter_client_quotas(image_.client_quotas(), body, records);
        if (propose(records)) answer(request, response);
    });
}

void Controller::Impl::create_acls(const Request& request) {
    handle<CreateAclsRequest>(request, [&](const auto& body) {
        RandomStream& ids = env_.random(fmt::format("acl-ids/{}", active_epoch_.value));
        MetadataRecords records;
        const auto response = core::create_acls(image_.acls(), body, ids, records);
        if (propose(records)) answer(request, response);
    });
}

void Controller::Impl::delete_acls(const Request& request) {
    handle<DeleteAclsRequest>(request, [&](const auto& body) {
        MetadataRecords records;
        const auto response = core::delete_acls(image_.acls(), body, records);
        if (propose(records)) answer(request, response);
    });
}

void Controller::Impl::alter_scram_credentials(const Request& request) {
    handle<AlterUserScramCredentialsRequest>(request, [&](const auto& body) {
        MetadataRecords records;
        const auto response = core::alter_scram_credentials(image_, body, records);
        if (propose(records)) answer(request, response);
    });
}

void Controller::Impl::allocate_producer_ids(const Request& request) {
    handle<AllocateProducerIdsRequest>(request, [&](const AllocateProducerIdsRequest& body) {
        AllocateProducerIdsResponse response;
        response.error_code = check_broker(body.broker_id, body.broker_epoch);
        const std::int64_t first = image_.next_producer_id().value;
        if (response.error_code == ErrorCode::none && first > INT64_MAX - producer_id_block)
            response.error_code = ErrorCode::unknown_server_error;
        if (response.error_code == ErrorCode::none) {
            if (!propose({ProducerIdsRecord{body.broker_id, body.broker_epoch,
                                            first + producer_id_block}}))
                return;
            response.producer_id_start = first;
            response.producer_id_len = producer_id_block;
        }
        answer(request, response);
    });
}

}  // namespace brokerscope::core
