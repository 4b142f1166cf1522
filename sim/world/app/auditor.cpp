#include "sim/world/app/auditor.h"

#include "core/record/record.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

constexpr core::Duration audit_backoff = core::milliseconds(100);
constexpr std::int32_t fetch_bytes = 1 << 20;
/// From version 13 on topics go by id; names are all that an auditor needs.
constexpr std::int16_t last_version_with_names = 12;

core::trace::Partition traced(core::Env& env, const core::TopicPartition& partition) {
    return {env.tracer().intern(partition.topic), partition.partition};
}

}  // namespace

Auditor::Auditor(core::Env& env, std::vector<core::Endpoint> bootstrap,
                 std::vector<core::TopicPartition> partitions, std::vector<std::string> groups,
                 NewLeader new_leader)
    : env_(env),
      network_(env, {.client_id = "auditor"}),
      metadata_(env, network_, {.bootstrap = std::move(bootstrap)}, [this] { read_on(); }),
      partitions_(std::move(partitions)),
      cursors_(std::max<std::size_t>(1, (partitions_.size() + 999) / 1000)),
      committed_(env, network_, metadata_, std::move(groups)),
      new_leader_(std::move(new_leader)),
      again_(env.clock(), [this] { read_on(); }) {
    network_.on_change([this] { metadata_.poll(); });
    for (Cursor& cursor : cursors_) cursor.at = started_++;
}

void Auditor::on_start() {
    for (const core::TopicPartition& partition : partitions_) metadata_.add_topic(partition.topic);
    metadata_.poll();
    again_.arm(audit_backoff);
}

void Auditor::read_on() {
    for (Cursor& cursor : cursors_) read_on(cursor);
}

void Auditor::read_on(Cursor& cursor) {
    if (ended_ == partitions_.size()) return committed_.read_on();
    if (cursor.asking || cursor.at >= partitions_.size()) return;
    const core::TopicPartition& partition = partitions_[cursor.at];
    const core::LeaderAndEpoch leader = metadata_.leader(partition.topic, partition.partition);
    const auto endpoint = metadata_.endpoint(leader.leader);
    if (!endpoint) return try_again(cursor);

    core::FetchRequest request{.min_bytes = 1};
    request.topics.push_back({.topic = partition.topic});
    request.topics.back().partitions.push_back({.partition = partition.partition,
                                                .fetch_offset = cursor.position.value,
                                                .partition_max_bytes = fetch_bytes});
    cursor.asking = true;
    cursor.asked = leader.leader;
    network_.send<core::FetchRequest>(
        *endpoint, std::move(request),
        [this, &cursor](core::Answer<core::FetchResponse> answer) { on_answer(cursor, answer); },
        {.version_max = last_version_with_names});
}

void Auditor::try_again(Cursor& cursor) {
    if (++cursor.tries >= tries_max) return end_partition(cursor, core::no_broker);
    metadata_.request_update();
    metadata_.poll();
    again_.arm(audit_backoff);
}

void Auditor::on_answer(Cursor& cursor, const core::Answer<core::FetchResponse>& answer) {
    cursor.asking = false;
    if (!answer || answer->error_code != core::ErrorCode::none || answer->responses.empty() ||
        answer->responses.front().partitions.empty())
        return try_again(cursor);
    take(cursor, answer->responses.front().partitions.front());
}

/// A Fetch below the log start offset fails without saying where the log starts.
void Auditor::find_log_start(Cursor& cursor) {
    constexpr std::int64_t earliest = -2;
    const core::TopicPartition& partition = partitions_[cursor.at];
    const auto endpoint =
        metadata_.endpoint(metadata_.leader(partition.topic, partition.partition).leader);
    if (!endpoint) return try_again(cursor);
    core::ListOffsetsRequest request{.replica_id = -1};
    request.topics.push_back(
        {.name = partition.topic,
         .partitions = {{.partition_index = partition.partition, .timestamp = earliest}}});
    cursor.asking = true;
    network_.send<core::ListOffsetsRequest>(
        *endpoint, std::move(request),
        [this, &cursor](const core::Answer<core::ListOffsetsResponse>& response) {
            on_log_start(cursor, response);
        });
}

void Auditor::on_log_start(Cursor& cursor,
                           const core::Answer<core::ListOffsetsResponse>& response) {
    cursor.asking = false;
    if (!response || response->topics.empty() || response->topics.front().partitions.empty())
        return try_again(cursor);
    const auto& found = response->topics.front().partitions.front();
    if (found.error_code != core::ErrorCode::none || core::Offset{found.offset} <= cursor.position)
        return try_again(cursor);
    cursor.position = cursor.log_start = core::Offset{found.offset};
    read_on(cursor);
}

void Auditor::take(Cursor& cursor, const core::FetchResponse::PartitionData& data) {
    if (data.error_code == core::ErrorCode::offset_out_of_range) return find_log_start(cursor);
    if (data.error_code != core::ErrorCode::none) return try_again(cursor);
    cursor.high_watermark = core::Offset{data.high_watermark};
    cursor.log_start = core::Offset{std::max<std::int64_t>(data.log_start_offset, 0)};
    const core::Offset before = cursor.position;
    if (data.records) report(cursor, data.records->view());
    if (cursor.position < cursor.high_watermark && cursor.position > before) return read_on(cursor);
    if (cursor.position < cursor.high_watermark) return try_again(cursor);
    // A new leader's high watermark can lag behind what its predecessor has served.
    if (const core::BrokerId elected = new_leader_(partitions_[cursor.at]);
        elected != core::no_broker && (elected != cursor.asked || cursor.high_watermark < before))
        return try_again(cursor);
    end_partition(cursor, cursor.asked);
}

void Auditor::report(Cursor& cursor, core::BytesView batches) {
    core::BatchIterator iterator(batches);
    while (const auto batch = iterator.next()) {
        if (batch->next_offset() <= cursor.position) continue;
        report(cursor, *batch);
        cursor.position = batch->next_offset();
    }
}

/// One event for records that stand in a row: compaction leaves gaps between them. Of a damaged
/// batch nobody reads a record.
void Auditor::report(const Cursor& cursor, const core::BatchView& batch) {
    if (!batch.check()) return;
    core::trace::AuditRead row{.partition = traced(env_, partitions_[cursor.at]),
                               .base_offset = batch.base_offset(),
                               .content = core::content_hash(batch),
                               .epoch = batch.leader_epoch(),
                               .control = batch.is_control()};
    if (batch.record_count() == batch.last_offset_delta() + 1) {
        row.count = batch.record_count();
    } else {
        core::Bytes scratch;
        (void)core::for_each_record(batch, scratch, [&](const core::RecordView& record) {
            if (row.count > 0 && row.base_offset + row.count != record.offset) {
                env_.tracer().emit(row);
                row.count = 0;
            }
            if (row.count++ == 0) row.base_offset = record.offset;
        });
    }
    if (row.count > 0) env_.tracer().emit(row);
}

void Auditor::end_partition(Cursor& cursor, core::BrokerId leader) {
    env_.tracer().emit(core::trace::AuditEnded{.partition = traced(env_, partitions_[cursor.at]),
                                               .leader = leader,
                                               .log_start_offset = cursor.log_start,
                                               .hw = cursor.high_watermark});
    ++ended_;
    cursor = {.at = started_++};
    read_on(cursor);
}

core::NetworkClient& Auditor::network_of(core::ConnectionId connection) {
    core::NetworkClient* const coordinator = committed_.network_of(connection);
    return coordinator == nullptr ? network_ : *coordinator;
}

}  // namespace brokerscope::sim
