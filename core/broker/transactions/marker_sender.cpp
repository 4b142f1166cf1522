#include "core/broker/transactions/marker_sender.h"

#include "core/base/mutant.h"
#include "core/broker/handlers/metadata_queries.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// Kafka retries at once, which would fill a trace with requests that change nothing.
constexpr Duration retry_backoff = milliseconds(100);
/// KIP-1228. Only brokers of 4.2 and later have this version of WriteTxnMarkers.
constexpr std::int16_t with_transaction_version = 2;

}  // namespace

MarkerSender::MarkerSender(Env& env, NetworkClient& client, const MetadataImage& image)
    : env_(env), client_(client), image_(image), timer_(env.clock(), [this] { pump(); }) {}

void MarkerSender::send(const std::shared_ptr<MarkerJob>& job) {
    queue({job, job->partitions, env_.clock().now()});
}

void MarkerSender::queue(Due due) {
    if (due.not_before < timer_.due()) timer_.arm_at(due.not_before);
    queue_.push_back(std::move(due));
}

void MarkerSender::pump() {
    std::map<BrokerId, std::vector<Due>> by_leader;
    for (Due& due : std::exchange(queue_, {})) {
        if (due.not_before > env_.clock().now())
            queue(std::move(due));
        else
            route(due, by_leader);
    }
    for (auto& [leader, markers] : by_leader) {
        if (busy_.insert(leader).second)
            send_to(leader, std::move(markers));
        else
            std::ranges::move(markers, std::back_inserter(queue_));  // until its response
    }
}

void MarkerSender::route(const Due& due, std::map<BrokerId, std::vector<Due>>& by_leader) {
    const std::shared_ptr<MarkerJob> job = due.job.lock();
    if (!job) return;
    std::map<BrokerId, PartitionSet> routed;
    for (const TopicPartition& partition : due.partitions) {
        const PartitionRegistration* known = find_partition(image_, partition);
        if (known == nullptr)
            job->partitions.erase(partition);  // its topic was deleted
        else
            routed[live_endpoint(image_, known->leader) != nullptr ? known->leader : no_broker]
                .insert(partition);
    }
    for (auto& [leader, partitions] : routed) {
        if (leader == no_broker)
            queue({job, std::move(partitions), env_.clock().now() + retry_backoff});
        else
            by_leader[leader].push_back({job, std::move(partitions), due.not_before});
    }
    if (job->partitions.empty()) job->on_written();
}

void MarkerSender::send_to(BrokerId leader, std::vector<Due> markers) {
    WriteTxnMarkersRequest request;
    for (const Due& due : markers) {
        const std::shared_ptr<MarkerJob> job = due.job.lock();
        if (!job) continue;
        const TxnMarker& marker = job->marker;
        const bool is_flipped = mutated(Mutant::marker_flipped) &&
                                due.partitions.size() < job->partitions.size() &&
                                due.partitions.contains(*job->partitions.rbegin());
        request.markers.push_back({marker.producer_id.value, marker.producer_epoch.value,
                                   marker.commit && !is_flipped, group_by_topic(due.partitions),
                                   marker.coordinator_epoch,
                                   static_cast<std::int8_t>(job->transaction_version)});
    }
    client_.send<WriteTxnMarkersRequest>(*live_endpoint(image_, leader), std::move(request),
                                         [this, leader, markers = std::move(markers)](
                                             const Answer<WriteTxnMarkersResponse>& response) {
                                             busy_.erase(leader);
                                             for (const Due& due : markers)
                                                 on_response(due, response);
                                             if (!queue_.empty()) timer_.arm(Duration{});
                                         },
                                         {.version_max = with_transaction_version});
}

/// TransactionMarkerRequestCompletionHandler.scala
void MarkerSender::on_response(const Due& due, const Answer<WriteTxnMarkersResponse>& response) {
    const std::shared_ptr<MarkerJob> job = due.job.lock();
    if (!job) return;
    PartitionErrors errors;
    if (response)
        for (const WriteTxnMarkersResponse::Result& result : response->markers)
            if (result.producer_id == job->marker.producer_id.value)
                errors = by_partition(result.topics);
    PartitionSet again;
    for (const TopicPartition& partition : due.partitions) {
        const ErrorCode error =
            errors.try_emplace(partition, ErrorCode::network_exception).first->second;
        if (error == ErrorCode::invalid_producer_epoch ||
            error == ErrorCode::transaction_coordinator_fenced)
            return;
        if (error == ErrorCode::none)
            job->partitions.erase(partition);
        else
            again.insert(partition);
    }
    if (!again.empty()) queue({job, std::move(again), env_.clock().now() + retry_backoff});
    if (job->partitions.empty()) job->on_written();
}

}  // namespace brokerscope::core
