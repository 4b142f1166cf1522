#include "core/raft/raft_wire.h"

#include "core/raft/metadata_log.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

/// KafkaRaftClient.MAX_FETCH_WAIT_MS
constexpr std::int32_t raft_fetch_wait_ms = 500;

template <class Message>
auto& add_partition(Message& message) {
    auto& topic = message.topics.emplace_back();
    topic.topic_name = metadata_topic;
    return topic.partitions.emplace_back();
}

template <class Partition>
const Partition* only_partition(const std::vector<QuorumTopic<Partition>>& topics) {
    if (topics.size() != 1 || topics.front().topic_name != metadata_topic) return nullptr;
    const std::vector<Partition>& partitions = topics.front().partitions;
    if (partitions.size() != 1 || partitions.front().partition_index != 0) return nullptr;
    return &partitions.front();
}

/// The responses to Vote, BeginQuorumEpoch and EndQuorumEpoch share these fields.
template <class Response>
auto& add_result(const RaftResponse& response, Response& wire) {
    auto& partition = add_partition(wire);
    partition.error_code = response.error;
    partition.leader_id = response.leader.value;
    partition.leader_epoch = response.epoch.value;
    return partition;
}

template <class Response>
std::optional<RaftResponse> result_in(const Response& wire) {
    const auto* partition = only_partition(wire.topics);
    if (wire.error_code != ErrorCode::none || partition == nullptr) return std::nullopt;
    return RaftResponse{partition->error_code, BrokerId{partition->leader_id},
                        LeaderEpoch{partition->leader_epoch}};
}

std::optional<LogPosition> position_if_set(std::int32_t epoch, std::int64_t end) {
    if (epoch < 0 || end < 0) return std::nullopt;
    return LogPosition{LeaderEpoch{epoch}, Offset{end}};
}

}  // namespace

VoteRequest to_wire(const RaftVote& vote, const RaftAddress& address) {
    VoteRequest request;
    request.cluster_id = address.cluster_id;
    request.voter_id = address.to.value;
    auto& partition = add_partition(request);
    partition.replica_epoch = vote.epoch.value;
    partition.replica_id = vote.candidate.value;
    partition.last_offset_epoch = vote.log_end.epoch.value;
    partition.last_offset = vote.log_end.end.value;
    partition.pre_vote = vote.pre_vote;
    return request;
}

std::optional<RaftVote> from_wire(const VoteRequest& request) {
    const auto* partition = only_partition(request.topics);
    if (partition == nullptr) return std::nullopt;
    return RaftVote{BrokerId{partition->replica_id},
                    LeaderEpoch{partition->replica_epoch},
                    {LeaderEpoch{partition->last_offset_epoch}, Offset{partition->last_offset}},
                    partition->pre_vote};
}

void to_wire(const RaftResponse& response, VoteResponse& wire) {
    add_result(response, wire).vote_granted = response.vote_granted;
}

std::optional<RaftResponse> from_wire(const VoteResponse& wire) {
    auto response = result_in(wire);
    if (response) response->vote_granted = wire.topics.front().partitions.front().vote_granted;
    return response;
}

BeginQuorumEpochRequest to_wire(const RaftBeginEpoch& begin, const RaftAddress& address) {
    BeginQuorumEpochRequest request;
    request.cluster_id = address.cluster_id;
    request.voter_id = address.to.value;
    auto& partition = add_partition(request);
    partition.leader_id = begin.leader.value;
    partition.leader_epoch = begin.epoch.value;
    return request;
}

std::optional<RaftBeginEpoch> from_wire(const BeginQuorumEpochRequest& request) {
    const auto* partition = only_partition(request.topics);
    if (partition == nullptr) return std::nullopt;
    return RaftBeginEpoch{BrokerId{partition->leader_id}, LeaderEpoch{partition->leader_epoch}};
}

void to_wire(const RaftResponse& response, BeginQuorumEpochResponse& wire) {
    add_result(response, wire);
}

std::optional<RaftResponse> from_wire(const BeginQuorumEpochResponse& wire) {
    return result_in(wire);
}

EndQuorumEpochRequest to_wire(const RaftEndEpoch& end, const RaftAddress& address) {
    EndQuorumEpochRequest request;
    request.cluster_id = address.cluster_id;
    auto& partition = add_partition(request);
    partition.leader_id = end.leader.value;
    partition.leader_epoch = end.epoch.value;
    for (const BrokerId successor : end.successors) {
        partition.preferred_successors.push_back(successor.value);
        partition.preferred_candidates.push_back({successor.value, {}});
    }
    return request;
}

std::optional<RaftEndEpoch> from_wire(const EndQuorumEpochRequest& request) {
    const auto* partition = only_partition(request.topics);
    if (partition == nullptr) return std::nullopt;
    RaftEndEpoch end{BrokerId{partition->leader_id}, LeaderEpoch{partition->leader_epoch}};
    for (const auto& candidate : partition->preferred_candidates)
        end.successors.emplace_back(candidate.candidate_id);
    if (end.successors.empty())
        for (const std::int32_t id : partition->preferred_successors)
            end.successors.emplace_back(id);
    return end;
}

void to_wire(const RaftResponse& response, EndQuorumEpochResponse& wire) {
    add_result(response, wire);
}

std::optional<RaftResponse> from_wire(const EndQuorumEpochResponse& wire) {
    return result_in(wire);
}

FetchRequest to_wire(const RaftFetch& fetch, const RaftAddress& address) {
    FetchRequest request;
    request.cluster_id = address.cluster_id;
    request.replica_id = fetch.replica.value;
    request.replica_state = {fetch.replica.value, -1};
    request.max_wait_ms = raft_fetch_wait_ms;
    request.max_bytes = static_cast<std::int32_t>(fetch.bytes_max);
    auto& topic = request.topics.emplace_back();
    topic.topic = metadata_topic;
    topic.topic_id = metadata_topic_id;
    auto& partition = topic.partitions.emplace_back();
    partition.current_leader_epoch = fetch.epoch.value;
    partition.fetch_offset = fetch.log_end.end.value;
    partition.last_fetched_epoch = fetch.log_end.epoch.value;
    partition.log_start_offset = 0;
    partition.partition_max_bytes = request.max_bytes;
    partition.high_watermark = fetch.high_watermark.value;
    return request;
}

std::optional<RaftFetch> from_wire(const FetchRequest& request) {
    if (request.topics.size() != 1) return std::nullopt;
    const auto& topic = request.topics.front();
    if (topic.topic != metadata_topic && topic.topic_id != metadata_topic_id) return std::nullopt;
    if (topic.partitions.size() != 1 || topic.partitions.front().partition != 0)
        return std::nullopt;
    const auto& partition = topic.partitions.front();
    return RaftFetch{
        BrokerId{std::max(request.replica_id, request.replica_state.replica_id)},
        LeaderEpoch{partition.current_leader_epoch},
        {LeaderEpoch{std::max(partition.last_fetched_epoch, 0)}, Offset{partition.fetch_offset}},
        Offset{partition.high_watermark},
        std::max(std::min(request.max_bytes, partition.partition_max_bytes), 1)};
}

void to_wire(const RaftResponse& response, FetchResponse& wire) {
    wire.responses.resize(1);
    auto& topic = wire.responses.front();
    topic.topic = metadata_topic;
    topic.topic_id = metadata_topic_id;
    topic.partitions.clear();
    auto& partition = topic.partitions.emplace_back();
    partition.error_code = response.error;
    partition.high_watermark = partition.last_stable_offset = response.high_watermark.value;
    partition.log_start_offset = response.log_start.value;
    partition.current_leader = {response.leader.value, response.epoch.value};
    if (const auto& end = response.diverging)
        partition.diverging_epoch = {end->epoch.value, end->end.value};
    if (const auto& id = response.snapshot)
        partition.snapshot_id = {id->end.value, id->epoch.value};
    partition.records = response.bytes;
}

std::optional<RaftResponse> from_wire(const FetchResponse& wire) {
    if (wire.error_code != ErrorCode::none || wire.responses.size() != 1 ||
        wire.responses.front().partitions.size() != 1)
        return std::nullopt;
    const auto& partition = wire.responses.front().partitions.front();
    return RaftResponse{
        .error = partition.error_code,
        .leader = BrokerId{partition.current_leader.leader_id},
        .epoch = LeaderEpoch{partition.current_leader.leader_epoch},
        .high_watermark = Offset{partition.high_watermark},
        .log_start = Offset{partition.log_start_offset},
        .diverging =
            position_if_set(partition.diverging_epoch.epoch, partition.diverging_epoch.end_offset),
        .snapshot = position_if_set(partition.snapshot_id.epoch, partition.snapshot_id.end_offset),
        .bytes = partition.records.value_or(SharedBytes{})};
}

FetchSnapshotRequest to_wire(const RaftFetchSnapshot& fetch, const RaftAddress& address) {
    FetchSnapshotRequest request;
    request.cluster_id = address.cluster_id;
    request.replica_id = fetch.replica.value;
    request.max_bytes = static_cast<std::int32_t>(fetch.bytes_max);
    auto& partition = add_partition(request);
    partition.current_leader_epoch = fetch.epoch.value;
    partition.snapshot_id = {fetch.snapshot.end.value, fetch.snapshot.epoch.value};
    partition.position = fetch.position;
    return request;
}

std::optional<RaftFetchSnapshot> from_wire(const FetchSnapshotRequest& request) {
    const auto* partition = only_partition(request.topics);
    if (partition == nullptr) return std::nullopt;
    const auto& id = partition->snapshot_id;
    return RaftFetchSnapshot{BrokerId{request.replica_id},
                             LeaderEpoch{partition->current_leader_epoch},
                             {LeaderEpoch{id.epoch}, Offset{id.end_offset}},
                             partition->position,
                             request.max_bytes};
}

void to_wire(const RaftResponse& response, FetchSnapshotResponse& wire) {
    auto& partition = add_partition(wire);
    partition.error_code = response.error;
    partition.current_leader = {response.leader.value, response.epoch.value};
    if (const auto& id = response.snapshot)
        partition.snapshot_id = {id->end.value, id->epoch.value};
    partition.size = response.snapshot_size;
    partition.position = response.position;
    partition.unaligned_records = response.bytes;
}

std::optional<RaftResponse> from_wire(const FetchSnapshotResponse& wire) {
    const auto* partition = only_partition(wire.topics);
    if (wire.error_code != ErrorCode::none || partition == nullptr) return std::nullopt;
    RaftResponse response{partition->error_code, BrokerId{partition->current_leader.leader_id},
                          LeaderEpoch{partition->current_leader.leader_epoch}};
    if (response.error != ErrorCode::none) return response;
    response.snapshot =
        position_if_set(partition->snapshot_id.epoch, partition->snapshot_id.end_offset);
    response.snapshot_size = partition->size;
    response.position = partition->position;
    response.bytes = partition->unaligned_records;
    return response;
}

}  // namespace brokerscope::core
