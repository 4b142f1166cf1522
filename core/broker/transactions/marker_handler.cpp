#include "core/broker/transactions/marker_handler.h"

#include "core/broker/handlers/metadata_queries.h"
#include "core/metadata/identifiers.h"
#include "core/protocol/transactions/write_txn_markers.h"

#include <map>
#include <memory>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr std::int16_t acks_all = -1;

/// The sender of a marker expects the errors of a partition, not those of a coordinator.
ErrorCode as_partition_error(ErrorCode error) {
    const bool is_of_coordinator = error == ErrorCode::coordinator_not_available ||
                                   error == ErrorCode::coordinator_load_in_progress ||
                                   error == ErrorCode::not_coordinator;
    return is_of_coordinator ? ErrorCode::not_leader_or_follower : error;
}

}  // namespace

MarkerHandler::MarkerHandler(Env& env, const BrokerOptions& options, ReplicaManager& replicas,
                             GroupCoordinator& groups, const MetadataImage& image,
                             Responder& responder)
    : env_(env),
      options_(options),
      replicas_(replicas),
      groups_(groups),
      image_(image),
      responder_(responder),
      deadline_(env.clock(), [this] { on_deadline(); }) {}

void MarkerHandler::write_markers(const Request& request) {
    const auto body = responder_.read<WriteTxnMarkersRequest>(request);
    if (!body) return;
    struct Progress {
        std::map<std::int64_t, PartitionErrors> by_producer;
        std::size_t missing = 1;  ///< one is for this call
    };
    const auto progress = std::make_shared<Progress>();
    const auto count_down = [this, progress, id = request.id] {
        if (--progress->missing > 0) return;
        WriteTxnMarkersResponse response;
        for (const auto& [producer, errors] : progress->by_producer)
            response.markers.push_back({producer, group_by_topic(errors)});
        responder_.answer_bytes(id, encode_response({id.correlation_id}, response, id.version),
                                false);
    };
    for (const WriteTxnMarkersRequest::Marker& asked : body->markers) {
        const TxnMarker marker{ProducerId{asked.producer_id}, ProducerEpoch{asked.producer_epoch},
                               asked.transaction_result, asked.coordinator_epoch};
        for (const TopicPartition& partition : by_partition(asked.topics)) {
            ++progress->missing;
            write(partition, marker, asked.transaction_version,
                  [progress, count_down, producer = asked.producer_id, partition](ErrorCode error) {
                      progress->by_producer[producer][partition] = error;
                      count_down();
                  });
        }
    }
    count_down();
}

void MarkerHandler::write(const TopicPartition& name, const TxnMarker& marker,
                          std::int16_t transaction_version, const OnWritten& done) {
    Partition* partition = replicas_.find(name.topic, name.partition);
    if (partition == nullptr || !partition->is_served())
        return done(ErrorCode::unknown_topic_or_partition);
    if (marker.producer_id.value < 0 || marker.producer_epoch.value < 0)
        return done(ErrorCode::unknown_server_error);
    if (name.topic == offsets_topic)
        return groups_.end_transaction(
            name.partition, marker, transaction_version,
            [done](ErrorCode error) { done(as_partition_error(error)); });
    const AppendAnswer appended = partition->append_marker(marker, transaction_version, acks_all);
    if (appended.error == ErrorCode::none) {
        parked_.park({appended.required, done}, {partition->slot()},
                     env_.clock().now() + options_.request_timeout);
        if (!deadline_.armed()) deadline_.arm_at(parked_.next_deadline());
    } else {
        done(appended.error);
    }
    replicas_.settle(*partition);
}

void MarkerHandler::check(Partition& partition) {
    parked_.check(
        partition.slot(),
        [&](const Parked& parked) { return partition.ack_status(parked.required).done; },
        [&](const Parked& parked) { parked.done(partition.ack_status(parked.required).error); });
}

void MarkerHandler::on_deadline() {
    parked_.expire(env_.clock().now(),
                   [](const Parked& parked) { parked.done(ErrorCode::request_timed_out); });
    if (parked_.next_deadline() < deadline_.due()) deadline_.arm_at(parked_.next_deadline());
}

void MarkerHandler::describe_producers(const Request& request) {
    const auto body = responder_.read<DescribeProducersRequest>(request);
    if (!body) return;
    DescribeProducersResponse response;
    for (const NamedPartitions& topic : body->topics) {
        auto& described = response.topics.emplace_back();
        described.name = topic.name;
        for (const std::int32_t index : topic.partitions)
            described.partitions.push_back(describe({topic.name, index}));
    }
    responder_.answer(request.id, response);
}

/// Followers answer too.
DescribeProducersResponse::Partition MarkerHandler::describe(const TopicPartition& name) {
    DescribeProducersResponse::Partition described{.partition_index = name.partition};
    Partition* partition = replicas_.find(name.topic, name.partition);
    if (!is_legal_topic_name(name.topic)) {
        described.error_code = ErrorCode::invalid_topic;
        described.error_message = "The topic name is not valid";
    } else if (find_partition(image_, name) == nullptr) {
        described.error_code = ErrorCode::unknown_topic_or_partition;
        if (image_.find_topic(name.topic) == nullptr)
            described.error_message = "There is no such topic";
    } else if (partition == nullptr) {
        described.error_code = ErrorCode::not_leader_or_follower;
    } else if (!partition->is_served()) {
        described.error_code = ErrorCode::kafka_storage_error;
    } else {
        for (const auto& [id, state] : partition->log().producers().producers())
            described.active_producers.push_back(
                {id.value, state.epoch.value, state.last() ? state.last()->last_sequence.value : -1,
                 state.last_timestamp.value, state.coordinator_epoch,
                 state.txn_first_offset.value_or(Offset{-1}).value});
    }
    return described;
}

}  // namespace brokerscope::core
